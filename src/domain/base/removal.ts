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
  /** If the number depends on the messages' sizes: how many it is at their average size. */
  readonly likely?: Count;
  /** The other streams that the messages are in, because the changed stream starts to mirror or source them. */
  readonly upstreams?: readonly StreamName[];
  /** The person has seen the count rise, and confirms whatever it has come to when the change is made. */
  readonly isRising?: true;
}

/** Whether a count is above what was confirmed. `null`: it cannot be told. */
export function exceedsRemoval(count: Count | null, confirmed: Omit<Removal, 'atLeast'> | undefined): boolean {
  if (confirmed === undefined) return count !== 0;
  return !confirmed.isRising && confirmed.atMost !== null && (count === null || count > confirmed.atMost);
}

/** Of two counts that a person sees in turn. On a live stream, each would be outdated before it is confirmed. */
export function withRise<Counted extends Omit<Removal, 'atLeast'>>(
  earlier: Counted | undefined,
  later: Counted,
): Counted {
  const isRising = earlier?.isRising ?? (later.atMost !== null && exceedsRemoval(later.atMost, earlier));
  return isRising ? { ...later, isRising } : later;
}
