import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { leadershipOf, strongestClaim, type LeaderClaim, type LeadershipInput } from './leadership.ts';
import { quorumOf } from './quorum.ts';

const claim = (server: string, since: number | null, ms: number): LeaderClaim => ({
  server: serverName(server),
  since: since === null ? null : serverMs(since),
  at: at(ms),
});

describe('competing leadership claims', () => {
  it('are resolved by the later leader_since, whichever response came last', () => {
    expect(strongestClaim([claim('old', 100, 9), claim('new', 200, 1)])?.server).toBe('new');
  });

  it('are resolved by the later record on versions without leader_since', () => {
    expect(strongestClaim([claim('old', null, 1), claim('new', null, 9)])?.server).toBe('new');
    expect(strongestClaim([claim('old', 100, 1), claim('new', null, 9)])?.server).toBe('new');
  });

  test.prop([fc.shuffledSubarray([claim('a', 100, 5), claim('b', null, 3), claim('c', 200, 1)], { minLength: 3 })])(
    'from mixed versions give the same leader in any order',
    (claims) => {
      expect(strongestClaim(claims)?.server).toBe('a');
    },
  );

  test.prop([fc.shuffledSubarray([1, 2, 3, 4], { minLength: 4 })])('give the same leader in any order', (order) => {
    const claims = order.map((n) => claim(`n${n}`, null, n > 2 ? 5 : 1));
    expect(strongestClaim(claims)?.server).toBe('n3');
  });
});

describe('leadership', () => {
  const input: LeadershipInput = {
    claim: claim('n1', 5, 0),
    known: true,
    quorum: { have: 3, need: 2, of: 3 },
    reportedLeader: null,
    lostAt: () => at(7),
    previous: undefined,
  };

  it('requires a claim backed by a quorum', () => {
    expect(leadershipOf(input)).toEqual({ kind: 'led', by: 'n1', since: 5 });
    const alone = leadershipOf({ ...input, quorum: { have: 1, need: 2, of: 3 } });
    expect(alone).toEqual({ kind: 'noQuorum', last: 'n1', since: at(7) });
  });

  it('is electing when enough peers respond and none claims it', () => {
    const electing = leadershipOf({ ...input, claim: null, reportedLeader: serverName('n9') });
    expect(electing).toEqual({ kind: 'electing', last: 'n9', since: at(7) });
  });

  it('keeps the time it was lost while it stays lost', () => {
    const previous = leadershipOf({ ...input, claim: null, reportedLeader: serverName('n9') });
    expect(leadershipOf({ ...input, claim: null, lostAt: () => at(99), previous })).toEqual(previous);
  });

  it('remembers the last observed leader, whichever server is reported as the former leader', () => {
    const old = { ...input, reportedLeader: serverName('old') };
    const lostAt = (last: string | null) => at(last === 'old' ? 1 : 9);
    const lost = leadershipOf({ ...old, claim: null, lostAt, previous: leadershipOf(input) });
    expect(lost).toEqual({ kind: 'electing', last: 'n1', since: at(9) });
    const unseen = leadershipOf({ ...old, claim: null, known: false, previous: lost });
    expect(leadershipOf({ ...old, claim: null, lostAt, previous: unseen })).toEqual(lost);
  });

  it('is unknown when no responding server knows, and keeps the last leader', () => {
    const previous = leadershipOf(input);
    expect(leadershipOf({ ...input, claim: null, known: false, previous })).toEqual({ kind: 'unknown', last: 'n1' });
    const unasked = leadershipOf({ ...input, claim: null, quorum: { have: null, need: 2, of: 3 } });
    expect(unasked).toEqual({ kind: 'unknown', last: null });
  });
});

describe('the quorum', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [6, 4],
  ])('of %d peers is %d', (peers, need) => {
    expect(quorumOf(peers)).toBe(need);
  });

  test.prop([fc.integer({ min: 1, max: 99 })])('does not allow two majorities at once', (peers) => {
    expect(2 * quorumOf(peers)).toBeGreaterThan(peers);
  });
});
