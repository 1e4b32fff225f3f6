import type { SampleWindow } from '#domain/cluster/lag/sample.ts';
import { trendSpans, type TimeRange } from '#domain/cluster/trends/trend.ts';

/** The number of a chart's steps and of a table's rows. */
const counts = {
  minutes: { drawn: 120, listed: 10 },
  hour: { drawn: 240, listed: 12 },
  day: { drawn: 240, listed: 24 },
} as const;

/**
 * The part of a range for which lag is kept, which is the last day and may be empty. Step boundaries stay fixed as
 * time passes, so only the last step changes.
 */
export function windowOf(range: TimeRange, now: number, use: 'drawn' | 'listed'): SampleWindow {
  if (typeof range !== 'string') {
    const from = Math.max(range.from, now - trendSpans.day.length);
    return { from, to: range.to, steps: counts.hour[use] };
  }
  const kept = range === 'weeks' ? 'day' : range;
  const [{ length }, steps] = [trendSpans[kept], counts[kept][use]];
  const to = Math.ceil(now / (length / steps)) * (length / steps);
  return { from: to - length, to, steps };
}
