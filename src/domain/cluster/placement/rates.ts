import { approximate, compare, subtract, type Count } from '../../base/count';
import type { StreamKey } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import type { StreamModel } from '../model/cluster-model';

interface RateSample {
  readonly lastSeq: Count;
  readonly at: LocalMs;
  /** Messages a second up to `at`, and over how long; `null`: one reading is no rate. */
  readonly rate: { readonly perSecond: number; readonly span: DurationMs } | null;
}

/** What was seen of each stream that was written to, or may be. */
export type RateSamples = ReadonlyMap<StreamKey, RateSample>;

/** By two positions that were received so close together (ms) nothing can be told. */
const minSampleSpan: DurationMs = 500;

/** Takes in the latest rows. Rows that are not reported now keep no rate: nobody knows what is written. */
export function readRates(before: RateSamples, streams: readonly StreamModel[]): RateSamples {
  const readings = new Map<StreamKey, RateSample>();
  for (const { key, state, asOf, source, health } of streams) {
    if (state === null || asOf === null || source !== 'reported' || health === 'unknown') continue;
    const known = before.get(key);
    if (known !== undefined && (asOf - known.at < minSampleSpan || asOf === known.at)) readings.set(key, known);
    else readings.set(key, next(known, state.lastSeq, asOf));
  }
  return readings;
}

function next(known: RateSample | undefined, lastSeq: Count, at: LocalMs): RateSample {
  if (known === undefined || compare(lastSeq, known.lastSeq) < 0) return { lastSeq, at, rate: null };
  const span = at - known.at;
  const perSecond = (approximate(subtract(lastSeq, known.lastSeq)) * 1000) / span;
  return { lastSeq, at, rate: { perSecond, span } };
}

/**
 * Messages written a second. A row that stays as it was is confirmed by each poll without becoming newer (up to a
 * minute), so that a rate older than two of its own spans is over: nothing was written since.
 */
export function rateAt(readings: RateSamples, stream: StreamKey, now: LocalMs): number | null {
  const reading = readings.get(stream);
  if (reading === undefined) return null;
  if (reading.rate === null) return null;
  return now - reading.at > 2 * reading.rate.span ? 0 : reading.rate.perSecond;
}
