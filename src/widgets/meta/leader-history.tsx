import { Crown } from 'lucide-react';
import { Fragment } from 'react';
import type { LeaderHistory, LeaderSpan } from '#domain/cluster/meta/leader-history.ts';
import { formatAge, formatDuration } from '#text/format.ts';
import { formatClock, formatExact } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { DayRow } from '#widgets/days.tsx';
import { Name } from '#widgets/name.tsx';

interface MetaLeaderHistoryProps {
  readonly spans: LeaderHistory['spans'];
  /** The number of most recent rows to show. */
  readonly maxRows: number;
}

/** Lists leader terms, elections and leaderless periods, newest first. */
export function MetaLeaderHistory({ spans, maxRows }: MetaLeaderHistoryProps) {
  const { t } = useTranslation();
  if (spans.length === 0) return <p className="text-text-3">{t('meta:line.none')}</p>;
  return (
    <ul className="flex flex-col">
      {spans
        .slice(-maxRows)
        .toReversed()
        .map((span, index, shown) => (
          <Fragment key={`${span.kind} ${String(span.from)}`}>
            <DayRow at={span.from} above={shown[index - 1]?.from} />
            <Row span={span} />
          </Fragment>
        ))}
    </ul>
  );
}

function Row({ span }: { readonly span: LeaderSpan }) {
  return (
    <li
      data-testid="leadership"
      data-kind={span.kind}
      data-leader={span.kind === 'reign' ? (span.leader.server ?? '') : null}
      data-begin={span.kind === 'reign' ? span.begin : null}
      data-from={span.from}
      data-to={span.to ?? ''}
      data-state={toneOf(span)}
      className="grid min-h-7 grid-cols-[4.25rem_0.75rem_minmax(0,1fr)_auto] items-center gap-x-2 border-b border-line last:border-b-0"
    >
      <time title={formatExact(span.from)} className="type-mono text-text-3">
        {formatClock(span.from)}
      </time>
      <Sign span={span} />
      <span className="min-w-0 wrap-anywhere text-text-2">
        <Words span={span} />
      </span>
      <span className="type-small whitespace-nowrap text-text-3">
        <Length span={span} />
      </span>
    </li>
  );
}

/** Leadership is a role, not a status, so it gets a crown. */
function Sign({ span }: { readonly span: LeaderSpan }) {
  if (span.kind !== 'reign') return <Mark tone={toneOf(span)} size={10} />;
  return <Crown size={12} aria-hidden className={span.to === null ? 'text-text' : 'text-text-3'} />;
}

function toneOf({ kind, to }: LeaderSpan) {
  if (kind === 'unseen') return 'unknown';
  if (kind === 'gap') return 'crit';
  return to === null ? 'ok' : 'unknown';
}

function Words({ span }: { readonly span: LeaderSpan }) {
  const { t } = useTranslation();
  switch (span.kind) {
    case 'reign': {
      const name = span.leader.server ?? t('meta:nameless', { peer: span.leader.peer ?? '?' });
      const leader = <Name text={name} className="type-strong text-text" />;
      return <Message id={`meta:line.${span.begin}`} elements={{ leader }} />;
    }
    case 'gap':
      return t(`meta:line.${span.why}`);
    case 'unseen':
      return t('meta:line.unseen');
  }
}

/** An ongoing span ticks with the page's clock; a finished one shows its exact length. */
function Length({ span: { from, to } }: { readonly span: LeaderSpan }) {
  const now = useNow();
  return to === null ? formatAge(Math.max(now - from, 0)) : formatDuration(to - from);
}
