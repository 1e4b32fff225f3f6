import { unknownText } from '#text/format.ts';
import type { Column } from '#ui/data-table/column.ts';
import type { NameKind } from '#ui/names/name-scope.tsx';
import { Name } from './name.tsx';

/** The parts of a column that shows one name in each row. `read` returns `null` if there is none. */
export function nameCell<Row>(
  kind: NameKind,
  read: (row: Row) => string | null,
  className?: string,
): Pick<Column<Row>, 'names' | 'cell'> {
  return {
    names: { [kind]: read },
    cell: (row) => {
      const text = read(row);
      if (text === null) return <span className="text-text-3">{unknownText}</span>;
      return <Name text={text} among={kind} className={className} />;
    },
  };
}
