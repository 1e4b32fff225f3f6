import type { Count } from './count';

/**
 * How many of the messages that are stored now a change removes. Equal bounds are a count. A change that removes none
 * has no `Removal`, so `atMost` is never 0.
 */
export interface Removal {
  readonly atLeast: Count;
  /** `null`: no upper bound is known. */
  readonly atMost: Count | null;
}
