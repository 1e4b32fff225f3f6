import { useMemo, type ReactNode } from 'react';
import {
  measured,
  measures,
  skewOf,
  type ColumnTotals,
  type Measure,
  type Skew,
} from '#domain/cluster/placement/totals.ts';
import type { Column } from '#ui/data-table/column.ts';
import { DataTable } from '#ui/data-table/data-table.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { exportedPresence, exportedTime } from '#widgets/exported.ts';
import { Name } from '#widgets/name.tsx';
import { shareText, totalText } from './matrix-foot.tsx';

interface TotalsRow {
  readonly totals: ColumnTotals;
  readonly skews: Readonly<Record<Measure, Skew | null>>;
}

export interface TotalsTableProps {
  readonly totals: readonly ColumnTotals[];
  readonly shown: readonly Measure[];
  readonly hrefOf: (column: ColumnTotals['column']) => string;
  readonly empty: ReactNode;
}

/** Lists what each server holds, leads and reserves, and flags values far from its fair share. */
export function TotalsTable({ totals, shown, hrefOf, empty }: TotalsTableProps) {
  const { t } = useTranslation();
  const rows = useMemo(() => withSkews(totals), [totals]);
  const columns = useMemo(() => totalColumns(t, shown), [t, shown]);
  return (
    <DataTable
      name="balance"
      label={t('placement:balance.title')}
      rows={rows}
      columns={columns}
      rowKey={(row) => row.totals.column.name}
      rowHref={(row) => hrefOf(row.totals.column)}
      rowTone={(row) => (row.totals.responding ? 'normal' : 'silent')}
      rowData={({ totals: { column, copies: replicas, leaders } }) => ({
        'data-testid': 'placement-totals',
        'data-server': column.name,
        'data-copies': replicas,
        'data-leaders': leaders,
      })}
      empty={empty}
    />
  );
}

function withSkews(totals: readonly ColumnTotals[]): readonly TotalsRow[] {
  const all = new Map(measures.map((measure) => [measure, skewOf(totals, measure)]));
  const at = (measure: Measure, index: number) => all.get(measure)?.[index] ?? null;
  return totals.map((one, index) => ({
    totals: one,
    skews: {
      copies: at('copies', index),
      leaders: at('leaders', index),
      haAssets: at('haAssets', index),
      bytes: at('bytes', index),
      reserved: at('reserved', index),
    },
  }));
}

const fields: Readonly<Record<Measure, string>> = {
  copies: 'stream_replicas',
  leaders: 'stream_leaders',
  haAssets: 'ha_assets',
  bytes: 'bytes',
  reserved: 'reserved_bytes',
};

function totalColumns(t: Translate, shown: readonly Measure[]): readonly Column<TotalsRow>[] {
  return [
    {
      id: 'server',
      header: t('placement:server'),
      width: 'minmax(8rem, 2fr)',
      value: {
        server: ({ totals }) => totals.column.name,
        zone: ({ totals }) => totals.column.zone,
        state: ({ totals: { column } }) => (column.server ? exportedPresence(column.server.presence) : 'unknown'),
        as_of: ({ totals }) => exportedTime(totals.column.server?.totalsAt),
      },
      names: { server: ({ totals }) => totals.column.name, zone: ({ totals }) => totals.column.zone },
      cell: ({ totals: { column } }) => (
        <span className="flex items-center gap-2">
          <Mark tone={column.server?.mark ?? 'unknown'} label={t(`model:mark.${column.server?.mark ?? 'unknown'}`)} />
          <Name text={column.name} among="server" className="type-strong" />
          <Name text={column.zone ?? ''} among="zone" className="type-mono max-w-1/3 shrink-0 text-text-3" />
        </span>
      ),
    },
    ...shown.map((measure, index): Column<TotalsRow> => ({
      id: measure,
      header: t(`placement:measure.${measure}`),
      width: 'minmax(5.75rem, 1fr)',
      align: 'end',
      priority: index < 2 ? 1 : 2,
      compare: (a, b) => (measured(a.totals, measure) ?? -1) - (measured(b.totals, measure) ?? -1),
      first: 'descending',
      value: { [fields[measure]]: ({ totals }: TotalsRow) => totals[measure] },
      cell: ({ totals, skews }) => <Total totals={totals} measure={measure} skew={skews[measure]} />,
    })),
  ];
}

interface TotalProps {
  readonly totals: ColumnTotals;
  readonly measure: Measure;
  readonly skew: Skew | null;
}

function Total({ totals, measure, skew }: TotalProps) {
  const { t } = useTranslation();
  if (skew === null || skew.kind === 'even') return totalText(totals, measure);
  return (
    <span className="text-warn-ink" title={t(`placement:skew.${skew.kind}`, { fair: shareText(measure, skew.fair) })}>
      {totalText(totals, measure)}{' '}
      <span role="img" aria-label={t(`placement:skewWord.${skew.kind}`)}>
        {skew.kind === 'over' ? '▲' : '▼'}
      </span>
    </span>
  );
}
