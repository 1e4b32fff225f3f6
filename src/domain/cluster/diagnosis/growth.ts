import type { DurationMs, LocalMs } from '#domain/base/time.ts';

/** A value, looked at every half window for as long as it rises. */
export interface Growth {
  /** When the rise began, and the value then. */
  readonly since: LocalMs;
  readonly from: number;
  readonly at: LocalMs;
  readonly value: number;
  /** Per ms, in the last half window. */
  readonly lastRate: number;
  /** The slower of the last two half windows, so that one jump is no trend. 0: it has not risen in both. */
  readonly rate: number;
}

export function advanceGrowth(known: Growth | undefined, at: LocalMs, value: number, window: DurationMs): Growth {
  const isDue = known !== undefined && at - known.at >= window / 2;
  // Having lost half a window's gain, it need not wait for the end of this one.
  if (known === undefined || value <= (isDue ? known.value : known.value - Math.max(1, (known.lastRate * window) / 2)))
    return { since: at, from: value, at, value, lastRate: 0, rate: 0 };
  if (!isDue) return known;
  const lastRate = (value - known.value) / (at - known.at);
  return { ...known, at, value, lastRate, rate: Math.min(lastRate, known.lastRate) };
}
