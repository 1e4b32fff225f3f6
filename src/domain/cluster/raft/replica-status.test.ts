import { describe, expect, it } from 'vitest';
import { at, peerRow } from '#testing/builders.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import { contactStatus, lastingLogStatus, logStatus, type LogStatus } from './replica-status.ts';

describe('the contact indicator', () => {
  it.each([
    [0, 'fresh'],
    [2_499, 'fresh'],
    [2_500, 'late'],
    [9_999, 'late'],
    [10_000, 'lost'],
    [165_000, 'lost'],
  ])('for %d ms since contact is %s', (active, kind) => {
    expect(contactStatus(peerRow('n2', { active }))).toEqual({ kind, age: active });
  });

  it('is unknown when the server reports no contact time or there is no row', () => {
    expect(contactStatus(peerRow('n2', { active: null }))).toEqual({ kind: 'unknown' });
    expect(contactStatus(null)).toEqual({ kind: 'unknown' });
  });

  it('ignores the flags', () => {
    expect(contactStatus(peerRow('n2', { active: 60_000, current: true, offline: false })).kind).toBe('lost');
    expect(contactStatus(peerRow('n2', { active: 100, current: false, offline: true })).kind).toBe('fresh');
  });
});

describe('the Raft log indicator', () => {
  const status = (change: Partial<PeerFacts>, responding = true) => logStatus(peerRow('n2', change), responding, true);

  it("counts entries from the leader's row", () => {
    expect(status({ lag: 43 })).toMatchObject({ kind: 'behind', entries: 43 });
    expect(status({})).toEqual({ kind: 'even' });
  });

  it('marks a follower as lagging only after two consecutive polls, since entries may be in flight', () => {
    const say = (ms: number, lag: number, before?: { log: LogStatus; asOf: LocalMs }) =>
      ({ log: lastingLogStatus({ log: status({ lag }), asOf: at(ms) }, before), asOf: at(ms) }) as const;
    const first = say(0, 3);
    expect(first.log).toMatchObject({ entries: 3, lasting: false });
    expect(say(0, 3, first)).toEqual(first);
    const second = say(5_000, 1, first);
    expect(second.log).toMatchObject({ entries: 1, lasting: true });
    expect(say(5_000, 1, second)).toEqual(second);
    expect(say(10_000, 2, say(5_000, 0, first)).log).toMatchObject({ lasting: false });
  });

  it('is never in sync for a replica that is not responding or has no contact with the leader', () => {
    expect(status({}, false)).toEqual({ kind: 'unknown', lastEntries: null });
    expect(status({ active: 20_000 })).toEqual({ kind: 'unknown', lastEntries: null });
    expect(status({ active: null })).toEqual({ kind: 'unknown', lastEntries: null });
    expect(status({ lag: 7 }, false)).toEqual({ kind: 'unknown', lastEntries: 7 });
  });

  it('is unknown without a row', () => {
    expect(logStatus(null, true, true)).toEqual({ kind: 'unknown', lastEntries: null });
  });
});
