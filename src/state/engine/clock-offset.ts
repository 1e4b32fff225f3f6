import type { DurationMs } from '#domain/base/time.ts';

/** Beats to compare. One a second arrives, so a clock that was corrected is followed within this many seconds. */
const maxSamples = 10;
/** Smaller differences are within the delay of a message (ms). */
const tolerance: DurationMs = 1000;
/** Beats that arrive closer together were held up (ms). */
const burstInterval: DurationMs = 500;

/** Estimates how far the engine's clock is ahead of this browser's. The service may be on another machine. */
export class ClockOffset {
  #samples: readonly DurationMs[] = [];
  #lastAt: number | null = null;
  #estimate: DurationMs = 0;

  /** Returns the estimate, which changes only in steps beyond the tolerance. */
  note(engineTime: number, browserTime: number): DurationMs {
    const sample = engineTime - browserTime;
    // A page that was frozen gets its beats all at once. As many samples, they would push out those that were on time.
    const isBurst = this.#lastAt !== null && Math.abs(browserTime - this.#lastAt) < burstInterval;
    if (!isBurst) this.#lastAt = browserTime;
    this.#samples = [...(isBurst ? this.#samples.slice(0, -1) : this.#samples), sample].slice(-maxSamples);
    // A delay only ever makes the engine's clock seem behind, so the largest sample is the best.
    const best = Math.max(...this.#samples);
    if (Math.abs(best - this.#estimate) >= tolerance) this.#estimate = Math.abs(best) < tolerance ? 0 : best;
    return this.#estimate;
  }
}
