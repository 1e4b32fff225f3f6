import { approximate, compare, type Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { parseDuration } from '#domain/config/form/units.ts';
import type { KeyRow } from './buckets.ts';

/** What ends the revisions of a bucket. */
export interface KeyLimits {
  /** `null`: unlimited. */
  readonly maxAge: DurationMs | null;
  /** A mirror that does not allow them stores the TTLs of its origin, but ignores them. */
  readonly hasKeyTtls: boolean;
  /** All revisions before it have been removed. */
  readonly firstSeq: Count;
}

/**
 * How long a revision lasts. `null`: until it is replaced. Its own TTL is a duration, whole seconds or `never`, which
 * also lifts the bucket's limit.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/stream.go#5858
 */
export function lifetimeOf(ttl: string | undefined, { maxAge, hasKeyTtls }: KeyLimits): DurationMs | null {
  if (ttl === undefined) return maxAge;
  if (ttl.toLowerCase() === 'never') return null;
  const parsed = parseDuration(/^\d+$/.test(ttl) ? `${ttl}s` : ttl);
  const own = hasKeyTtls && parsed.ok ? Math.floor(approximate(parsed.value) / 1e9) * 1000 : 0;
  return own > 0 ? Math.min(own, maxAge ?? own) : maxAge;
}

/** By the server's clock. */
export function expiryOf({ at, ttl }: KeyRow, limits: KeyLimits): number | null {
  const lifetime = lifetimeOf(ttl, limits);
  return lifetime === null ? null : at + lifetime;
}

/**
 * The revisions that the bucket still holds at `now`, and when the next of them expires. A watch is not told of those
 * that expire or that a purge of the stream removes. If all are held, the list keeps its identity.
 */
export function stillHeld<Row extends KeyRow>(rows: readonly Row[], limits: KeyLimits, now: number) {
  let nextExpiry = Infinity;
  const held = rows.filter((row) => {
    const expiry = expiryOf(row, limits) ?? Infinity;
    if (expiry <= now || compare(row.revision, limits.firstSeq) < 0) return false;
    nextExpiry = Math.min(nextExpiry, expiry);
    return true;
  });
  return { held: held.length === rows.length ? rows : held, nextExpiry };
}
