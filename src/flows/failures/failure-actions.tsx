import { useState } from 'react';
import type { FailureState } from '#domain/cluster/model/failure-state.ts';
import { type FailureSelection, type FailureListing, maxSelectedFailures } from '#domain/failures/listing.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { renewFailures } from '#state/cluster/use-failures.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { useOpenCommand } from '#flows/open-command.ts';

export interface FailureActionsProps {
  readonly selection: FailureSelection;
  /** Of the selection's filter. */
  readonly listing: FailureListing;
  /** `false`: the listing is out of date or incomplete, so its numbers are not those of the selection. */
  readonly isCurrent: boolean;
  readonly onDone: () => void;
}

/** Sends again or dismisses the ticked messages, or else all that the list's filter leaves. */
export function FailureActions({ selection, listing, isCurrent, onDone }: FailureActionsProps) {
  const { t } = useTranslation();
  const engine = useEngine();
  const open = useOpenCommand();
  const [error, setError] = useState<OpError | null>(null);
  const { filter, only } = selection;
  const inStates = (...states: readonly FailureState[]) =>
    only?.length ??
    states.filter((one) => (filter.state ?? one) === one).reduce((sum, one) => sum + listing.states[one], 0);
  // Those that may have arrived, or were dismissed, are sent only if their state is chosen.
  const sendable = inStates(
    'waiting',
    'failedAgain',
    ...(filter.state === null ? [] : (['unknown', 'dismissed'] as const)),
  );
  const isDismissed = filter.state !== 'dismissed';
  const changeable = isDismissed
    ? inStates('waiting', 'failedAgain', 'sentAgain', 'unknown', 'gone')
    : inStates('dismissed');
  const change = isDismissed ? 'dismiss' : 'reopen';
  const tooMany =
    (only?.length ?? 0) > maxSelectedFailures ? t('failures:tooManyTicked', { max: maxSelectedFailures }) : undefined;
  const refused = tooMany ?? (isCurrent || only !== null ? undefined : t('failures:notCurrent'));

  const done = () => {
    renewFailures();
    onDone();
  };
  const dismiss = async () => {
    const answer = await engine.request('dismissFailures', { ...selection, until: listing.at, isDismissed });
    setError(answer.ok ? null : answer.error);
    if (answer.ok) done();
  };
  return (
    <>
      {sendable > 0 && (
        <Button
          look="primary"
          refused={refused}
          onClick={() => open({ resend: { kind: 'failures', ...selection }, onClose: done })}
        >
          {t(only === null ? 'failures:sendAll' : 'failures:sendTicked', { count: sendable })}
        </Button>
      )}
      {changeable > 0 && filter.run === null && (
        <GuardedButton
          refused={refused}
          question={() => ({
            action: isDismissed ? 'failuresDismiss' : 'failuresReopen',
            summary: t(`failures:${change}Question`, { count: changeable }),
          })}
          onConfirm={() => void dismiss()}
        >
          {t(`failures:${change}`, { count: changeable })}
        </GuardedButton>
      )}
      {error !== null && (
        <p role="alert" className="text-warn-ink">
          {describeQueryFailure(t, error)}
        </p>
      )}
    </>
  );
}
