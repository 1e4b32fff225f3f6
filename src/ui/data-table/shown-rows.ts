import { itemsPerStep, type Steps } from '#lib/steps.ts';
import { comparatorOf, filterRows, type Column, type Sort } from './column.ts';

/** What decides which rows a table shows, and in which order. */
export interface RowSelection<Row> {
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  readonly sort: Sort | null;
  readonly order: ((a: Row, b: Row) => number) | undefined;
  readonly filter: string;
  readonly filterText: ((row: Row) => string) | undefined;
}

/** Filters and sorts. The sort is stable. */
export function* shownRows<Row>(selection: RowSelection<Row>): Steps<readonly Row[]> {
  const { rows, columns, sort, order, filter, filterText } = selection;
  const first = comparatorOf(columns, sort);
  const compare = first && order ? (a: Row, b: Row) => first(a, b) || order(a, b) : (first ?? order);
  let runs: (readonly Row[])[] = [];
  for (let start = 0; start < rows.length; start += itemsPerStep) {
    const all = rows.slice(start, start + itemsPerStep);
    const passing = filterText === undefined ? all : filterRows(all, filterText, filter);
    runs.push(compare === undefined ? passing : passing.toSorted(compare));
    yield;
  }
  if (compare === undefined) return runs.flat();
  while (runs.length > 1) {
    const longer: (readonly Row[])[] = [];
    for (let index = 0; index < runs.length; index += 2)
      longer.push(yield* merged(runs[index] ?? [], runs[index + 1] ?? [], compare));
    runs = longer;
  }
  return runs[0] ?? [];
}

function* merged<Row>(left: readonly Row[], right: readonly Row[], compare: (a: Row, b: Row) => number) {
  const rows: Row[] = [];
  let [inLeft, inRight] = [0, 0];
  for (;;) {
    const a = left[inLeft];
    const b = right[inRight];
    if (a === undefined || b === undefined) return rows.concat(left.slice(inLeft), right.slice(inRight));
    const isLeftFirst = compare(a, b) <= 0;
    rows.push(isLeftFirst ? a : b);
    if (isLeftFirst) inLeft += 1;
    else inRight += 1;
    // Also at the start, or many short runs would be merged in one step.
    if (rows.length % itemsPerStep === 1) yield;
  }
}
