import { clsx } from 'clsx';
import { ArrowDown, ArrowUp } from 'lucide-react';
import { useState, type KeyboardEvent, type ReactNode } from 'react';
import { nextSort, type Column, type Sort } from './column';
import type { Layout } from './layout';

interface HeaderRowProps<Row> {
  readonly layout: Layout<Row>;
  /** At the start of the first cell. */
  readonly before?: ReactNode;
  readonly sort: Sort | null;
  readonly onSort: ((sort: Sort) => void) | undefined;
}

/** One stop for Tab. The left and right arrows move between the columns that sort. */
export function HeaderRow<Row>({ layout, before, sort, onSort }: HeaderRowProps<Row>) {
  const [focused, setFocused] = useState(sort?.column);
  const sortable = layout.line1.filter(({ compare }) => compare !== undefined);
  const stop = sortable.find(({ id }) => id === focused) ?? sortable[0];
  return (
    <div role="rowgroup" className="sticky top-0 z-10" style={{ minWidth: layout.minWidth }}>
      <div
        role="row"
        aria-rowindex={1}
        onKeyDown={moveSideways}
        className="grid items-stretch border-b border-line bg-panel"
        style={{ gridTemplateColumns: layout.template, height: layout.headHeight }}
      >
        {layout.line1.map((column, at) => (
          <HeaderCell
            key={column.id}
            column={column}
            before={at === 0 && before}
            sort={sort}
            onSort={onSort}
            isStop={column === stop}
            onFocus={() => setFocused(column.id)}
          />
        ))}
      </div>
    </div>
  );
}

function moveSideways({ key, altKey, metaKey, currentTarget, target }: KeyboardEvent<HTMLElement>): void {
  const buttons = [...currentTarget.querySelectorAll('button')];
  const at = buttons.findIndex((button) => button === target);
  if (at < 0 || altKey || metaKey) return;
  if (key === 'ArrowRight') buttons[at + 1]?.focus();
  if (key === 'ArrowLeft') buttons[at - 1]?.focus();
}

interface HeaderCellProps<Row> {
  readonly column: Column<Row>;
  readonly isStop: boolean;
  readonly onFocus: () => void;
  readonly before: ReactNode;
  readonly sort: Sort | null;
  readonly onSort: ((sort: Sort) => void) | undefined;
}

function HeaderCell<Row>({ column, before, isStop, onFocus, sort, onSort }: HeaderCellProps<Row>) {
  const sortable = column.compare !== undefined && onSort !== undefined;
  const direction = sort?.column === column.id ? sort.direction : undefined;
  const place = clsx(
    'type-label flex min-w-0 items-center gap-1 px-3 text-text-3',
    column.align === 'end' && 'justify-end',
  );
  return (
    <div role="columnheader" aria-sort={sortable ? (direction ?? 'none') : undefined} className="flex min-w-0">
      {before && <span className="-mr-3 flex items-center pl-3">{before}</span>}
      {sortable ? (
        <button
          type="button"
          tabIndex={isStop ? 0 : -1}
          onFocus={onFocus}
          className={clsx(place, 'w-full hover:text-text focus-visible:focus-ring-inset')}
          onClick={() => {
            onSort(nextSort(column, sort));
          }}
        >
          <span className="truncate uppercase">{column.header}</span>
          {direction === 'ascending' && <ArrowUp size={12} aria-hidden className="shrink-0" />}
          {direction === 'descending' && <ArrowDown size={12} aria-hidden className="shrink-0" />}
        </button>
      ) : (
        <span className={clsx(place, 'w-full')}>
          <span className="truncate">{column.header}</span>
        </span>
      )}
    </div>
  );
}
