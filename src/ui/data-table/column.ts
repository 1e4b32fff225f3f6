import type { ReactNode } from 'react';
import { matcherOf } from '#lib/typed-text.ts';
import type { NameReaders } from '#ui/names/name-scope.tsx';

/** A table column. Define the column list outside the component or memoise it: a new list re-renders all rows. */
export interface Column<Row> {
  readonly id: string;
  readonly header: string;
  /** Must depend only on the row. Anything that ticks, such as an age, is a component with its own clock. */
  readonly cell: (row: Row) => ReactNode;
  /**
   * What an export contains, under the column's id. A cell that shows several things names a field for each:
   * `{ stream: …, account: … }`. `null` for drawings and buttons.
   */
  readonly value: ReadValue<Row> | Readonly<Record<string, ReadValue<Row>>> | null;
  /** The cell of the last row, which sums up the rows that pass the filter. */
  readonly total?: (rows: readonly Row[]) => ReactNode;
  /** The names in a cell. They are siblings within the table. Those not in lists get their width before other columns. */
  readonly names?: NameReaders<Row>;
  /** In px: more room that the cell should get first, for a list of names or for what stands beside one. */
  readonly namesWidth?: (row: Row) => number;
  /** Not shown until the user chooses it. */
  readonly isHidden?: boolean;
  readonly align?: 'start' | 'end';
  /** Width as a grid track: `minmax(10rem, 2fr)`, `6rem`. */
  readonly width: string;
  /**
   * 1: always shown. 2: moves to the row's second line on a phone, after its header unless it has names. 3: shown
   * from a table width of 900 px. 4: from 1340 px.
   */
  readonly priority?: 1 | 2 | 3 | 4;
  /** Left out while the minimum widths of the columns exceed the table's: priority 4 first, from the right. */
  readonly isOptional?: boolean;
  /** Ascending comparator. Only columns that have one are sortable. */
  readonly compare?: (a: Row, b: Row) => number;
  /** Sort direction of the first click. Numbers usually start with the largest. */
  readonly first?: Direction;
}

/** What the choice of columns and an export need to know. */
export type NamedColumn<Row> = Pick<Column<Row>, 'id' | 'header' | 'value'>;

/** Numbers are exact and in their base unit, times in ISO 8601, states untranslated. `null`: unknown. */
export type ExportedValue = string | number | bigint | boolean | null;

type ReadValue<Row> = (row: Row) => ExportedValue;

type Direction = 'ascending' | 'descending';

export interface Sort {
  readonly column: string;
  readonly direction: Direction;
}

/** A row's background. `silent` is hatched to mark last known values. */
export type RowTone = 'normal' | 'silent' | 'warn' | 'crit' | 'selected';

/** Attributes by their full names, for example `data-state`. */
export type RowData = Readonly<Record<`data-${string}`, string | number | null>>;

/** Returns a stably sorted copy. An unknown column leaves the order unchanged. */
export function sortRows<Row>(
  rows: readonly Row[],
  columns: readonly Column<Row>[],
  sort: Sort | null,
): readonly Row[] {
  const compare = comparatorOf(columns, sort);
  return compare === undefined ? rows : rows.toSorted(compare);
}

export function comparatorOf<Row>(columns: readonly Column<Row>[], sort: Sort | null): Column<Row>['compare'] {
  const compare = columns.find((column) => column.id === sort?.column)?.compare;
  return compare === undefined || sort?.direction === 'ascending' ? compare : (a, b) => compare(b, a);
}

/** Returns the rows whose text contains every word of the filter, in any order and case. */
export function filterRows<Row>(rows: readonly Row[], text: (row: Row) => string, filter: string): readonly Row[] {
  if (filter.trim() === '') return rows;
  const matches = matcherOf(filter);
  return rows.filter((row) => matches(text(row)));
}

/** Returns the sort after a click on a column header: its first direction, then the opposite. */
export function nextSort<Row>(column: Column<Row>, sort: Sort | null): Sort {
  const first = column.first ?? 'ascending';
  if (sort?.column !== column.id) return { column: column.id, direction: first };
  return { column: column.id, direction: sort.direction === 'ascending' ? 'descending' : 'ascending' };
}

/** Encodes a sort for the URL: `name` or `-messages`. */
export function sortText(sort: Sort): string {
  return sort.direction === 'ascending' ? sort.column : `-${sort.column}`;
}

export function sortOf(text: string): Sort | null {
  if (text === '') return null;
  return text.startsWith('-')
    ? { column: text.slice(1), direction: 'descending' }
    : { column: text, direction: 'ascending' };
}
