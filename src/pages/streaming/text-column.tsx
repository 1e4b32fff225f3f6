import { compareNames } from '../../lib/compare-names';
import type { Column } from '../../ui/data-table/column';
import { unknownText } from '../../widgets/format';
import { Name } from '../../widgets/name';

/** The parts of a column that follow from a text of a server: cell, exported value and order. */
export function textColumn<Row>(of: (row: Row) => string | null, className?: string) {
  return {
    cell: (row) => {
      const text = of(row);
      if (text === null || text === '') return <span className="text-text-3">{unknownText}</span>;
      return <Name text={text} {...(className === undefined ? {} : { className })} />;
    },
    value: of,
    compare: (a, b) => compareNames(of(a) ?? '', of(b) ?? ''),
  } satisfies Partial<Column<Row>>;
}
