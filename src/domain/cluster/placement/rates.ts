import { approximate, compare, subtract, type Count } from '../../base/count';
import type { StreamKey } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import type { StreamModel } from '../model/cluster-model';

interface RateSample {
  readonly lastSeq: Count;
  readonly at: LocalMs;
  /** Messages per second up to `at`, and the span measured; `null` until there are two samples. */
  readonly rate: { readonly perSecond: number; readonly span: DurationMs } | null;
}

/** The latest sample of each stream that is or may be written to. */
export type RateSamples = ReadonlyMap<StreamKey, RateSample>;

/** Samples closer together than this (ms) give no usable rate. */
const minSampleSpan: DurationMs = 500;

/** Samples the latest rows. Streams that are not currently reported lose their rate, since their writes are unknown. */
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
 * Messages written per second. Polls confirm an unchanged row without updating its time (for up to a minute), so a rate
 * older than twice its span means that nothing was written since.
 */
export function rateAt(readings: RateSamples, stream: StreamKey, now: LocalMs): number | null {
  const reading = readings.get(stream);
  if (reading === undefined) return null;
  if (reading.rate === null) return null;
  return now - reading.at > 2 * reading.rate.span ? 0 : reading.rate.perSecond;
}
