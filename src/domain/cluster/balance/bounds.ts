import { approximate, subtract, type Count } from '#domain/base/count.ts';

/** A number of messages that the servers' figures only narrow down. */
export interface Bounds {
  readonly least: number;
  readonly most: number;
}

export const none: Bounds = { least: 0, most: 0 };

/** Figures that were read a moment apart may cross. What is proven wins. */
export function between(from: number, to: number): Bounds {
  return from <= 0 && to <= 0 ? none : { least: Math.max(0, from), most: Math.max(from, to) };
}

export function exactly(count: number): Bounds {
  return between(count, count);
}

export function plus(a: Bounds, b: Bounds): Bounds {
  return b.most === 0 ? a : { least: a.least + b.least, most: a.most + b.most };
}

export function less(a: Bounds, b: Bounds): Bounds {
  return between(a.least - b.most, a.most - b.least);
}

/** By how much `a` is above `b`, if at all. Exact also for sequences beyond 2^53. */
export function excess(a: Count, b: Count): number {
  return a > b ? approximate(subtract(a, b)) : 0;
}
