import type { DurationMs } from '#domain/base/time.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { TrendKind } from './trend.ts';

/**
 * Takes a subject's values in the order of `trendMetrics`, and returns its place. NaN: unknown, which makes every sum
 * with it unknown too.
 */
export type SampleSink = (kind: TrendKind, id: string, values: readonly number[]) => number;

export function isOlder(stamp: Stamp | null, maxAge: DurationMs, { now }: ClusterModel): boolean {
  return stamp !== null && now - stamp.at > maxAge;
}

/** Such a one counts as idle at first, or a cluster in which they are created all the time would never get a total. */
export function wasCreatedSince(
  { created }: Pick<StreamModel, 'created'>,
  { time, at }: Stamp,
  since: number | null,
): boolean {
  return created !== null && at - (time - created) > (since ?? Infinity);
}
