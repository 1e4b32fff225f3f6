import { isRoutine, type ActivityRow } from '#domain/actions/audit/activity.ts';
import { accountOfEntry } from '#domain/actions/audit/activity-filter.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { useChosenRange } from '#state/use-time-range.ts';
import { unknownText } from '#text/format.ts';
import { formatExact, formatNumber, joinFacts } from '#text/locale.ts';
import { paths, withRange } from '#text/paths.ts';
import type { Column } from '#ui/data-table/column.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { clientName, detailTexts, eventText, eventTone } from '#widgets/activity/activity-text.ts';
import { When } from '#widgets/activity/when.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { LeaderChange } from './leader-change.tsx';

const nobody = <span className="text-text-3">{unknownText}</span>;

export function eventColumns(t: Translate, shortPath: (path: string) => string): readonly Column<ActivityRow>[] {
  return [
    {
      id: 'time',
      header: t('activity:column.time'),
      width: '6.5rem',
      cell: ({ at }) => <When at={at} />,
      value: {
        time: ({ at }) => exportedTime(at),
        firstTime: ({ since }) => exportedTime(since),
        times: ({ times }) => times,
      },
    },
    {
      id: 'event',
      header: t('activity:column.event'),
      width: 'minmax(12rem, 1.3fr)',
      cell: (row) => <EventName row={row} />,
      value: { event: (row) => (row.kind === 'action' ? `action.${row.action}` : row.kind), routine: isRoutine },
    },
    {
      id: 'target',
      header: t('activity:column.target'),
      width: 'minmax(8rem, 1.4fr)',
      priority: 2,
      names: { other: ({ subject }) => shortPath(subject) },
      cell: (row) => <Target row={{ ...row, subject: shortPath(row.subject) }} among="other" />,
      value: { account: accountOfEntry, target: ({ subject }) => subject },
    },
    {
      id: 'client',
      header: t('activity:column.client'),
      width: 'minmax(7rem, 1fr)',
      priority: 2,
      names: { client: ({ client }) => client?.name },
      cell: ({ client }) => {
        if (client?.name != null) return <Name text={client.name} among="client" />;
        const name = client === undefined ? null : clientName(t, client);
        return name === null ? nobody : <Clipped text={name} />;
      },
      value: { client: ({ client }) => client?.name ?? null, clientAccount: ({ client }) => client?.account ?? null },
    },
    {
      id: 'user',
      header: t('activity:column.user'),
      width: 'minmax(5rem, 0.6fr)',
      priority: 3,
      names: { user: ({ person, client }) => person ?? client?.user },
      cell: (row) => <User row={row} />,
      value: ({ client }) => client?.user ?? null,
    },
    {
      id: 'address',
      header: t('activity:column.address'),
      width: 'minmax(8rem, 0.6fr)',
      priority: 3,
      ...nameCell('client', ({ client }) => client?.address ?? '', 'type-mono text-text-2'),
      value: ({ client }) => client?.address ?? null,
    },
    {
      id: 'language',
      header: t('activity:column.language'),
      width: 'minmax(7rem, 0.6fr)',
      priority: 4,
      cell: ({ client }) => <Name text={client?.language ?? ''} className="text-text-2" />,
      value: ({ client }) => client?.language ?? null,
    },
    {
      id: 'details',
      header: t('activity:column.details'),
      width: 'minmax(10rem, 2.2fr)',
      priority: 3,
      cell: (row) =>
        row.to !== null && row.kind !== 'streamMoved' ? (
          <LeaderChange from={row.from} to={row.to} />
        ) : (
          <Clipped text={joinFacts(detailTexts(t, row))} className="text-text-2" />
        ),
      // The person comes last, so that the other fields of an export keep their places.
      value: { details: (row) => joinFacts(detailTexts(t, row)), person: ({ person }) => person ?? null },
    },
  ];
}

function Clipped({ text, className }: { readonly text: string; readonly className?: string }) {
  return (
    <bdi title={text} className={className}>
      {text}
    </bdi>
  );
}

function EventName({ row }: { readonly row: ActivityRow }) {
  const { t } = useTranslation();
  const tone = eventTone(row);
  return (
    <span className="flex items-center gap-1.5">
      {tone === null ? <span className="w-3 shrink-0" /> : <Mark tone={tone} />}
      <span className={isRoutine(row) ? 'truncate text-text-3' : 'truncate'}>{eventText(t, row)}</span>
      {row.times > 1 && (
        <span className="type-mono shrink-0 text-text-3" title={t('activity:since', { time: formatExact(row.since) })}>
          {t('activity:times', { times: formatNumber(row.times) })}
        </span>
      )}
    </span>
  );
}

export function Target({ row: { subject, place }, among }: { readonly row: ActivityRow; readonly among?: 'other' }) {
  const cluster = useClusterKey();
  const range = useChosenRange();
  if (subject === '') return nobody;
  if (place === null) return <Name text={subject} among={among} />;
  return (
    <a href={withRange(paths.subject(cluster, place), range)} className="hover:underline">
      <Name text={subject} among={among} />
    </a>
  );
}

function User({ row: { client, person } }: { readonly row: ActivityRow }) {
  const { t } = useTranslation();
  if (client?.isUserWithheld !== true) return <Name text={person ?? client?.user ?? ''} among="user" />;
  return (
    <span title={t('activity:withheldWhy')} className="text-text-3">
      {t('activity:withheld')}
    </span>
  );
}
