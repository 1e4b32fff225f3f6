import { expect, it } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import { hasStartedAgain } from './started-again.ts';

const seen = (firstSeq: number, lastSeq: number, firstTime: number, storage = 'memory') => ({
  settings: { storage },
  messages: lastSeq + 1 - firstSeq,
  firstSeq,
  lastSeq,
  firstTime: serverMs(firstTime),
});
const mirror = seen(5, 30, 5000);

it.each([
  ['has fewer sequences than its mirror', seen(1, 2, 90_000), true],
  ['has caught up with its mirror’s sequences since', seen(1, 30, 90_000), true],
  ['is the same as its mirror', seen(5, 30, 5000), false],
  ['keeps more old messages', seen(1, 30, 1000), false],
  ['keeps fewer', seen(20, 30, 20_000), false],
  ['has restarted, and taken no message', seen(1, 0, 0), false],
  ['is on disk, where the clocks of its leaders may differ', seen(4, 30, 5001, 'file'), false],
])('an origin that %s (%#)', (_, origin, expected) => {
  expect(hasStartedAgain(origin, mirror)).toBe(expected);
});

it('an origin is not held against a mirror without messages', () => {
  expect(hasStartedAgain(seen(1, 30, 1000), seen(31, 30, 0))).toBe(false);
});
