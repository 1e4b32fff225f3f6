import type { Count } from './count.ts';
import type { StreamName } from './ids.ts';

/**
 * How many of the messages that are stored now a change removes. Equal bounds are a count. A change that removes none
 * has no `Removal`, so `atMost` is never 0.
 */
export interface Removal {
  readonly atLeast: Count;
  /** `null`: no upper bound is known. */
  readonly atMost: Count | null;
  /** The other streams that the messages are in, because the changed stream starts to mirror or source them. */
  readonly upstreams?: readonly StreamName[];
}

interface Removing {
  readonly removes?: Removal;
}

/** Whether a fresh plan removes messages although the confirmed one did not. */
export function removesUnconfirmed(confirmed: Removing, fresh: Removing): boolean {
  return fresh.removes !== undefined && confirmed.removes === undefined;
}
