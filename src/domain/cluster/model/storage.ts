import { approximate, type Count, type Limit } from '../../base/count';

/** A server takes no more writes somewhat below its limit: each message brings its own overhead. */
const fullThreshold = 0.95;

/** Is there hardly any room left? */
export function isNearlyFull(used: Count, limit: Limit): boolean {
  return limit !== 'unlimited' && approximate(limit) > 0 && approximate(used) >= fullThreshold * approximate(limit);
}
