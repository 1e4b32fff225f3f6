import { expect, it } from 'vitest';
import { serverMs } from '../../base/time';
import { hasRested, restsFor } from './pieces';

it('pieces have rested when neither an upload nor a restore can still add to them', () => {
  const now = serverMs(Date.parse('2026-12-20T12:00:00Z'));
  const before = (ms: number) => serverMs(now - ms);
  const [long, short] = [before(30 * restsFor), before(restsFor - 1)];
  expect(hasRested(before(restsFor), long, now, restsFor)).toBe(true);
  expect(hasRested(short, long, now, restsFor)).toBe(false);
  // Stored long ago, in a store that was made just now.
  expect(hasRested(long, short, now, restsFor)).toBe(false);
});
