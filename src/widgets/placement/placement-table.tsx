import { useMemo, type ReactNode } from 'react';
import { compare, type Count } from '#domain/base/count.ts';
import type { HealthMark as MarkValue } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf } from '#domain/cluster/model/health.ts';
import { shownMarkOf } from '#domain/cluster/model/marks.ts';
import { furthestBehind, survivalRank } from '#domain/cluster/placement/arrange.ts';
import type { PlacementCell } from '#domain/cluster/placement/cell.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';
import { formatBytesParts, formatCount } from '#text/format.ts';
import type { Column, Sort } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Crown } from '#widgets/crown.tsx';
import { exportedTime, exportedTolerance } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { Quantity } from '#widgets/quantity.tsx';
import { replicasWidth } from '#widgets/replica-summary.tsx';
import { Status } from '#widgets/status.tsx';
import { faultToleranceLabel } from './use-matrix-labels.ts';

export interface PlacementTableProps {
  readonly rows: readonly PlacementRow[];
  readonly hrefOf: (row: PlacementRow) => string;
  readonly sort: Sort | null;
  readonly onSort: (sort: Sort) => void;
  readonly empty: ReactNode;
}

/** The matrix as a table: one row per stream, with its replicas as text. */
export function PlacementTable({ rows, hrefOf, sort, onSort, empty }: PlacementTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => tableColumns(t), [t]);
  return (
    <DataTable
      name="placement"
      label={t('placement:matrix')}
      rows={rows}
      columns={columns}
      rowKey={({ stream }) => stream.key}
      rowHref={hrefOf}
      rowTone={({ stream }) =>
        stream.mark === 'crit'
          ? 'crit'
          : stream.mark === 'unknown' || stream.source !== 'reported'
            ? 'silent'
            : 'normal'
      }
      rowData={({ stream, cells }) => ({
        'data-testid': 'placement-line',
        'data-account': stream.accountName,
        'data-stream': stream.name,
        'data-state': stream.mark,
        'data-copies': cells.map(({ server, state }) => `${server}:${state}`).join(' '),
      })}
      sort={sort}
      onSort={onSort}
      fill
      empty={empty}
    />
  );
}

const severity: Readonly<Record<MarkValue, number>> = { ok: 0, busy: 1, unknown: 2, warn: 3, crit: 4 };
const byOrder = (a: PlacementRow, b: PlacementRow) => (a.order < b.order ? -1 : 1);

function tableColumns(t: Translate): readonly Column<PlacementRow>[] {
  return [
    {
      id: 'name',
      header: t('placement:stream'),
      width: 'minmax(8rem, 3fr)',
      compare: byOrder,
      value: { stream: ({ stream }) => stream.name, domain: ({ stream }) => stream.domain },
      ...nameCell('stream', ({ stream }) => stream.name, 'type-strong'),
    },
    {
      id: 'account',
      header: t('placement:groups.account'),
      width: 'minmax(5rem, 1fr)',
      priority: 2,
      value: ({ stream }) => stream.accountName,
      ...nameCell('account', ({ stream }) => stream.accountName, 'text-text-2'),
    },
    {
      id: 'health',
      header: t('placement:sorts.health'),
      width: 'minmax(7rem, 1fr)',
      first: 'descending',
      compare: (a, b) => severity[a.stream.mark] - severity[b.stream.mark],
      value: { state: ({ stream }) => conditionOf(stream), as_of: ({ stream }) => exportedTime(stream.asOf) },
      cell: ({ stream }) => <Status mark={stream.mark} word={t(`model:health.${conditionOf(stream)}`)} />,
    },
    {
      id: 'copies',
      header: t('placement:measure.copies'),
      width: 'minmax(12.5rem, 6fr)',
      priority: 2,
      value: {
        leader: ({ leader }) => leader,
        replicas: ({ cells }) => cells.map(({ server, state }) => `${server}:${state}`).join(' ') || null,
      },
      namesWidth: ({ cells }) => replicasWidth(cells) + 4 * cells.length,
      cell: ({ cells }) => <ReplicaStates cells={cells} />,
    },
    {
      id: 'survives',
      header: t('placement:tolerance'),
      width: '9.5rem',
      priority: 3,
      compare: (a, b) => survivalRank(a) - survivalRank(b),
      value: { fault_tolerance: ({ survival }) => exportedTolerance(survival) },
      cell: ({ survival }) => <span className="text-text-2">{faultToleranceLabel(t, survival, false)}</span>,
    },
    {
      ...number('behind', t('placement:sorts.behind'), furthestBehind, '9.5rem'),
      value: { messages_behind: furthestBehind },
    },
    {
      ...number('messages', t('placement:messages'), ({ stream }) => stream.state?.messages ?? null, '6.5rem'),
      isOptional: true,
    },
    {
      ...number('size', t('placement:measure.bytes'), ({ bytes }) => bytes, '6rem'),
      isOptional: true,
      value: { bytes: ({ bytes }) => bytes },
      cell: ({ bytes }) => <Quantity reading={formatBytesParts(bytes)} />,
    },
  ];
}

function number(
  id: string,
  header: string,
  read: (row: PlacementRow) => Count | null,
  width: string,
): Column<PlacementRow> {
  return {
    id,
    header,
    width,
    align: 'end',
    priority: 3,
    first: 'descending',
    compare: (a, b) => compare(read(a) ?? -1, read(b) ?? -1),
    value: read,
    cell: (row) => formatCount(read(row)),
  };
}

const maxShortName = 8;

/**
 * Lists each server with its replica's state. Healthy followers are the norm, so only screen readers get their label.
 * On a narrow screen or with long names that applies to all states, which leaves the room to the names.
 */
function ReplicaStates({ cells }: { readonly cells: readonly PlacementCell[] }) {
  const { t } = useTranslation();
  return (
    <span className="flex min-w-0 items-center gap-1">
      {cells.map(({ server, state, replica }) => (
        <span key={server} className="contents not-first:*:first:ml-1.5">
          <Mark tone={replica ? shownMarkOf(replica) : 'busy'} size={10} />
          {state === 'leader' && <Crown />}
          <Name text={server} among="server" />
          {state !== 'leader' && (
            <span
              className={
                state === 'follower' || server.length > maxShortName
                  ? 'sr-only'
                  : 'shrink-0 text-text-3 @max-6xl:sr-only'
              }
            >
              {t(`placement:legend.${state}`)}
            </span>
          )}
        </span>
      ))}
    </span>
  );
}
