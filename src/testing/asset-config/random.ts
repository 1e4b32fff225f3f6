const letters = 'abcdefghijklmnopqrstuvwxyz0123456789';

/** A seeded, reproducible random number generator (mulberry32). */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** A number in [0, 1). */
  next(): number {
    this.#state = (this.#state + 0x6d2b79f5) >>> 0;
    let mixed = this.#state;
    mixed = Math.imul(mixed ^ (mixed >>> 15), mixed | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  /** An integer from `min` to `max`, inclusive. */
  integer(min: number, max: number): number {
    return min + Math.floor(this.next() * (max - min + 1));
  }

  pick<T>(from: readonly T[]): T {
    return from[this.integer(0, from.length - 1)]!;
  }

  /** True with the given probability, from 0 to 1. */
  chance(odds: number): boolean {
    return this.next() < odds;
  }

  /** A name of letters and digits. */
  word(length = 6): string {
    return Array.from({ length }, () => letters.charAt(this.integer(0, letters.length - 1))).join('');
  }
}
