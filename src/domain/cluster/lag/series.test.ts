import { describe, expect, it } from 'vitest';
import { pairsOf, valueAt, type LagPoints } from '#testing/lag.ts';
import { fc, test } from '#testing/property.ts';
import { gap, lagSpans } from './downsample.ts';
import { LagSeriesBuffer } from './series.ts';

function seriesOf(...points: readonly (readonly [number, number])[]): LagSeriesBuffer {
  const series = new LagSeriesBuffer();
  for (const [at, value] of points) series.append(at, value);
  return series;
}

const pointsOf = (series: LagSeriesBuffer) => pairsOf({ times: series.times(), values: series.values() });

describe('the history of one replica', () => {
  it('keeps changes only', () => {
    expect(pointsOf(seriesOf([1, 0], [2, 0], [3, 7], [4, 7], [5, 0]))).toEqual([
      [1, 0],
      [3, 7],
      [5, 0],
    ]);
  });

  it('uses the later of two reports for the same moment', () => {
    expect(pointsOf(seriesOf([1, 0], [3, 7], [3, 8]))).toEqual([
      [1, 0],
      [3, 8],
    ]);
    expect(pointsOf(seriesOf([1, 0], [3, 7], [2, 8]))).toEqual([
      [1, 0],
      [3, 8],
    ]);
    // The correction cancels the change entirely.
    expect(pointsOf(seriesOf([1, 0], [3, 7], [3, 0]))).toEqual([[1, 0]]);
  });

  it('keeps its last value when a gap starts, even at the same moment', () => {
    expect(pointsOf(seriesOf([10, 7], [10, gap]))).toEqual([
      [10, 7],
      [11, gap],
    ]);
    expect(pointsOf(seriesOf([10, 7], [4, gap]))).toEqual([
      [10, 7],
      [11, gap],
    ]);
  });

  it('does not end a gap with a report from before it', () => {
    expect(pointsOf(seriesOf([10, 7], [20, gap], [15, 9]))).toEqual([
      [10, 7],
      [20, gap],
    ]);
    expect(pointsOf(seriesOf([10, 7], [20, gap], [25, 9]))).toHaveLength(3);
  });

  it('tracks since when it has been continuously lagging or unknown', () => {
    const series = seriesOf([1, 0], [3, 7]);
    expect(series.since).toBe(3);
    series.append(4, gap);
    series.append(5, 2);
    expect(series.since).toBe(3);
    series.append(6, 0);
    expect(series.since).toBeNull();
    series.append(7, gap);
    expect(series.since).toBe(7);
  });

  it('tracks this correctly when the latest point is corrected', () => {
    expect(seriesOf([1, 5], [2, 0], [2, 7]).since).toBe(1);
    expect(seriesOf([1, 0], [2, 7], [2, 0]).since).toBeNull();
    expect(seriesOf([1, 0], [2, 4], [3, 0], [3, 7]).since).toBe(2);
  });

  it('tracks its peak lag and when it occurred', () => {
    const series = seriesOf([1, 0], [3, 7], [4, 9], [5, 8]);
    expect(series.peak).toEqual({ value: 9, at: 4 });
    expect(seriesOf([1, 0], [3, 7], [3, 2]).peak).toEqual({ value: 2, at: 3 });
  });

  it('forgets a peak older than a day', () => {
    const series = seriesOf([0, 9], [10, 4], [20, 0]);
    series.compact(lagSpans.kept + 15);
    expect(series.peak).toEqual({ value: 4, at: 15 });
    expect(pointsOf(series)).toEqual([
      [15, 4],
      [20, 0],
    ]);
  });

  it('is scored by its peak lag, or by its upper bound while not responding', () => {
    const series = seriesOf([1, 0], [3, 7], [4, gap]);
    series.bound = 40;
    expect(series.score).toBe(40);
    series.append(9, 3);
    expect(series.score).toBe(7);
  });

  it('grows only when points are added, not on every observation', () => {
    const series = seriesOf([1, 0]);
    const small = series.bytes;
    for (let at = 2; at < 5; at += 1) series.append(at, at);
    expect(series.bytes).toBe(small);
    series.append(5, 1);
    expect(series.bytes).toBeGreaterThan(small);
    expect(series.times()).toHaveLength(5);
    const { version } = series;
    series.append(20, 1);
    expect(series.version).toBe(version);
  });
});

/** A replica that changes every 2 s for 26 hours. */
function busyDay(): { readonly series: LagSeriesBuffer; readonly end: number } {
  const series = new LagSeriesBuffer();
  const end = 26 * 3_600_000;
  for (let at = 0; at <= end; at += 2_000) {
    series.append(at, (at / 2_000) % 60);
    series.tidy(at);
  }
  return { series, end };
}

describe('a replica that changes with every poll', () => {
  const { series, end } = busyDay();

  it('keeps an hour at full resolution, a day at two points per minute, and nothing older', () => {
    expect(series.times()[0]).toBeGreaterThanOrEqual(end - lagSpans.kept - 2 * 600_000);
    const minutes = (lagSpans.kept - lagSpans.full) / lagSpans.reduced;
    const recent = (lagSpans.full + 600_000) / 2_000;
    expect(series.length).toBeLessThanOrEqual(recent + 2 * minutes + 2 * 10 + 1);
    expect(series.bytes).toBeLessThan(140_000);
  });

  it('shrinks to those point counts when compacted', () => {
    series.compact(end);
    const old = pointsOf(series).filter(([at]) => at < end - lagSpans.full);
    expect(old.length).toBeLessThanOrEqual(2 * ((lagSpans.kept - lagSpans.full) / lagSpans.reduced + 1));
    expect(pointsOf(series).filter(([at]) => at >= end - lagSpans.full)).toHaveLength(lagSpans.full / 2_000 + 1);
  });
});

/** A replica's steps: the time since the previous step (ms) and the value at that point. */
const steps = fc.array(
  fc.tuple(
    fc.oneof(fc.integer({ min: 2, max: 20_000 }), fc.integer({ min: 2, max: 600_000 })),
    fc.oneof(fc.constant(gap), fc.nat(6)),
  ),
  {
    minLength: 1,
    maxLength: 600,
  },
);

interface Kept {
  readonly oracle: LagPoints;
  readonly kept: LagPoints;
  readonly series: LagSeriesBuffer;
  readonly now: number;
}

/** The same steps twice: raw, and through a series that compacts as it goes. */
function walk(of: readonly (readonly [number, number])[]): Kept {
  const series = new LagSeriesBuffer();
  const times: number[] = [];
  const values: number[] = [];
  let now = 1_000_000;
  for (const [after, value] of of) {
    now += after;
    times.push(now);
    values.push(value);
    series.append(now, value);
    series.tidy(now);
  }
  series.compact(now);
  return { oracle: { times, values }, kept: { times: series.times(), values: series.values() }, series, now };
}

const probesOf = ({ oracle, now }: Kept) =>
  Array.from(oracle.times, (time) => [time - 1, time, time + 1, time + 59_000])
    .flat()
    .filter((at) => at <= now && at >= now - lagSpans.kept && at >= (oracle.times[0] ?? 0));

describe('a series with arbitrary replica changes', () => {
  test.prop([steps])('returns the recorded values for the last hour, to the millisecond', (of) => {
    const walked = walk(of);
    for (const at of probesOf(walked).filter((time) => time >= walked.now - lagSpans.full))
      expect(valueAt(walked.kept, at), String(at)).toBe(valueAt(walked.oracle, at));
  });

  test.prop([steps])('keeps every gap in place at every resolution', (of) => {
    const walked = walk(of);
    for (const at of probesOf(walked))
      expect(valueAt(walked.kept, at) === gap, String(at)).toBe(valueAt(walked.oracle, at) === gap);
  });

  test.prop([steps])("returns older values between the recorded value and that minute's maximum", (of) => {
    const walked = walk(of);
    const { oracle, kept } = walked;
    for (const at of probesOf(walked)) {
      const [reported, was] = [valueAt(kept, at) ?? gap, valueAt(oracle, at) ?? gap];
      const minute = Math.floor(at / lagSpans.reduced) * lagSpans.reduced;
      const seen = Array.from(oracle.times).flatMap((time, index) =>
        time >= minute && time < minute + lagSpans.reduced ? [oracle.values[index] ?? gap] : [],
      );
      expect(reported, String(at)).toBeGreaterThanOrEqual(was);
      expect(reported, String(at)).toBeLessThanOrEqual(Math.max(was, ...seen));
    }
  });

  test.prop([steps])('has strictly increasing times and no consecutive duplicate values', (of) => {
    const { times, values } = walk(of).kept;
    for (let index = 1; index < times.length; index += 1) {
      expect(times[index]).toBeGreaterThan(times[index - 1] ?? 0);
      expect(values[index]).not.toBe(values[index - 1]);
    }
  });

  test.prop([steps])('tracks its peak and since when it has been out of sync', (of) => {
    const { series, kept } = walk(of);
    expect(series.peak.value).toBe(Math.max(0, ...Array.from(kept.values)));
    if (series.peak.value > 0) expect(valueAt(kept, series.peak.at)).toBe(series.peak.value);
    expect(series.since === null).toBe(series.last === 0);
  });
});
