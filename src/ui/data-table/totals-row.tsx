import { useMemo } from 'react';
import { useTranslation } from '#ui/translate.ts';
import type { Layout } from './layout.ts';
import { RowCells } from './row-cells.tsx';

interface TotalsRowProps<Row> {
  readonly rows: readonly Row[];
  readonly layout: Layout<Row>;
}

/** The last row, which stays in view. Its first cell reads "Total" unless that column has a total of its own. */
export function TotalsRow<Row>({ rows, layout }: TotalsRowProps<Row>) {
  const { t } = useTranslation();
  // Scrolling renders the table again, and must not add up all rows each time.
  const totals = useMemo(
    () => new Map([...layout.line1, ...layout.line2].map((column) => [column, column.total?.(rows)])),
    [rows, layout],
  );
  return (
    <div role="rowgroup" className="sticky bottom-0 z-10 -mt-px" style={{ minWidth: layout.minWidth }}>
      <div
        role="row"
        aria-rowindex={rows.length + 2}
        data-testid="totals-row"
        className="type-strong flex flex-col justify-center border-t border-line bg-raised"
        style={{ height: layout.rowHeight }}
      >
        <RowCells
          layout={layout}
          content={(column) => totals.get(column) ?? (column === layout.line1[0] ? t('ui:table.total') : undefined)}
        />
      </div>
    </div>
  );
}
