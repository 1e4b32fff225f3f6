import { createStore, useStore, type StoreApi } from 'zustand';
import type { ConsumerName, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { MatrixLine } from './matrix-lines.ts';

/** One cell: a stream or one of its consumers on a server. */
export interface MatrixCellRef {
  readonly stream: StreamKey;
  readonly consumer: ConsumerName | null;
  readonly server: ServerName;
}

export function isAt(line: MatrixLine | undefined, spot: MatrixCellRef | null): boolean {
  if (line === undefined || line.kind === 'group' || spot === null || line.row.stream.key !== spot.stream) return false;
  return line.kind === 'stream' ? spot.consumer === null : line.consumer.name === spot.consumer;
}

export function cellRefOn(line: MatrixLine | undefined, server: ServerName | undefined): MatrixCellRef | null {
  if (line === undefined || line.kind === 'group' || server === undefined) return null;
  return { stream: line.row.stream.key, consumer: line.kind === 'consumer' ? line.consumer.name : null, server };
}

export function isSameCell(a: MatrixCellRef | null, b: MatrixCellRef | null): boolean {
  if (a === null || b === null) return a === b;
  return a.stream === b.stream && a.server === b.server && a.consumer === b.consumer;
}

/** Holds the hovered cell, so that only its subscribers re-render. */
export type HoverStore = StoreApi<MatrixCellRef | null>;

export const createHoverStore = (): HoverStore => createStore<MatrixCellRef | null>(() => null);

export const useHoveredCell = (store: HoverStore): MatrixCellRef | null => useStore(store);

export function hoverCell(store: HoverStore, spot: MatrixCellRef | null): void {
  if (!isSameCell(spot, store.getState())) store.setState(spot, true);
}
