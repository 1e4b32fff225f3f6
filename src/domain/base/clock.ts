import type { DurationMs, LocalMs } from './time.ts';

/** Time and randomness, injected so that tests control both. */
export interface Clock {
  now(): LocalMs;
  /** Calls `run` once after `delay` milliseconds. Returns a function that cancels it. */
  after(delay: DurationMs, run: () => void): Cancel;
  /** Uniform in [0, 1). */
  random(): number;
  /** How much the program has used so far. Browsers do not tell. */
  processorTime?(): DurationMs;
}

export type Cancel = () => void;
