import { useLayoutEffect, type ReactNode } from 'react';
import type { AccountQueries, AccountQueryName } from '../../../domain/account/queries/queries';
import { useAccountQueryWithLast } from '../../../state/use-account-query';
import { formatClock } from '../../../ui/locale';
import { Notice } from '../../../ui/notice';
import { Skeleton } from '../../../ui/skeleton';
import { useTranslation } from '../../../ui/translate';
import { failureReasonText } from '../failure-reason';

interface RefetchConfigProps<Name extends AccountQueryName> {
  readonly ask: Name;
  readonly args: AccountQueries[Name]['args'];
  /** Told again with each drawing: what is done with it must be done once. */
  readonly onFetched: (found: AccountQueries[Name]['value']) => void;
  readonly children: ReactNode;
}

/** As often as the plan is made anew (ms). */
const refreshIntervalMs = 2_000;

/** What is reviewed is held against what is there now: nothing is shown before that was read, and it is read on and on. */
export function RefetchConfig<Name extends AccountQueryName>({
  ask,
  args,
  onFetched: onTold,
  children,
}: RefetchConfigProps<Name>) {
  const { t } = useTranslation();
  const { answer, told: lastResult } = useAccountQueryWithLast(ask, args, { every: refreshIntervalMs });
  useLayoutEffect(() => {
    if (lastResult !== null) onTold(lastResult.value);
  }, [lastResult, onTold]);
  const reason = answer === null || answer.ok ? null : failureReasonText(t, answer.error);
  if (lastResult === null)
    return reason === null ? (
      <Skeleton label={t('wizard:loading')} lines={8} />
    ) : (
      <Notice tone="unknown" title={t('wizard:unread')}>
        {reason}
      </Notice>
    );
  return (
    <>
      {reason !== null && (
        <Notice tone="unknown" title={t('wizard:merge.stale', { time: formatClock(lastResult.at) })}>
          {reason}
        </Notice>
      )}
      {children}
    </>
  );
}
