import { Fragment } from 'react';
import type { ActivityRow } from '../domain/actions/audit/activity';
import { EmptyState } from '../ui/empty-state';
import { formatClock, formatExact } from '../ui/locale';
import { useTranslation, type Translate } from '../ui/translate';
import { DayRow, formatWhen } from './days';
import { Name } from './name';

interface ActivityListProps {
  readonly rows: readonly ActivityRow[];
  readonly maxRows: number;
  readonly hrefOf: (place: NonNullable<ActivityRow['place']>) => string;
}

/** The event timeline, newest first. */
export function ActivityList({ rows, maxRows, hrefOf }: ActivityListProps) {
  const { t } = useTranslation();
  const latest = rows.toSorted((a, b) => b.at - a.at).slice(0, maxRows);
  if (latest.length === 0) return <EmptyState title={t('activity:none')} />;
  return (
    <ul>
      {latest.map((row, index) => (
        <Fragment key={row.id}>
          <DayRow at={row.at} above={latest[index - 1]?.at} className="px-3" />
          {row.kind === 'notRunning' ? <NotRunning row={row} /> : <Event row={row} hrefOf={hrefOf} />}
        </Fragment>
      ))}
    </ul>
  );
}

type EventRow = Exclude<ActivityRow, { readonly kind: 'notRunning' }>;

function Event({ row, hrefOf }: Pick<ActivityListProps, 'hrefOf'> & { readonly row: EventRow }) {
  const { t } = useTranslation();
  return (
    <li
      data-testid="activity"
      data-kind={row.kind}
      data-times={row.times}
      className="grid min-h-8 grid-cols-[4.5rem_minmax(0,1fr)_auto] items-center gap-x-2 border-b border-line px-3 py-1 last:border-b-0 @lg:grid-cols-[5rem_minmax(11rem,1fr)_minmax(6rem,1.4fr)_minmax(5rem,1fr)]"
    >
      <time title={formatExact(row.at)} className="type-mono text-text-3">
        {formatClock(row.at)}
      </time>
      <span className="col-start-2 truncate text-text-2 @lg:col-start-auto">
        {eventText(t, row)}
        {row.times > 1 && (
          <span className="type-mono ml-1.5 text-text-3" title={t('activity:since', { time: formatExact(row.since) })}>
            {t('activity:times', { times: row.times })}
          </span>
        )}
      </span>
      <span className="col-start-2 truncate empty:hidden @lg:col-start-auto @lg:empty:inline">
        {row.subject !== '' &&
          (row.place === null ? (
            <Name text={row.subject} />
          ) : (
            <a href={hrefOf(row.place)} className="hover:underline">
              <Name text={row.subject} />
            </a>
          ))}
      </span>
      <span className="col-start-3 row-start-1 truncate @lg:col-start-4">
        <Detail row={row} />
      </span>
    </li>
  );
}

/** A gap in the timeline. */
function NotRunning({ row: { kind, since, at } }: { readonly row: ActivityRow }) {
  const { t } = useTranslation();
  return (
    <li
      data-testid="activity"
      data-kind={kind}
      className="grid min-h-8 grid-cols-[4.5rem_minmax(0,1fr)] items-center gap-x-2 border-b border-line px-3 py-1 text-text-3 last:border-b-0 @lg:grid-cols-[5rem_minmax(0,1fr)]"
    >
      <time title={formatExact(at)} className="type-mono">
        {formatClock(at)}
      </time>
      <span>
        {since < at
          ? t('activity:notRunning', { from: formatWhen(since, at), to: formatClock(at) })
          : t('activity:restarted')}
      </span>
    </li>
  );
}

function eventText(t: Translate, row: EventRow): string {
  return row.kind === 'action' ? t(`actions:done.${row.action}`) : t(`activity:kind.${row.kind}`);
}

/** The result of an event: a state, an outcome, a change of leader or the server's reason. */
function Detail({ row }: { readonly row: ActivityRow }) {
  const { t } = useTranslation();
  if (row.kind === 'link') return t(`shell:link.${row.state}`);
  if (row.kind === 'action' && row.to === null) return t(`activity:outcome.${row.outcome}`);
  return (
    <span className="type-mono">
      {row.from !== null && <Name text={row.from} />}
      {row.to !== null && (
        <>
          {' → '}
          <Name text={row.to} />
        </>
      )}
    </span>
  );
}
