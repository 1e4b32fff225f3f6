import type { DurationMs, LocalMs } from './time';

/** Time and chance, as everything below takes them: so that tests hold both. */
export interface Clock {
  now(): LocalMs;
  /** Calls back once, after that many milliseconds. Returns the way to prevent it. */
  after(delay: DurationMs, run: () => void): Cancel;
  /** Uniform in [0, 1). */
  random(): number;
}

export type Cancel = () => void;
