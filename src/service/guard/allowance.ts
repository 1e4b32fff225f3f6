import type { Rate } from '#contract/limits.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { LocalMs } from '#domain/base/time.ts';

/** A token bucket. */
export class Allowance {
  #left: number;
  #at: LocalMs;

  constructor(
    private readonly rate: Rate,
    private readonly clock: Pick<Clock, 'now'>,
  ) {
    this.#left = rate.burst;
    this.#at = clock.now();
  }

  /** Returns whether one more is allowed now. */
  take(): boolean {
    const now = this.clock.now();
    const earned = (Math.max(0, now - this.#at) / 1000) * this.rate.perSecond;
    this.#left = Math.min(this.rate.burst, this.#left + earned);
    this.#at = now;
    if (this.#left < 1) return false;
    this.#left -= 1;
    return true;
  }
}
