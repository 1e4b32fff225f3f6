import { useMemo } from 'react';
import type { ServerLag } from '#domain/cluster/lag/server-lag.ts';
import { compareNames } from '#lib/compare-names.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { lagLine } from '#widgets/cluster-picture/server-texts.ts';
import { formatWhen } from '#widgets/days.tsx';
import { exportedTime } from '#widgets/exported.ts';
import { figureColumn } from '#widgets/figure-column.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { Status } from '#widgets/status.tsx';

interface ServerLagTableProps {
  readonly rows: readonly ServerLag[];
  readonly filter: string;
  readonly hrefOf: (row: ServerLag) => string;
}

/** What was compared on each server, and the worst that was found now and earlier. */
export function ServerLagTable({ rows, filter, hrefOf }: ServerLagTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => columnsOf(t), [t]);
  const sorted = useMemo(() => rows.toSorted((a, b) => compareNames(a.server, b.server)), [rows]);
  return (
    <DataTable
      name="server-lag"
      label={t('lag:servers.title')}
      rows={sorted}
      columns={columns}
      rowKey={({ server }) => server}
      rowHref={hrefOf}
      rowData={({ server }) => ({ 'data-testid': 'server-lag', 'data-server': server })}
      filter={filter}
      filterText={({ server }) => server}
      empty={<EmptyState title={t('lag:servers.noneFiltered')} />}
    />
  );
}

function columnsOf(t: Translate): readonly Column<ServerLag>[] {
  return [
    {
      id: 'server',
      header: t('lag:board.server'),
      width: 'minmax(7rem, 2fr)',
      value: ({ server }) => server,
      ...nameCell('server', ({ server }) => server, 'type-strong'),
    },
    {
      id: 'worst',
      header: t('lag:servers.worst'),
      width: 'minmax(12rem, 2fr)',
      value: { worst_lag_messages: ({ worst, unknown }) => worst?.messages ?? (unknown > 0 ? null : 0) },
      cell: (row) => {
        const { text, tone } = lagLine(t, row);
        return <Status mark={tone ?? 'ok'} word={text} />;
      },
    },
    {
      id: 'peak',
      header: t('lag:board.peak'),
      width: 'minmax(12rem, 2fr)',
      priority: 2,
      value: {
        peak_messages: ({ peak }) => peak?.messages ?? 0,
        peak_at: ({ peak }) => exportedTime(peak?.at ?? null),
      },
      cell: ({ peak }) => <Peak peak={peak} />,
    },
    {
      id: 'replicas',
      header: t('lag:servers.replicas'),
      width: '6rem',
      priority: 2,
      ...figureColumn<ServerLag>('replicas', ({ replicas }) => replicas),
    },
    {
      id: 'behind',
      header: t('lag:servers.behindNow'),
      width: '6rem',
      priority: 3,
      ...figureColumn<ServerLag>('replicas_behind', ({ behind, unknown }) =>
        behind === 0 && unknown > 0 ? null : behind,
      ),
    },
  ];
}

function Peak({ peak }: Pick<ServerLag, 'peak'>) {
  const { t } = useTranslation();
  const now = useNow();
  if (peak === null) return <span className="text-text-3">{t('lag:servers.noPeak')}</span>;
  return t('lag:servers.peak', { count: peak.messages, time: formatWhen(peak.at, now) });
}
