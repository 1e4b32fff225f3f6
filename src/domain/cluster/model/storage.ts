import { approximate, type Count, type Limit } from '#domain/base/count.ts';

/** A server stops accepting writes slightly below its limit, because each message has overhead. */
const fullThreshold = 0.95;

export function isNearlyFull(used: Count, limit: Limit): boolean {
  return limit !== 'unlimited' && approximate(limit) > 0 && approximate(used) >= fullThreshold * approximate(limit);
}
