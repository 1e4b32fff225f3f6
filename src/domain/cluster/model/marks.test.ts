import { describe, expect, it } from 'vitest';
import { at, peerRow } from '#testing/builders.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import { contactStatus } from '#domain/cluster/raft/replica-status.ts';
import type { HealthMark, Presence } from './cluster-model.ts';
import { contactOf, followerMark, logFollowerMark, worstMark } from './marks.ts';

const responding: Presence = { kind: 'answering' };
const unresponsive: Presence = { kind: 'silent', since: at(1_000), announced: null };
const others: readonly Presence[] = [unresponsive, { kind: 'neverHeard' }, { kind: 'unknown' }];

describe('the mark of a follower', () => {
  const mark = (change: Partial<PeerFacts>, presence: Presence = responding) => {
    const row = peerRow('n2', change);
    return followerMark(presence, contactStatus(row), row);
  };

  it.each<[Partial<PeerFacts>, HealthMark]>([
    [{}, 'ok'],
    [{ lag: 5, current: true }, 'ok'],
    [{ lag: 0, current: false }, 'ok'],
    [{ lag: 5, current: false }, 'ok'],
    [{ active: 5_000 }, 'busy'],
    [{ pending: true }, 'busy'],
    [{ active: 10_000 }, 'warn'],
    [{ active: 10_000, lag: 5, pending: true }, 'warn'],
    [{ active: null }, 'unknown'],
    [{ active: null, lag: 5, current: false }, 'unknown'],
  ])('whose row has %j is %s', (change, expected) => {
    expect(mark(change)).toBe(expected);
  });

  it('is busy once the Raft log, if it is the only evidence, lags in two consecutive polls', () => {
    const row = peerRow('n2', { lag: 5, current: false });
    const mark = (lasting: boolean) =>
      logFollowerMark(responding, contactStatus(row), { kind: 'behind', entries: 5, lasting }, row);
    expect([mark(false), mark(true)]).toEqual(['ok', 'busy']);
  });

  it('is unknown while its server is not responding, whatever its row says', () => {
    for (const presence of others)
      for (const change of [{}, { active: 5_000 }, { active: 20_000 }]) expect(mark(change, presence)).toBe('unknown');
  });
});

describe('the contact of a follower', () => {
  const row = peerRow('n2', { active: 300 });

  it('is what the leader reports while its server responds', () => {
    expect(contactOf(responding, row, at(0))).toEqual({ kind: 'fresh', age: 300 });
  });

  it('ignores leader reports from before the server stopped responding', () => {
    expect(contactOf(unresponsive, row, at(500))).toEqual({ kind: 'unknown' });
    expect(contactOf(unresponsive, row, at(1_000))).toEqual({ kind: 'unknown' });
    expect(contactOf(unresponsive, row, null)).toEqual({ kind: 'unknown' });
  });

  it('uses later leader reports, since the leader may reach a server that we cannot', () => {
    expect(contactOf(unresponsive, row, at(1_001))).toEqual({ kind: 'fresh', age: 300 });
  });

  it('is unknown while our own connection provides no data', () => {
    expect(contactOf({ kind: 'unknown' }, row, at(9_000))).toEqual({ kind: 'unknown' });
  });
});

describe('the worst mark', () => {
  it.each<[readonly HealthMark[], HealthMark]>([
    [['ok'], 'ok'],
    [['ok', 'busy'], 'busy'],
    [['busy', 'unknown', 'ok'], 'unknown'],
    [['unknown', 'warn'], 'warn'],
    [['warn', 'crit', 'unknown'], 'crit'],
  ])('of %j is %s', (marks, worst) => {
    expect(worstMark(marks, 'ok')).toBe(worst);
    expect(worstMark([...marks].reverse(), 'ok')).toBe(worst);
  });

  it("of an empty list is the caller's default", () => {
    expect(worstMark([], 'unknown')).toBe('unknown');
    expect(worstMark([], 'ok')).toBe('ok');
  });
});
