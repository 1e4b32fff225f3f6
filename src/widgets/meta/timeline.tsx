import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { localMs } from '#domain/base/time.ts';
import type { LeaderHistory, LeaderSpan } from '#domain/cluster/meta/leader-history.ts';
import { formatDuration } from '#text/format.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { formatWhen } from '#widgets/days.tsx';
import { Name } from '#widgets/name.tsx';

/** Spans that cover at least this percentage of the timeline are labelled. */
const minLabelledPercent = 9;

/** Draws the leader history to scale. The list has the same data as text. */
export function MetaTimeline({ spans }: { readonly spans: LeaderHistory['spans'] }) {
  const { t } = useTranslation();
  const now = localMs(useNow());
  const from = spans[0]?.from;
  if (from === undefined) return null;
  const whole = Math.max(now - from, 1000);
  const share = (ms: number) => (Math.max(ms, 0) / whole) * 100;
  return (
    <div aria-hidden="true" data-testid="meta-timeline" className="flex flex-col gap-0.5">
      <div className="relative h-5 overflow-hidden rounded-control bg-raised">
        {spans.map((span, index) => {
          const width = share((span.to ?? Math.max(now, span.from)) - span.from);
          return (
            <span
              key={`${span.kind} ${String(span.from)}`}
              className={clsx(
                'type-small @container absolute inset-y-0 flex items-center border-r border-panel',
                spanClass(span, index),
              )}
              style={{ left: `${String(share(span.from - from))}%`, width: `${String(width)}%` }}
            >
              {width >= minLabelledPercent && (
                <span className={clsx('truncate px-1.5', span.kind === 'gap' && '@max-[4rem]:hidden')}>
                  {spanLabel(span, t('meta:line.vacant'))}
                </span>
              )}
            </span>
          );
        })}
      </div>
      <div className="type-small flex justify-between text-text-3">
        <span>{formatWhen(from, now)}</span>
        <span>{t('meta:line.now', { length: formatDuration(whole) })}</span>
      </div>
    </div>
  );
}

/** Terms alternate between two shades. A leaderless period is at least a line wide. */
function spanClass({ kind }: LeaderSpan, index: number): string {
  switch (kind) {
    case 'reign':
      return index % 2 === 0 ? 'bg-ramp-1 text-text' : 'bg-ramp-2 text-text';
    case 'gap':
      return 'z-10 min-w-[3px] bg-crit text-on-crit';
    case 'unseen':
      return 'hatched';
  }
}

function spanLabel(span: LeaderSpan, vacant: string): ReactNode {
  if (span.kind !== 'reign') return span.kind === 'gap' ? vacant : '?';
  return <Name text={span.leader.server ?? span.leader.peer ?? '?'} among="server" />;
}
