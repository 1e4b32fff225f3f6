import { clsx } from 'clsx';
import type { ReactNode } from 'react';
import { CellLine } from './cell-line.tsx';
import type { Column } from './column.ts';
import type { Layout } from './layout.ts';

interface RowCellsProps<Row> {
  readonly layout: Layout<Row>;
  /** `undefined` leaves the column out of the second line. */
  readonly content: (column: Column<Row>) => ReactNode;
}

/** The cells of one row, in one line or two. */
export function RowCells<Row>({ layout, content }: RowCellsProps<Row>) {
  return (
    <>
      <CellLine role="presentation" className="grid items-center">
        {layout.line1.map((column) => (
          <div
            role="gridcell"
            key={column.id}
            className={clsx('min-w-0 truncate px-3', column.align === 'end' && 'text-right')}
            data-column={column.id}
          >
            {content(column)}
          </div>
        ))}
      </CellLine>
      {layout.line2.length > 0 && (
        <div role="presentation" className="type-small flex gap-3 overflow-hidden px-3 whitespace-nowrap text-text-2">
          {layout.line2.map((column) => (
            <LabelledCell key={column.id} column={column}>
              {content(column)}
            </LabelledCell>
          ))}
        </div>
      )}
    </>
  );
}

function LabelledCell<Row>({ column, children }: { readonly column: Column<Row>; readonly children: ReactNode }) {
  if (children === undefined) return null;
  return (
    <div
      role="gridcell"
      // A truncated number reads as a different number. The others share what is left, as their columns would.
      className={clsx('flex min-w-0 items-center gap-1', column.align === 'end' ? 'shrink-0' : 'max-w-max basis-0')}
      style={column.align === 'end' ? undefined : { flexGrow: /([\d.]+)fr/u.exec(column.width)?.[1] ?? 1 }}
    >
      <span className={column.names || column.namesWidth ? 'sr-only' : 'text-text-3'}>{column.header}</span>
      <span className="min-w-0 truncate">{children}</span>
    </div>
  );
}
