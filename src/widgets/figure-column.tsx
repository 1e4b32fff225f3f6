import { add, compare, type Count } from '#domain/base/count.ts';
import { formatBytesParts, formatTallyParts } from '#text/format.ts';
import type { Column } from '#ui/data-table/column.ts';
import { Quantity } from './quantity.tsx';

type Unit = 'count' | 'bytes';

/** A count or size. A zero recedes, so that the rows with something to say stand out. */
export function Figure({ value, unit = 'count' }: { readonly value: Count | null; readonly unit?: Unit }) {
  return (
    <span className={value === 0 || value === null ? 'text-text-3' : undefined}>
      <Quantity reading={unit === 'bytes' ? formatBytesParts(value) : formatTallyParts(value)} />
    </span>
  );
}

/** `null` if any part is unknown. */
function sumOf<Row>(rows: readonly Row[], of: (row: Row) => Count | null): Count | null {
  return rows.map(of).reduce<Count | null>((sum, one) => (sum === null || one === null ? null : add(sum, one)), 0);
}

/** The parts of a column that follow from its figure: cell, exported `field`, order and total. */
export function figureColumn<Row>(field: string, of: (row: Row) => Count | null, unit: Unit = 'count') {
  return {
    align: 'end',
    first: 'descending',
    cell: (row) => <Figure value={of(row)} unit={unit} />,
    value: { [field]: of },
    compare: (a, b) => compare(of(a) ?? -1, of(b) ?? -1),
    total: (rows) => <Figure value={sumOf(rows, of)} unit={unit} />,
  } satisfies Partial<Column<Row>>;
}
