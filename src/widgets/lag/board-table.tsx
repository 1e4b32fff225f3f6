import { useMemo, type ReactNode } from 'react';
import { approximate } from '#domain/base/count.ts';
import type { LagRow } from '#domain/cluster/lag/lag-model.ts';
import { compareNames } from '#lib/compare-names.ts';
import { formatCount, unknownText } from '#text/format.ts';
import { formatMinute, formatExact } from '#text/locale.ts';
import type { Column, Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Age } from '#widgets/age.tsx';
import { Crown } from '#widgets/crown.tsx';
import { exportedLogLag, exportedPresence, exportedTime, storeLagFields } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { presenceTextClass } from '#widgets/presence.tsx';
import { RaftLogIndicator, StreamDataIndicator } from '#widgets/replica-status.tsx';
import { Status } from '#widgets/status.tsx';
import { lagRowAttributes } from './board-text.ts';

export interface BoardTableProps {
  readonly rows: readonly LagRow[];
  readonly hrefOf: (row: LagRow) => string;
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort) => void;
  readonly filter: string;
  readonly empty: ReactNode;
}

/** Lists lagging replicas, worst first by default. */
export function BoardTable({ rows, hrefOf, sort, onSort, filter, empty }: BoardTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => boardColumns(t), [t]);
  return (
    <DataTable
      name="replica-lag"
      label={t('lag:board.title')}
      rows={rows}
      columns={columns}
      rowKey={(row) => `${row.stream} ${row.server}`}
      rowHref={hrefOf}
      rowTone={(row) => (row.presence.kind === 'answering' ? 'normal' : 'silent')}
      rowData={lagRowAttributes}
      sort={sort}
      onSort={onSort}
      filter={filter}
      fill
      filterText={({ name, accountName, server }) => `${name} ${accountName} ${server}`}
      empty={empty}
    />
  );
}

/** An unknown lag sorts above no lag and below any known lag. */
function sizeOf({ store }: LagRow): number {
  if (store.kind === 'behind' || store.kind === 'atMost') return approximate(store.messages);
  return store.kind === 'unknown' ? 0 : -1;
}

function boardColumns(t: Translate): readonly Column<LagRow>[] {
  return [
    {
      id: 'stream',
      header: t('lag:board.stream'),
      width: 'minmax(8rem, 3fr)',
      compare: (a, b) => compareNames(a.name, b.name),
      value: { stream: ({ name }) => name, account: ({ accountName }) => accountName, domain: ({ domain }) => domain },
      names: { stream: ({ name }) => name },
      cell: ({ name, accountName }) => (
        <span className="flex">
          <AccountPrefix name={accountName} isShort />
          <Name text={name} among="stream" className="type-strong" />
        </span>
      ),
    },
    {
      id: 'server',
      header: t('lag:board.server'),
      width: 'minmax(5rem, 1fr)',
      compare: (a, b) => compareNames(a.server, b.server),
      value: {
        server: ({ server }) => server,
        role: ({ role }) => role,
        state: ({ presence }) => exportedPresence(presence),
      },
      cell: ({ server, role }) => (
        <span className="flex min-w-0 items-center gap-1.5">
          <Name text={server} among="server" />
          {role === 'leader' && <Crown />}
        </span>
      ),
    },
    {
      id: 'messages',
      header: t('lag:board.messages'),
      width: 'minmax(15rem, 4fr)',
      priority: 2,
      first: 'descending',
      compare: (a, b) => sizeOf(a) - sizeOf(b),
      value: storeLagFields,
      cell: (row) => <StreamData {...row} />,
    },
    {
      id: 'entries',
      header: t('lag:board.entries'),
      width: 'minmax(12.5rem, 3fr)',
      priority: 3,
      value: { entries_behind: ({ log }) => exportedLogLag(log) },
      cell: ({ log }) =>
        log.kind === 'unknown' && log.lastEntries !== null ? (
          <Status mark="unknown" word={t('lag:board.lastEntries', { count: log.lastEntries })} />
        ) : (
          <RaftLogIndicator status={log} />
        ),
    },
    {
      id: 'since',
      header: t('lag:board.since'),
      width: '7rem',
      align: 'end',
      priority: 3,
      first: 'descending',
      compare: (a, b) => (b.since ?? Number.MAX_VALUE) - (a.since ?? Number.MAX_VALUE),
      value: { behind_since: ({ since }) => exportedTime(since) },
      cell: ({ since }) => (since === null ? unknownText : <Age at={since} />),
    },
    {
      id: 'peak',
      header: t('lag:board.peak'),
      width: '8rem',
      align: 'end',
      priority: 3,
      first: 'descending',
      compare: (a, b) => (a.peak?.messages ?? -1) - (b.peak?.messages ?? -1),
      value: { peak_messages: ({ peak }) => peak?.messages ?? null, peak_at: ({ peak }) => exportedTime(peak?.at) },
      cell: ({ peak, kept }) => <Peak peak={peak} kept={kept} />,
    },
    {
      id: 'asOf',
      header: t('lag:board.asOf'),
      width: '5rem',
      align: 'end',
      value: ({ asOf }) => exportedTime(asOf),
      cell: ({ asOf, presence }) => (
        <span className={presenceTextClass(presence)}>{asOf === null ? unknownText : <Age at={asOf} />}</span>
      ),
    },
  ];
}

/** Leaves out the time of the last report, which has a column of its own. */
function StreamData(row: LagRow) {
  const { t } = useTranslation();
  const { store, isDamaged } = row;
  if (store.kind === 'leader' && !isDamaged) return <Status mark="ok" word={t('lag:leader')} />;
  if (store.kind === 'atMost') return <Status mark="unknown" word={t('lag:board.atMost', { count: store.messages })} />;
  return <StreamDataIndicator replica={{ ...row, state: null }} />;
}

function Peak({ peak, kept }: Pick<LagRow, 'peak' | 'kept'>) {
  const { t } = useTranslation();
  if (!kept) return <span className="text-unknown-ink">{t('lag:history.dropped')}</span>;
  if (peak === null) return unknownText;
  return (
    <span title={formatExact(peak.at)}>
      {formatCount(peak.messages)} <span className="text-text-3">{formatMinute(peak.at)}</span>
    </span>
  );
}
