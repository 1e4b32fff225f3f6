import type { DurationMs } from '#domain/base/time.ts';
import type { TrendHistory } from './history.ts';
import {
  periodOfRange,
  sampledRanges,
  trendRanges,
  trendSpans,
  type TrendKind,
  type TrendMetric,
  type TrendQuery,
  type TrendRange,
  type TrendValues,
} from './trend.ts';

/** Points at equal distances. */
export interface TrendWindow {
  readonly from: number;
  readonly step: DurationMs;
  readonly count: number;
  /** The tables that are read, coarsest first. */
  readonly sources: readonly TrendRange[];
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
  const count = last - first + 1;
  const isRecent = count * step <= trendSpans.minutes.length + step;
  const sources = sampledRanges.filter((one) => one === 'minutes' || (!isRecent && trendSpans[one].step <= step));
  return { from: first * step, step, count, sources: sources.toReversed() };
}

/** More points than this are merged. */
const maxPoints = 400;

/** For any range. Beyond the last hour, the step depends on what is kept of this subject. */
export function windowFor(history: TrendHistory, { kind, id, range }: TrendQuery): TrendWindow {
  const tables = history.tables[kind];
  const isSampled =
    range === 'minutes' || range === 'hour' || (range === 'day' && (tables.day.has(id) || !tables.weeks.has(id)));
  if (isSampled) return windowOf(history, kind, range);

  const { asOf } = history;
  const wanted = periodOfRange(range, asOf + 1);
  const period = { from: Math.max(wanted.from, history.since ?? asOf), to: Math.min(wanted.to, asOf + 1) };
  const known = trendRanges.filter((one) => tables[one].stepIn(id, period) !== null);
  const source = known.find((one) => period.from >= asOf - trendSpans[one].length) ?? known.at(-1) ?? 'minutes';
  const finest = tables[source].stepIn(id, period) ?? trendSpans[source].step;
  const step = finest * Math.max(1, Math.ceil((period.to - period.from) / finest / maxPoints));
  const first = Math.floor(period.from / step);
  const count = period.to > period.from ? Math.ceil(period.to / step) - first : 0;
  return { from: first * step, step, count, sources: trendRanges.slice(0, trendRanges.indexOf(source) + 1).reverse() };
}

/** Takes each point from the coarsest table that is fine enough and has it, and else from a finer one. */
export function pointsOf(
  history: TrendHistory,
  kind: TrendKind,
  id: string,
  metric: TrendMetric,
  { from, step, count, sources }: TrendWindow,
): TrendValues {
  const points = new Array<number | null>(count).fill(null);
  for (const range of sources) history.tables[kind][range].read(id, metric, from, step, points);
  return points;
}

/** Per second, from the first known point to the last. */
export function growthOf(values: TrendValues, step: DurationMs): number | null {
  const [first, last] = [values.findIndex((value) => value !== null), values.findLastIndex((value) => value !== null)];
  if (last <= first || last < values.length - 2) return null;
  return (((values[last] ?? 0) - (values[first] ?? 0)) * 1000) / ((last - first) * step);
}
