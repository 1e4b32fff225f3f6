import { expect, it } from 'vitest';
import { firstPace, paceAfter } from './read-pace.ts';

const healthy = { messagesPerMs: 200, networkMs: 1, busyMs: 0, isWritten: false };

/** The messages a second that the pace settles at. The server is healthy in the first step. */
function settled(changes: Partial<typeof healthy>): number {
  const { messagesPerMs, networkMs, busyMs, isWritten } = { ...healthy, ...changes };
  let pace = firstPace;
  for (let step = 0; step < 10; step += 1) {
    const messages = pace.maxMessages;
    const responseMs = networkMs + (step === 0 ? 0 : busyMs);
    const readingMs = networkMs + messages / messagesPerMs;
    pace = paceAfter(pace, { messages, load: { responseMs, readingMs, roundTrips: 1, lastSeq: isWritten ? step : 1 } });
  }
  return Math.round((pace.maxMessages * 1000) / pace.intervalMs);
}

it('is as fast as the server', () => {
  expect([settled({}), settled({ messagesPerMs: 20 })]).toEqual([100_000, 10_000]);
});

it('does not take a distant server for a busy one', () => {
  expect(settled({ networkMs: 80 })).toBe(settled({}));
});

it('yields to publishers, and to other work of the server', () => {
  expect(settled({ isWritten: true })).toBeLessThan(settled({}) / 10);
  expect(settled({ busyMs: 20 })).toBe(settled({}) / 4);
});

it('rests longer once a step cannot be smaller', () => {
  expect(settled({ messagesPerMs: 0.1 })).toBe(50);
});
