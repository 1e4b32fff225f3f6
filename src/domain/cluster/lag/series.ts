import { gap, lagSpans, downsample } from './downsample.ts';

/** A series' memory cost besides its points, measured in V8 (bytes). */
const overhead = 380;
const firstCapacity = 4;

/**
 * One replica's lag over time, in messages. Stores only changes: each value lasts until the next. Points older than an
 * hour are reduced to the highest and last of each minute; gaps are preserved.
 */
export class LagSeriesBuffer {
  /** Since when the replica has been continuously lagging or unknown; `null` while in sync. */
  since: number | null = null;
  /** The highest value and its time. */
  peak = { value: 0, at: 0 };
  /** The current upper bound for an unresponsive replica. Not part of the history. */
  bound = 0;
  /** Incremented on every change. */
  version = 0;
  /** Interleaved times and values: one array costs half as much as two. */
  #points = new Float64Array(2 * firstCapacity);
  #length = 0;
  #compactedAt = Number.NEGATIVE_INFINITY;

  get bytes(): number {
    return overhead + 8 * this.#points.length;
  }

  get length(): number {
    return this.#length;
  }

  /** Ranks series for eviction; the worst replicas score highest. */
  get score(): number {
    return Math.max(this.peak.value, this.bound);
  }

  /** The latest value; `null` before the first. */
  get last(): number | null {
    return this.#points[2 * this.#length - 1] ?? null;
  }

  get lastAt(): number {
    return this.#points[2 * this.#length - 2] ?? Number.NEGATIVE_INFINITY;
  }

  times(): Float64Array {
    return Float64Array.from({ length: this.#length }, (_, index) => this.#points[2 * index] ?? 0);
  }

  values(): Float64Array {
    return Float64Array.from({ length: this.#length }, (_, index) => this.#points[2 * index + 1] ?? gap);
  }

  /**
   * Appends a value that applies from `at` on, unless it is unchanged. A report from before a gap does not end the gap.
   * Other out-of-order times are clamped to the latest, where the later report wins.
   */
  append(at: number, value: number): void {
    if (this.last === value || (this.last === gap && at < this.lastAt)) return;
    // Never overwrite a known value with a gap: start it just after.
    const time = Math.max(at, this.lastAt + (value === gap ? 1 : 0));
    this.version += 1;
    if (value !== gap) this.bound = 0;
    if (time === this.lastAt) {
      this.#replace(value);
      return;
    }
    if (2 * this.#length === this.#points.length) this.#makeRoom(time);
    this.#points.set([time, value], 2 * this.#length);
    this.#length += 1;
    if (value > this.peak.value) this.peak = { value, at: time };
    if (value === 0) this.since = null;
    else this.since ??= time;
  }

  /** Calls {@link compact} if worthwhile, at most every ten minutes. */
  tidy(now: number): void {
    const oldest = this.#length === 0 ? now : (this.#points[0] ?? now);
    if (now - this.#compactedAt >= 10 * lagSpans.reduced && oldest < now - lagSpans.full) this.compact(now);
  }

  /** Downsamples points older than an hour and drops those older than a day. */
  compact(now: number): void {
    this.#compactedAt = now;
    const { times, values } = downsample(this.times(), this.values(), now);
    if (times.length === this.#length) return;
    this.#points = new Float64Array(2 * Math.max(firstCapacity, capacityFor(times.length)));
    for (const [index, time] of times.entries()) this.#points.set([time, values[index] ?? gap], 2 * index);
    this.#length = times.length;
    this.peak = highest(times, values);
    this.version += 1;
  }

  /** Replaces the value of the latest point. */
  #replace(value: number): void {
    this.#points[2 * this.#length - 1] = value;
    if (this.#points[2 * this.#length - 3] === value) this.#length -= 1;
    this.peak = highest(this.times(), this.values());
    this.since = value === 0 ? null : (this.since ?? this.#unevenSince());
  }

  #unevenSince(): number {
    let index = this.#length - 1;
    while (index > 0 && this.#points[2 * index - 1] !== 0) index -= 1;
    return this.#points[2 * index] ?? 0;
  }

  #makeRoom(now: number): void {
    this.compact(now);
    if (2 * this.#length <= 0.75 * this.#points.length) return;
    const points = new Float64Array(2 * this.#points.length);
    points.set(this.#points);
    this.#points = points;
  }
}

function capacityFor(points: number): number {
  return 2 ** Math.ceil(Math.log2(Math.max(points, 1)));
}

function highest(times: ArrayLike<number>, values: ArrayLike<number>): LagSeriesBuffer['peak'] {
  let peak = { value: 0, at: 0 };
  for (let index = 0; index < values.length; index += 1) {
    const value = values[index] ?? gap;
    if (value > peak.value) peak = { value, at: times[index] ?? 0 };
  }
  return peak;
}
