import type { Period } from '#lib/period.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { TrendMetric } from './trend.ts';

/** The values of all of a table's subjects for one step of time: each subject's metrics side by side. NaN: unknown. */
export interface Frame {
  readonly at: number;
  readonly step: DurationMs;
  /** When its first sample was taken. */
  readonly sampledAt: number;
  /** How many samples it is the mean of. */
  samples: number;
  values: Float32Array;
}

/** A table as plain data. `ids` has the order of the values in a frame; `null` is an unused place. */
export interface SavedTable {
  readonly ids: readonly (string | null)[];
  readonly frames: readonly Frame[];
}

/** A short outage must not vanish in the mean of a long step, so these keep their worst value. */
const worst: Readonly<Partial<Record<TrendMetric, Worse>>> = {
  unavailable: Math.max,
  underReplicated: Math.max,
  available: Math.min,
  responding: Math.min,
};
type Worse = (a: number, b: number) => number;

/**
 * The history of many subjects over one length of time. It takes four bytes per value, and no object per subject: a
 * cluster has tens of thousands of them.
 */
export class TrendTable {
  readonly #metrics: readonly TrendMetric[];
  readonly #worse: readonly (Worse | undefined)[];
  readonly #length: DurationMs;
  readonly #places = new Map<string, number>();
  readonly #ids: (string | null)[] = [];
  /** By place, in whole seconds: when the subject was last sampled. */
  readonly #seen: number[] = [];
  /** Highest first. */
  #unused: number[] = [];
  #frames: Frame[] = [];
  /** The last sample, exact, where the frames have means. */
  #latest = new Float64Array();
  #beforeLatest = new Float64Array();
  /** For each value of the last frame, how many of its samples were known. */
  #counts = new Uint16Array();
  #now = 0;

  constructor(metrics: readonly TrendMetric[], length: DurationMs) {
    this.#metrics = metrics;
    this.#worse = metrics.map((metric) => worst[metric]);
    this.#length = length;
  }

  get ids(): Iterable<string> {
    return this.#places.keys();
  }

  get size(): number {
    return this.#places.size;
  }

  /** When the oldest sample was taken, or `null` if there is none. */
  get since(): number | null {
    return this.#frames[0]?.sampledAt ?? null;
  }

  get saved(): SavedTable {
    return { ids: this.#ids, frames: this.#frames };
  }

  has(id: string): boolean {
    return this.#places.has(id);
  }

  /** Starts a sample, which `put` then fills. A new frame gets room for `subjects` at least. */
  begin(now: number, step: DurationMs, subjects = 0): void {
    this.#now = now;
    this.skip();
    const last = this.#frames.at(-1);
    if (last !== undefined && last.at <= now && now < last.at + last.step) {
      last.samples += 1;
      return;
    }
    // If the clock went back, what seems to lie in the future is dropped.
    this.#frames = this.#frames.filter(
      (frame) => frame.at + frame.step <= now && frame.at >= now - this.#length - step,
    );
    this.#forgetUnseen();
    const start = Math.floor(now / step) * step;
    const before = this.#frames.at(-1);
    const at = before === undefined ? start : Math.max(start, before.at + before.step);
    const values = this.#unknowns(Math.max(subjects, this.#ids.length));
    this.#frames.push({ at, step: start + step - at, sampledAt: now, samples: 1, values });
  }

  /** Notes that a sample could not be taken. */
  skip(): void {
    const spare = this.#beforeLatest;
    this.#beforeLatest = this.#latest;
    this.#latest = (spare.length === this.#latest.length ? spare : new Float64Array(this.#latest.length)).fill(NaN);
  }

  /** `values` has the order of the metrics. Returns the subject's place. */
  put(id: string, values: readonly number[]): number {
    const place = this.#placeOf(id);
    this.#fill(place, values, 0);
    return place;
  }

  /** Gives the subjects in these places the values that they had in the sample before. */
  repeat(places: readonly number[]): void {
    for (const place of places) {
      this.#seen[place] = Math.floor(this.#now / 1000);
      this.#fill(place, this.#beforeLatest, place * this.#metrics.length);
    }
  }

  /** `null`: the subject is not part of this sample. */
  sampleOf(id: string): readonly number[] | null {
    const place = this.#places.get(id);
    if (place === undefined || this.#seen[place] !== Math.floor(this.#now / 1000)) return null;
    return this.#metrics.map((_, index) => this.#latest[place * this.#metrics.length + index] ?? NaN);
  }

  #fill(place: number, values: ArrayLike<number>, from: number): void {
    const frame = this.#frames.at(-1);
    if (frame === undefined) return;
    const first = place * this.#metrics.length;
    if (first >= frame.values.length) frame.values = this.#grown(frame.values);
    if (first >= this.#latest.length) {
      const known = this.#latest;
      this.#latest = new Float64Array(frame.values.length).fill(NaN);
      this.#latest.set(known);
    }
    if (first >= this.#counts.length) {
      const counts = this.#counts;
      this.#counts = new Uint16Array(frame.values.length);
      this.#counts.set(counts);
    }
    for (let index = 0; index < this.#metrics.length; index += 1) {
      const known = frame.values[first + index] ?? NaN;
      const value = values[from + index] ?? NaN;
      if (Number.isNaN(value)) continue;
      this.#latest[first + index] = value;
      const count = Number.isNaN(known) ? 1 : (this.#counts[first + index] ?? 0) + 1;
      this.#counts[first + index] = count;
      frame.values[first + index] = count === 1 ? value : merge(known, value, count, this.#worse[index]);
    }
  }

  /** `null`: the subject was not part of the last sample. */
  latest(id: string, metric: TrendMetric): number | null {
    const [place, offset] = [this.#places.get(id), this.#metrics.indexOf(metric)];
    const value =
      place === undefined || offset < 0 ? NaN : (this.#latest[place * this.#metrics.length + offset] ?? NaN);
    return Number.isNaN(value) ? null : value;
  }

  drop(id: string): void {
    const place = this.#places.get(id);
    if (place === undefined) return;
    const width = this.#metrics.length;
    for (const { values } of this.#frames) values.fill(NaN, place * width, (place + 1) * width);
    this.#places.delete(id);
    this.#ids[place] = null;
    this.#unused.push(place);
  }

  /** Fills the points that are still `null`; the first is at `from`. Frames within one point are merged. */
  read(id: string, metric: TrendMetric, from: number, step: DurationMs, points: (number | null)[]): void {
    const [place, offset] = [this.#places.get(id), this.#metrics.indexOf(metric)];
    if (place === undefined || offset < 0) return;
    let [filling, merged] = [-1, 0];
    for (const frame of this.#frames) {
      const value = frame.values[place * this.#metrics.length + offset] ?? NaN;
      if (Number.isNaN(value)) continue;
      const end = Math.min(points.length, Math.ceil((frame.at + frame.step - from) / step));
      for (let index = Math.max(0, Math.floor((frame.at - from) / step)); index < end; index += 1) {
        const known = points[index] ?? null;
        if (known === null) {
          filling = index;
          merged = 1;
          points[index] = value;
        } else if (index === filling) {
          merged += 1;
          points[index] = merge(known, value, merged, this.#worse[offset]);
        }
      }
    }
  }

  /** The longest step at which anything is known of a subject in a period; `null` if nothing is. */
  stepIn(id: string, period: Period): DurationMs | null {
    const [place, width] = [this.#places.get(id), this.#metrics.length];
    if (place === undefined) return null;
    const isKnown = ({ values }: Frame) => !values.subarray(place * width, (place + 1) * width).every(Number.isNaN);
    const steps = this.#framesIn(period)
      .filter(isKnown)
      .map(({ step }) => step);
    return steps.length === 0 ? null : Math.max(...steps);
  }

  /** Each subject's values over a period, merged into one. */
  *meansIn(ids: Iterable<string>, period: Period): Generator<readonly [string, readonly number[]]> {
    const frames = this.#framesIn(period);
    for (const id of ids) {
      const place = this.#places.get(id);
      if (place === undefined) continue;
      yield [id, this.#worse.map((worse, offset) => mergedAt(frames, place * this.#metrics.length + offset, worse))];
    }
  }

  #framesIn({ from, to }: Period): readonly Frame[] {
    return this.#frames.filter(({ at, step }) => at < to && at + step > from);
  }

  /** Puts the frames of an earlier run before this run's. Where both have the same time, the earlier run's stays. */
  restore({ ids, frames }: SavedTable, now: number): void {
    this.#now = now;
    const width = this.#metrics.length;
    const kept = frames.filter(({ at, step }) => at <= now && at + step > now - this.#length);
    const last = kept.at(-1);
    if (last === undefined) return;
    const places = ids.map((id) => (id === null ? null : this.#placeOf(id)));
    const earlier = kept.map((frame) => {
      // A frame from when there were few subjects stays small.
      const used = places.slice(0, frame.values.length / width);
      const values = this.#unknowns(used.reduce<number>((size, place) => Math.max(size, (place ?? 0) + 1), 0));
      for (const [index, value] of frame.values.entries()) {
        const place = places[Math.floor(index / width)] ?? null;
        if (place !== null) values[place * width + (index % width)] = value;
      }
      return { ...frame, values };
    });
    this.#frames = [...earlier, ...this.#frames.filter(({ at }) => at >= last.at + last.step)];
    if (this.#frames.length === earlier.length)
      this.#counts = new Uint16Array(this.#ids.length * width).fill(last.samples);
  }

  #placeOf(id: string): number {
    let place = this.#places.get(id);
    if (place === undefined) {
      place = this.#unused.pop() ?? this.#ids.length;
      this.#places.set(id, place);
      this.#ids[place] = id;
    }
    this.#seen[place] = Math.floor(this.#now / 1000);
    return place;
  }

  /** Also gives back the room of the last places, so that frames shrink again after many subjects have gone. */
  #forgetUnseen(): void {
    const oldest = (this.#now - this.#length) / 1000;
    for (const [id, place] of this.#places) if ((this.#seen[place] ?? 0) < oldest) this.drop(id);
    while (this.#ids.at(-1) === null) this.#ids.pop();
    this.#seen.length = this.#ids.length;
    this.#unused = this.#unused.filter((place) => place < this.#ids.length).sort((a, b) => b - a);
  }

  #unknowns(subjects: number): Float32Array {
    return new Float32Array(subjects * this.#metrics.length).fill(NaN);
  }

  #grown(values: Float32Array): Float32Array {
    const grown = this.#unknowns(Math.ceil(this.#ids.length * 1.1));
    grown.set(values);
    return grown;
  }
}

/** `count` includes the new value. */
function merge(known: number, value: number, count: number, worse: Worse | undefined): number {
  return worse ? worse(known, value) : known + (value - known) / count;
}

function mergedAt(frames: readonly Frame[], index: number, worse: Worse | undefined): number {
  let [merged, count] = [0, 0];
  for (const { values } of frames) {
    const value = values[index] ?? NaN;
    if (Number.isNaN(value)) continue;
    count += 1;
    merged = count === 1 ? value : merge(merged, value, count, worse);
  }
  return count === 0 ? NaN : merged;
}
