import { expect, it } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import { isIdleLongEnough, orphanIdleTime } from './orphaned-chunks.ts';

it('chunks are settled once neither an upload nor a restore can still add to them', () => {
  const now = serverMs(Date.parse('2026-12-20T12:00:00Z'));
  const before = (ms: number) => serverMs(now - ms);
  const [long, short] = [before(30 * orphanIdleTime), before(orphanIdleTime - 1)];
  expect(isIdleLongEnough(before(orphanIdleTime), long, now, orphanIdleTime)).toBe(true);
  expect(isIdleLongEnough(short, long, now, orphanIdleTime)).toBe(false);
  // Stored long ago, in a store that was just created.
  expect(isIdleLongEnough(long, short, now, orphanIdleTime)).toBe(false);
});
