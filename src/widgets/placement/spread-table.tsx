import { Fragment, useMemo, type ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';
import { replicasByZone, spreadKinds, type ZoneSpread } from '#domain/cluster/placement/zones.ts';
import { literal } from '#text/literal.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedTime, exportedTolerance } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { nameCell } from '#widgets/name-cell.tsx';
import { replicasWidth } from '#widgets/replica-summary.tsx';
import { Status } from '#widgets/status.tsx';
import { faultToleranceLabel } from './use-matrix-labels.ts';

export interface Spread {
  readonly row: PlacementRow;
  readonly spread: ZoneSpread;
}

export interface SpreadTableProps {
  readonly spreads: readonly Spread[];
  readonly zones: ReadonlyMap<ServerName, string>;
  readonly hrefOf: (row: PlacementRow) => string;
  readonly empty: ReactNode;
}

/** Lists streams with the zones of their replicas, starting with those that one zone failure would stop. */
export function SpreadTable({ spreads, zones, hrefOf, empty }: SpreadTableProps) {
  const { t } = useTranslation();
  const columns = useMemo(() => spreadColumns(t, zones), [t, zones]);
  const sorted = useMemo(
    () => spreads.toSorted((a, b) => rank(a) - rank(b) || (a.row.order < b.row.order ? -1 : 1)),
    [spreads],
  );
  return (
    <DataTable
      name="zones"
      label={t('placement:zones.title')}
      rows={sorted}
      columns={columns}
      rowKey={({ row }) => row.stream.key}
      rowHref={({ row }) => hrefOf(row)}
      rowData={({ row, spread }) => ({
        'data-testid': 'placement-spread',
        'data-account': row.stream.accountName,
        'data-stream': row.stream.name,
        'data-spread': spread.kind,
      })}
      empty={empty}
      fill
    />
  );
}

const rank = ({ spread }: Spread) => spreadKinds.indexOf(spread.kind);
/** An R1 stream cannot be spread. That is intended, so it gets no mark. */
const marks = { oneZone: 'warn', majority: 'warn', unknown: 'unknown', single: null, spread: 'ok' } as const;

function spreadColumns(t: Translate, zones: ReadonlyMap<ServerName, string>): readonly Column<Spread>[] {
  return [
    {
      id: 'stream',
      header: t('placement:stream'),
      width: 'minmax(8rem, 2fr)',
      value: { stream: ({ row }) => row.stream.name, domain: ({ row }) => row.stream.domain },
      ...nameCell('stream', ({ row }) => row.stream.name, 'type-strong'),
    },
    {
      id: 'account',
      header: t('placement:groups.account'),
      width: 'minmax(5rem, 1fr)',
      priority: 2,
      value: ({ row }) => row.stream.accountName,
      ...nameCell('account', ({ row }) => row.stream.accountName, 'text-text-2'),
    },
    {
      id: 'spread',
      header: t('placement:zones.spread'),
      width: 'minmax(12.5rem, 2fr)',
      value: { spread: ({ spread }) => spread.kind, critical_zone: ({ spread }) => zoneName(spread) || null },
      cell: ({ spread }) => <SpreadStatus spread={spread} />,
    },
    {
      id: 'zones',
      header: t('placement:zones.title'),
      width: 'minmax(9rem, 3fr)',
      priority: 2,
      value: ({ row }) =>
        replicasByZone(row, zones)
          .map(([zone, servers]) => [zone ?? [], servers.join(' ')].flat().join(': '))
          .join(', '),
      namesWidth: ({ row }) => replicasWidth(row.cells) + 40 * row.cells.length,
      cell: ({ row }) => (
        <span className="flex min-w-0 gap-3">
          {replicasByZone(row, zones).map(([zone, servers]) => (
            <span key={zone ?? ''} className="flex min-w-0 items-baseline whitespace-pre">
              <Name
                text={zone ?? t('placement:zones.none')}
                among="zone"
                className="type-mono mr-1 max-w-[max(50%,4em)] shrink-0 text-text-3"
              />{' '}
              {servers.map((server, at) => (
                <Fragment key={server}>
                  {at > 0 && ', '}
                  <Name text={server} among="server" />
                </Fragment>
              ))}
            </span>
          ))}
        </span>
      ),
    },
    {
      id: 'survives',
      header: t('placement:tolerance'),
      width: '9rem',
      priority: 3,
      value: {
        fault_tolerance: ({ row }) => exportedTolerance(row.survival),
        as_of: ({ row }) => exportedTime(row.stream.asOf),
      },
      cell: ({ row }) => <span className="text-text-2">{faultToleranceLabel(t, row.survival, false)}</span>,
    },
  ];
}

function SpreadStatus({ spread }: { readonly spread: ZoneSpread }) {
  const { t } = useTranslation();
  const word = t(`placement:zones.kind.${spread.kind}`, { zone: literal(zoneName(spread)) });
  const mark = marks[spread.kind];
  return mark === null ? <span className="text-text-3">{word}</span> : <Status mark={mark} word={word} />;
}

function zoneName(spread: ZoneSpread): string {
  return spread.kind === 'oneZone' || spread.kind === 'majority' ? spread.zone : '';
}
