import { clsx } from 'clsx';
import { ArrowDown, ArrowUp } from 'lucide-react';
import { useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { CellLine } from './cell-line.tsx';
import { nextSort, type Column, type Sort } from './column.ts';
import { allowedWidth, saveResizedWidths, useResizedWidths } from './column-widths.ts';
import type { Layout } from './layout.ts';
import { ResizeHandle } from './resize-handle.tsx';

interface HeaderRowProps<Row> {
  readonly table: string;
  readonly layout: Layout<Row>;
  /** At the start of the first cell. */
  readonly before?: ReactNode;
  readonly sort: Sort | null;
  readonly onSort: ((sort: Sort) => void) | undefined;
}

const steps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };
/** In px. */
const resizeStep = 24;

/** One stop for Tab. The left and right arrows move between the columns, and with Shift resize one. */
export function HeaderRow<Row>({ table, layout, before, sort, onSort }: HeaderRowProps<Row>) {
  const [focused, setFocused] = useState(sort?.column);
  const stop = layout.line1.find(({ id }) => id === focused) ?? layout.line1[0];
  const row = useRef<HTMLDivElement>(null);
  const resized = useResizedWidths(table);
  const widthAt = (at: number) => row.current?.children[at]?.clientWidth ?? 0;

  const resize = (at: number, width: number | null) => {
    const next = new Map(resized);
    for (const [index, { id }] of layout.line1.slice(0, at + 1).entries()) {
      // The columns to the left keep their widths, or the edge would not follow the pointer.
      if (width !== null) next.set(id, allowedWidth(index === at ? width : widthAt(index)));
      else if (index === at) next.delete(id);
    }
    saveResizedWidths(table, next);
  };

  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const headers = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-header]')];
    const at = headers.findIndex((header) => header === event.target);
    const step = steps[event.key];
    if (at < 0 || step === undefined || event.altKey || event.metaKey) return;
    if (!event.shiftKey) headers[at + step]?.focus();
    else if (layout.isResizable) resize(at, widthAt(at) + step * resizeStep);
  };

  return (
    <div role="rowgroup" className="sticky top-0 z-10" style={{ minWidth: layout.minWidth }}>
      <CellLine
        ref={row}
        role="row"
        aria-rowindex={1}
        onKeyDown={onKeyDown}
        className="group grid items-stretch border-b border-line bg-ground"
        style={{ height: layout.headHeight }}
      >
        {layout.line1.map((column, at) => (
          <HeaderCell
            key={column.id}
            column={column}
            before={at === 0 && before}
            after={layout.isResizable && <ResizeHandle onResize={(width) => resize(at, width)} />}
            sort={sort}
            onSort={onSort}
            isStop={column === stop}
            onFocus={() => setFocused(column.id)}
          />
        ))}
      </CellLine>
    </div>
  );
}

interface HeaderCellProps<Row> {
  readonly column: Column<Row>;
  readonly isStop: boolean;
  readonly onFocus: () => void;
  readonly before: ReactNode;
  readonly after: ReactNode;
  readonly sort: Sort | null;
  readonly onSort: ((sort: Sort) => void) | undefined;
}

function HeaderCell<Row>({ column, before, after, isStop, onFocus, sort, onSort }: HeaderCellProps<Row>) {
  const sortable = column.compare !== undefined && onSort !== undefined;
  const direction = sort?.column === column.id ? sort.direction : undefined;
  const place = clsx(
    'type-label flex w-full min-w-0 items-center gap-1 px-3 text-text-3 focus-visible:focus-ring-inset',
    column.align === 'end' && 'justify-end',
  );
  const focusable = { 'data-header': '', tabIndex: isStop ? 0 : -1, onFocus };
  return (
    <div
      role="columnheader"
      data-heads={column.id}
      aria-sort={sortable ? (direction ?? 'none') : undefined}
      className="relative flex min-w-0"
    >
      {before && <span className="-mr-3 flex items-center pl-3">{before}</span>}
      {sortable ? (
        <button
          type="button"
          {...focusable}
          className={clsx(place, 'hover:text-text')}
          onClick={() => {
            onSort(nextSort(column, sort));
          }}
        >
          <span className="truncate">{column.header}</span>
          {direction === 'ascending' && <ArrowUp size={12} aria-hidden className="shrink-0" />}
          {direction === 'descending' && <ArrowDown size={12} aria-hidden className="shrink-0" />}
        </button>
      ) : (
        <span {...focusable} className={place}>
          <span className="truncate">{column.header}</span>
        </span>
      )}
      {after}
    </div>
  );
}
