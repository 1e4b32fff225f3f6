import type { StreamKey } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import type { RowGroup } from '#domain/cluster/placement/arrange.ts';
import { consumerCells, type PlacementCell } from '#domain/cluster/placement/cell.ts';
import type { PlacementRow } from '#domain/cluster/placement/row.ts';

/** One line of the matrix. */
export type MatrixLine =
  | { readonly kind: 'group'; readonly group: RowGroup }
  | { readonly kind: 'stream'; readonly row: PlacementRow; readonly cells: readonly PlacementCell[] }
  /** A consumer of the stream above. */
  | {
      readonly kind: 'consumer';
      readonly row: PlacementRow;
      readonly consumer: ConsumerModel;
      readonly cells: readonly PlacementCell[];
    };

/** The lines and their offsets in px. `tops` has one extra entry for the end of the last line. */
export interface LineLayout {
  readonly lines: readonly MatrixLine[];
  /** The indices of the group headers, in order. */
  readonly heads: readonly number[];
  readonly tops: Float64Array;
  /** In px. Below 1, several streams share a pixel. */
  readonly rowHeight: number;
}

export interface Expanded {
  readonly stream: StreamKey;
  readonly consumers: readonly ConsumerModel[];
}

/** Without a grouping there is only one group, which has no header. */
export function linesOf(
  groups: readonly RowGroup[],
  headed: boolean,
  expanded: Expanded | null,
): readonly MatrixLine[] {
  const lines: MatrixLine[] = [];
  for (const group of groups) {
    if (headed) lines.push({ kind: 'group', group });
    for (const row of group.rows) {
      lines.push({ kind: 'stream', row, cells: row.cells });
      if (row.stream.key !== expanded?.stream) continue;
      for (const consumer of expanded.consumers)
        lines.push({ kind: 'consumer', row, consumer, cells: consumerCells(consumer) });
    }
  }
  return lines;
}

/** The row height in px at each zoom level. `fit` shows all streams at once. */
export const zooms = ['24', '16', '8', '4', '2', '1', 'fit'] as const;
export type Zoom = (typeof zooms)[number];

/** Rows at least this tall show text. */
export const textRow = 14;
const groupHeight = 28;
const smallGroup = 18;

export function headsOf(lines: readonly MatrixLine[]): readonly number[] {
  return lines.flatMap(({ kind }, index) => (kind === 'group' ? index : []));
}

/**
 * `heads` comes from {@link headsOf}, so that this function, which runs on every zoom step, need not inspect the lines.
 */
export function layOutLines(
  lines: readonly MatrixLine[],
  heads: readonly number[],
  zoom: Zoom,
  viewHeight: number,
): LineLayout {
  const rowHeight = zoom === 'fit' ? fitting(lines.length - heads.length, heads.length, viewHeight) : Number(zoom);
  // Omit the headers if they would leave no room for the rows.
  const small = zoom === 'fit' && heads.length * smallGroup > viewHeight / 2 ? 0 : smallGroup;
  const head = rowHeight >= textRow ? groupHeight : small;
  const tops = new Float64Array(lines.length + 1);
  let above = 0;
  for (let index = 0; index < lines.length; index += 1) {
    const isHead = heads[above] === index;
    if (isHead) above += 1;
    tops[index + 1] = (tops[index] ?? 0) + (isHead ? head : rowHeight);
  }
  return { lines, heads, tops, rowHeight };
}

/** Returns the group headers among lines `first` to `last`. */
export function headsWithin({ heads }: LineLayout, first: number, last: number): readonly number[] {
  return heads.filter((index) => index >= first && index <= last);
}

function fitting(rows: number, heads: number, viewHeight: number): number {
  const taken = heads * smallGroup > viewHeight / 2 ? 0 : heads * smallGroup;
  return rows === 0 ? 24 : Math.min(24, Math.max(0.01, (viewHeight - taken) / rows));
}

/** Returns the line at an offset in px, clamped to the first and last; -1 if there are no lines. */
export function lineAt(tops: Float64Array, y: number): number {
  let low = 0;
  let high = tops.length - 2;
  if (high < 0) return -1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((tops[middle] ?? 0) <= y) low = middle;
    else high = middle - 1;
  }
  return low;
}
