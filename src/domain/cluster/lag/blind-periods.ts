import { gap, lagSpans } from './downsample.ts';

/** A period without any data from the cluster (Unix time in ms); `to` is `null` while it lasts. */
export interface BlindPeriod {
  readonly from: number;
  readonly to: number | null;
}

/** Bounds memory use on an unstable connection. Beyond this the oldest two are merged, so no gap is ever lost. */
export const maxBlindPeriods = 500;

/** Periods in which Conclave had no data: its connection was down, or it was not running. */
export class BlindPeriods {
  #times: readonly BlindPeriod[] = [];
  version = 0;

  get times(): readonly BlindPeriod[] {
    return this.#times;
  }

  begin(at: number): void {
    if (this.#times.at(-1)?.to === null) return;
    this.#set([...this.#times, { from: at, to: null }]);
  }

  end(at: number): void {
    const last = this.#times.at(-1);
    if (last?.to !== null) return;
    this.#set([...this.#times.slice(0, -1), { from: last.from, to: Math.max(at, last.from) }]);
  }

  /** Adds the periods of an earlier run. */
  prepend(earlier: readonly BlindPeriod[]): void {
    this.#set([...earlier, ...this.#times]);
  }

  forget(now: number): void {
    const kept = this.#times.filter(({ to }) => to === null || to > now - lagSpans.kept);
    if (kept.length !== this.#times.length) this.#set(kept);
  }

  #set(times: readonly BlindPeriod[]): void {
    const [first, second, ...rest] = times;
    const tooMany = times.length > maxBlindPeriods && first && second;
    this.#times = tooMany ? [{ from: first.from, to: second.to }, ...rest] : times;
    this.version += 1;
  }
}

/** Inserts a gap into a series for each blind period. The previous value resumes after it. */
export function withBlindPeriods(
  times: ArrayLike<number>,
  values: ArrayLike<number>,
  blind: readonly BlindPeriod[],
): { readonly times: Float64Array; readonly values: Float64Array } {
  const outTimes: number[] = [];
  const outValues: number[] = [];
  const push = (time: number, value: number) => {
    if (outValues.at(-1) === value) return;
    outTimes.push(time);
    outValues.push(value);
  };
  let next = 0;
  /** The value in effect at a time; `null` before the first point. */
  const advance = (until: number, seen: boolean): number | null => {
    while (next < times.length && (times[next] ?? 0) <= until) {
      if (seen) push(times[next] ?? 0, values[next] ?? gap);
      next += 1;
    }
    return next === 0 ? null : (values[next - 1] ?? gap);
  };
  for (const { from, to } of blind) {
    if (advance(from, true) !== null) push(from, gap);
    const held = advance(to ?? Number.POSITIVE_INFINITY, false);
    if (to === null) break;
    if (held !== null) push(to, held);
  }
  advance(Number.POSITIVE_INFINITY, true);
  return { times: Float64Array.from(outTimes), values: Float64Array.from(outValues) };
}
