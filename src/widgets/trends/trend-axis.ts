import { trendSpans, type TimeRange } from '#domain/cluster/trends/trend.ts';
import type { Period } from '#lib/period.ts';
import { useNow } from '#ui/use-now.ts';

/** Without a sample for this long, the axis moves on by itself and leaves a gap (ms). */
const overdue = 3 * trendSpans.minutes.step;

/** The axis starts with the first sample, but is never shorter than this (ms). */
const minLength = 60_000;

/** Where an axis ends whose latest sample was taken at `asOf`. */
export function useAxisEnd(asOf: number): number {
  const now = useNow();
  const { step } = trendSpans.minutes;
  return Math.floor((now - asOf > overdue ? now : asOf) / step + 1) * step;
}

/** The part of a range that a chart shows of what was recorded. */
export function shownPeriod(range: TimeRange, { from, to }: Period): Period {
  if (typeof range !== 'string') return { from: range.from, to: to > range.from ? Math.min(range.to, to) : range.to };
  return { from: Math.min(Math.max(from, to - trendSpans[range].length), to - minLength), to };
}
