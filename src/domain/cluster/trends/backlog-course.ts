import type { DurationMs } from '#domain/base/time.ts';
import { growthOf } from './points.ts';
import type { Trend, TrendValues } from './trend.ts';

/** How a consumer's backlog has been rising or falling. Rates are messages per second. */
export interface BacklogCourse {
  /** For how long it has gone this way, as far back as the history shows. */
  readonly lasted: DurationMs;
  /** Includes redeliveries. */
  readonly delivered: number;
  /** Of the unprocessed messages. Negative while they fall. */
  readonly growth: number;
}

/** A backlog may stand still or turn back for this long without ending its course. */
const maxPause: DurationMs = 60_000;

/** The rates are means over at most this long. */
const rateSpan: DurationMs = 120_000;

/** `null`: the consumer's history does not show its backlog going that way. */
export function backlogCourse(
  { lines, step }: Pick<Trend, 'lines' | 'step'>,
  way: 'rising' | 'falling',
): BacklogCourse | null {
  const backlog = lines.unprocessed?.values ?? [];
  const sign = way === 'rising' ? 1 : -1;
  const start = startOfRise(
    backlog.map((value) => value && sign * value),
    Math.ceil(maxPause / step),
  );
  const from = Math.max(start, backlog.length - 1 - Math.ceil(rateSpan / step));
  const growth = growthOf(backlog.slice(from), step);
  // The rate at a point is that of the time before it.
  const rates = (lines.rate?.values ?? []).slice(from + 1).filter((rate) => rate !== null);
  if (growth === null || sign * growth <= 0 || rates.length === 0) return null;
  const delivered = rates.reduce((sum, rate) => sum + rate, 0) / rates.length;
  return { lasted: (backlog.length - 1 - start) * step, delivered, growth };
}

/** Walks back from the last point for as long as there is a lower one within `reach` points. */
function startOfRise(values: TrendValues, reach: number): number {
  let start = values.findLastIndex((value) => value !== null);
  for (let at = start - 1; at >= Math.max(0, start - reach); at -= 1)
    if ((values[at] ?? Infinity) < (values[start] ?? Infinity)) start = at;
  return start;
}
