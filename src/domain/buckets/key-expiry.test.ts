import { expect, it } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import type { KeyRow } from './buckets.ts';
import { lifetimeOf, stillHeld } from './key-expiry.ts';

const limits = { maxAge: 60_000, hasKeyTtls: true, firstSeq: 2 };

it.each([
  [undefined, 60_000],
  ['40s', 40_000],
  ['40', 40_000],
  ['1.9s', 1000],
  ['1h30m', 60_000],
  ['0', 60_000],
  ['Never', null],
])('gives the TTL %s a lifetime of %s ms in a bucket that keeps a minute', (ttl, lifetime) => {
  expect(lifetimeOf(ttl, limits)).toBe(lifetime);
});

it('ignores a TTL that the bucket does not allow', () => {
  expect(lifetimeOf('40s', { ...limits, maxAge: null, hasKeyTtls: false })).toBeNull();
});

it('drops the keys that have expired or were purged with the stream', () => {
  const row = (key: string, revision: number, at: number, ttl?: string): KeyRow => ({
    ...{ key, revision, operation: 'put', at: serverMs(at), size: 1 },
    ...(ttl !== undefined && { ttl }),
  });
  const rows = [row('purged', 1, 0, 'never'), row('old', 2, 0), row('lease', 3, 50_000, '5s'), row('young', 4, 50_000)];
  expect(stillHeld(rows, limits, 60_000)).toEqual({ held: [rows[3]], nextExpiry: 110_000 });
});
