import type { DurationMs } from '../domain/base/time';

/** Beats to compare. One a second arrives, so a clock that was corrected is followed within this many seconds. */
const maxSamples = 10;
/** Smaller differences are within the delay of a message (ms). */
const tolerance: DurationMs = 1000;

/** Estimates how far the engine's clock is ahead of this browser's. The service may be on another machine. */
export class ClockOffset {
  #samples: readonly DurationMs[] = [];
  #estimate: DurationMs = 0;

  /** Returns the estimate, which changes only in steps beyond the tolerance. */
  note(engineTime: number, browserTime: number): DurationMs {
    this.#samples = [...this.#samples, engineTime - browserTime].slice(-maxSamples);
    // A delay only ever makes the engine's clock seem behind, so the largest sample is the best.
    const best = Math.max(...this.#samples);
    if (Math.abs(best) < tolerance) this.#estimate = 0;
    else if (Math.abs(best - this.#estimate) >= tolerance) this.#estimate = best;
    return this.#estimate;
  }
}
