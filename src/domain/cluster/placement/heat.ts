import { approximate, type Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { replicaBytes } from '#domain/cluster/model/replica-size.ts';
import type { PlacementCell } from './cell.ts';
import type { PlacementRow } from './row.ts';

/** What colours the cells: the replica's state or one of its metrics. */
export const heats = ['role', 'messages', 'entries', 'bytes', 'rate'] as const;
export type Heat = (typeof heats)[number];

/** A stream's write rate in messages per second; `null` if not known yet. */
export type RateOf = (stream: StreamKey) => number | null;

/**
 * A cell's metric: message lag (from its own store), entry lag (from the leader's row), bytes stored, or messages
 * written per second. `null` means unknown, never 0, and always applies to an unresponsive replica.
 */
export function heatOf(
  row: PlacementRow,
  { state, replica }: PlacementCell,
  heat: Heat,
  rateOf: RateOf,
): number | null {
  if (replica === null || state === 'silent' || state === 'unknown' || state === 'missing') return null;
  switch (heat) {
    case 'role':
      return null;
    case 'messages':
      if (replica.store.kind === 'behind') return approximate(replica.store.messages);
      return replica.store.kind === 'leader' || replica.store.kind === 'complete' ? 0 : null;
    case 'entries':
      if (replica.log.kind === 'behind') return approximate(replica.log.entries);
      return replica.log.kind === 'leader' || replica.log.kind === 'even' ? 0 : null;
    case 'bytes':
      return approximateOrNull(replicaBytes(replica));
    case 'rate':
      return rateOf(row.stream.key);
  }
}

/** The number of colour levels above zero. */
export const heatLevels = 5;

/** A value's level on a logarithmic scale: 0 for 0, otherwise 1 to 5, with 5 for the maximum. */
export function heatLevel(value: number, maxValue: number): number {
  if (value <= 0) return 0;
  if (value >= maxValue) return heatLevels;
  const share = Math.log1p(value) / Math.log1p(maxValue);
  return Math.min(heatLevels, 1 + Math.floor(share * (heatLevels - 1)));
}

/** The largest value among the cells; 0 if none is known. */
export function maxHeat(rows: readonly PlacementRow[], heat: Heat, rateOf: RateOf): number {
  let maxValue = 0;
  if (heat === 'role') return maxValue;
  for (const row of rows)
    for (const cell of row.cells) maxValue = Math.max(maxValue, heatOf(row, cell, heat, rateOf) ?? 0);
  return maxValue;
}

const approximateOrNull = (count: Count | null) => (count === null ? null : approximate(count));
