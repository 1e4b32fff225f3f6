import { expect, it } from 'vitest';
import { restAfter, type Probe } from './read-pace.ts';

const quiet = { writesPerSecond: 0, delayMs: 0, queueMs: 0, networkMs: 0.2, clockJumpMs: 0, holdUpMs: 0 };

/** The rest after a step of 400 ms, with a leader whose clock is an hour ahead. */
function rest(changes: Partial<typeof quiet>): number {
  const { writesPerSecond, delayMs, queueMs, networkMs, clockJumpMs, holdUpMs } = { ...quiet, ...changes };
  const probe = (sentAt: number, busy: 0 | 1): Probe => ({
    sentAt,
    handledAt: 3_600_000 + sentAt + networkMs + busy * (delayMs + clockJumpMs),
    answeredAt: sentAt + 2 * networkMs + busy * (delayMs + queueMs),
    lastSeq: Math.floor((sentAt * writesPerSecond) / 1000),
  });
  const probes = [100, 200, 400].map((sentAt) => probe(sentAt, 1));
  return restAfter(probe(0, 0), probes, 400, holdUpMs);
}

it.each([
  ['a quiet stream', { delayMs: 5 }],
  ['a few writes', { writesPerSecond: 20, delayMs: 5 }],
  ['many writes that it does not delay', { writesPerSecond: 1000, delayMs: 0.3 }],
  ['responses that queue behind its own messages', { writesPerSecond: 1000, queueMs: 300 }],
  ['the jitter of a distant server', { writesPerSecond: 1000, networkMs: 40, delayMs: 10 }],
  ['the clock of a new leader', { clockJumpMs: 60_000 }],
])('does not rest for %s', (_, changes) => expect(rest(changes)).toBe(0));

it('rests the longer the more publishers it holds up, but at most 5 s', () => {
  const rests = [50, 60, 1000].map((writesPerSecond) => rest({ writesPerSecond, delayMs: 4.5 }));
  expect(rests).toEqual([expect.closeTo(600, -2), expect.closeTo(3900, -2), 5000]);
});

it('rests for publishers that a direct get blocks, which no response shows', () => {
  expect(rest({ writesPerSecond: 1000, holdUpMs: 5 })).toBe(5000);
});

it('reads half of the time from a server that it slows down for everyone', () => {
  expect(rest({ delayMs: 30 })).toBe(400);
});
