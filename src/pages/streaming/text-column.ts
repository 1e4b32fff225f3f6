import { compareNames } from '#lib/compare-names.ts';
import type { Column } from '#ui/data-table/column.ts';
import { nameCell } from '#widgets/name-cell.tsx';

/** The parts of a column that follow from a text of a server: cell, exported value and order. */
export function textColumn<Row>(of: (row: Row) => string | null, className?: string) {
  return {
    ...nameCell('other', (row: Row) => of(row) || null, className),
    value: of,
    compare: (a, b) => compareNames(of(a) ?? '', of(b) ?? ''),
  } satisfies Partial<Column<Row>>;
}
