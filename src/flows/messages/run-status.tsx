import type { ReactNode } from 'react';
import { sequencesBefore, type RangeArgs } from '#domain/messages/reading/message-search.ts';
import { add, compare, subtract } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import { Bar } from '#ui/bar.tsx';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useSharedFocus } from '#ui/use-shared-focus.ts';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import type { RangeControl } from './use-range-run.ts';

interface RunStatusProps {
  readonly testId: string;
  readonly range: RangeArgs;
  readonly run: RangeControl<unknown>;
  readonly title: string;
  /** Sentences about what was read, and warnings about what was not. */
  readonly notes: readonly string[];
  readonly warnings: readonly string[];
  /** Further buttons. */
  readonly children: ReactNode;
}

/** Says which part of a range has been read and which has not, and stops or continues the reading. */
export function RunStatus({ testId, range, run, title, notes, warnings, children }: RunStatusProps) {
  const { t } = useTranslation();
  const sharedFocus = useSharedFocus();
  const { state, progress, failure } = run;
  const { next, messages, bytes } = progress;
  const isRunning = state === 'running';
  const covered = sequencesBefore(next, range.from);
  const read = t('messages:run.read', {
    ...{ count: messages, bytes: formatBytes(bytes) },
    ...{ first: formatCount(range.from), last: formatCount(subtract(next, 1)) },
  });
  const unread = t('messages:run.unread', { first: formatCount(next), last: formatCount(range.to) });
  const facts = [
    ...(covered > 0 ? [read] : []),
    ...notes,
    ...(progress.usedReplicas ? [t('messages:fromReplica')] : []),
    ...(isRunning && run.restMs > 0 ? [t('messages:run.yielding')] : []),
  ];
  const missing = [
    ...(state === 'paused' || state === 'replaced' ? [t(`messages:run.${state}`)] : []),
    ...(!isRunning && compare(next, range.to) <= 0 ? [unread] : []),
    ...warnings,
  ];
  return (
    <div className="flex shrink-0 flex-col gap-1.5" data-testid={testId} data-state={state}>
      <div className="flex min-h-7 flex-wrap items-center gap-x-3 gap-y-1">
        <p role="status" className="type-strong">
          {title}
        </p>
        <p className="type-small grow basis-48 wrap-anywhere text-text-3">{joinSentences(facts)}</p>
        {(isRunning || state === 'stopped' || state === 'paused' || state === 'failed') && (
          <Button {...sharedFocus} size="small" onClick={isRunning ? run.stop : run.resume}>
            {t(isRunning ? 'client:stop' : 'messages:run.resume')}
          </Button>
        )}
        {children}
      </div>
      {state !== 'done' && <Bar label={unread} used={covered} limit={sequencesBefore(add(range.to, 1), range.from)} />}
      {missing.length > 0 && <p className="type-small text-warn-ink">{joinSentences(missing)}</p>}
      {failure !== null && (
        <AccountQueryErrorNotice
          problem={failure}
          account={streamPlace(range.stream).account}
          onConnected={run.resume}
        />
      )}
    </div>
  );
}
