import { serverName } from '#domain/base/ids.ts';
import type { LagHistory } from '#domain/cluster/lag/history.ts';
import type { LagSeries } from '#domain/cluster/lag/lag-model.ts';
import { readSeries } from '#domain/cluster/lag/read.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';

/** The points of a series. Each value holds until the next point. */
export interface LagPoints {
  readonly times: ArrayLike<number>;
  readonly values: ArrayLike<number>;
}

/** The value at a given time; `null` before the first point. */
export function valueAt({ times, values }: LagPoints, at: number): number | null {
  let value: number | null = null;
  for (let index = 0; index < times.length && (times[index] ?? 0) <= at; index += 1) value = values[index] ?? null;
  return value;
}

/** LagPoints as pairs of time (ms after `from`) and value. */
export function pairsOf({ times, values }: LagPoints, from = 0): readonly (readonly [number, number])[] {
  return Array.from(times, (time, index) => [time - from, values[index] ?? Number.NaN] as const);
}

/** The lag history of one replica. The stream must exist. */
export function historyOf(history: LagHistory, stream: StreamModel | undefined, server: string): LagSeries {
  if (!stream) throw new Error('no such stream');
  return readSeries(history, stream, serverName(server));
}
