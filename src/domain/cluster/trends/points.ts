import type { DurationMs } from '../../base/time';
import type { TrendHistory } from './history';
import { trendRanges, trendSpans, type TrendKind, type TrendMetric, type TrendRange, type TrendValues } from './trend';

/** Points at equal distances, the last of which contains the latest sample. */
export interface TrendWindow {
  readonly from: number;
  readonly step: DurationMs;
  readonly count: number;
}

/** While less than the range has been recorded, it starts with the first sample and has the finest possible step. */
export function windowOf(history: TrendHistory, kind: TrendKind, range: TrendRange): TrendWindow {
  const { asOf } = history;
  const length = Math.min(trendSpans[range].length, asOf - (history.since ?? asOf));
  const step = Math.max(
    history.stepOf(kind, 'minutes'),
    history.stepOf(kind, trendRanges.find((finer) => trendSpans[finer].length >= length) ?? range),
  );
  const last = Math.floor(asOf / step);
  const first = Math.min(last, Math.floor((asOf - length) / step));
  return { from: first * step, step, count: last - first + 1 };
}

/** Takes each point from the coarsest table that is fine enough and has it, and else from a finer one. */
export function pointsOf(
  history: TrendHistory,
  kind: TrendKind,
  id: string,
  metric: TrendMetric,
  { from, step, count }: TrendWindow,
): TrendValues {
  const points = new Array<number | null>(count).fill(null);
  const isRecent = count * step <= trendSpans.minutes.length + step;
  for (const range of isRecent ? recentOnly : coarsestFirst)
    if (range === 'minutes' || trendSpans[range].step <= step)
      history.tables[kind][range].read(id, metric, from, step, points);
  return points;
}

/** Per second, from the first known point to the last. */
export function growthOf(values: TrendValues, step: DurationMs): number | null {
  const [first, last] = [values.findIndex((value) => value !== null), values.findLastIndex((value) => value !== null)];
  if (last <= first || last < values.length - 2) return null;
  return (((values[last] ?? 0) - (values[first] ?? 0)) * 1000) / ((last - first) * step);
}

const recentOnly: readonly TrendRange[] = ['minutes'];
const coarsestFirst = trendRanges.toReversed();
