import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import type { Severity } from './finding.ts';
import { bad, everyPoll, slowly, type FindingRule } from './finding-rule.ts';

const three = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('ORDERS', ['n1', 'n2', 'n3'])
  .withStream('L1', ['n3'])
  .withStream('L2', ['n3']);

/** Polls every 2 s and returns the finding ids. */
function polls(replay: Replay, cluster: TestCluster, from: number, count: number): readonly string[] {
  for (let index = 0; index < count; index += 1) {
    const ms = from + index * 2_000;
    replay.then(ms + 100, cluster.nextPoll(ms));
  }
  return replay.findings.map(({ id }) => id);
}

describe('a healthy cluster', () => {
  it('has no findings, however long it is watched', () => {
    expect(polls(new Replay(), three, 0, 5)).toEqual([]);
  });
});

describe('a server that dies', () => {
  const dead = three.kill('n3');

  it('raises findings for itself and its impact after the second missed poll', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    expect(polls(replay, dead, 2_000, 1)).toEqual([]);
    expect([...polls(replay, dead, 4_000, 1)].sort()).toEqual([
      'metaOneShort:',
      'serverDown:n3',
      'streamReduced::n3',
      'streamUnreachable::n3',
    ]);
  });

  it('raises one finding for all its streams', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    polls(replay, dead, 2_000, 2);
    const unreachable = replay.findings.find(({ code }) => code === 'streamUnreachable');
    expect(unreachable).toMatchObject({
      severity: 'P1',
      subjects: [{ name: 'APP / L1' }, { name: 'APP / L2' }],
      causedBy: ['serverDown:n3'],
    });
  });

  it('is dated from when it was last seen, with P1 findings first', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    polls(replay, dead, 2_000, 3);
    const severities = replay.findings.map(({ severity }) => severity);
    expect(severities).toEqual([...severities].sort());
    expect(replay.findings.find(({ code }) => code === 'serverSilent')).toMatchObject({
      firstSeen: at(20),
      lastSeen: at(6_100),
    });
  });

  it('counts each poll once, however often the model is built', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    polls(replay, dead, 2_000, 1);
    for (let ms = 2_200; ms < 3_000; ms += 100) replay.then(ms);
    expect(replay.findings).toEqual([]);
  });

  it('has its findings go quiet for two good polls and then close', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    polls(replay, dead, 2_000, 2);
    polls(replay, three, 6_000, 2);
    expect(replay.findings.map(({ phase }) => phase)).toEqual(['quiet', 'quiet', 'quiet', 'quiet']);
    expect(polls(replay, three, 10_000, 1)).toEqual([]);
  });

  it('keeps its findings while our own connection is down, since recovery cannot be observed', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    const before = polls(replay, dead, 2_000, 2);
    replay.then(5_000, [{ kind: 'link', at: at(4_500), link: 'reconnecting' }]);
    const off = three.liveness(6_000, { answered: [], interrupted: true });
    replay.then(6_100, off);
    replay.then(8_100, three.liveness(8_000, { answered: [], interrupted: true }));
    replay.then(10_100, three.liveness(10_000, { answered: [], interrupted: true }));
    expect(replay.findings.map(({ id }) => id)).toEqual(before);
  });

  it('raises a finding on the first poll if it announced its shutdown', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    replay.then(1_600, [three.departureOf('n3', 1_500)]);
    polls(replay, dead, 2_000, 1);
    expect(replay.findings).toMatchObject([{ code: 'serverStopped' }]);
  });
});

describe('a meta group', () => {
  it('without a leader raises a finding after 5 s, and a P1 after 15 s', () => {
    const leaderless = three.withMetaLeader(null);
    const replay = new Replay();
    polls(replay, three, 0, 1);
    expect(polls(replay, leaderless, 2_000, 3)).toEqual([]);
    expect(polls(replay, leaderless, 8_000, 1)).toEqual(['metaLeaderless:']);
    expect(replay.findings).toMatchObject([{ severity: 'P2', values: { last: 'n1', have: 3, need: 2, of: 3 } }]);
    polls(replay, leaderless, 10_000, 5);
    expect(replay.findings).toMatchObject([{ severity: 'P1' }]);
  });

  it('without a quorum reports how many servers must return, and which', () => {
    const replay = new Replay();
    polls(replay, three, 0, 1);
    polls(replay, three.kill('n2', 'n3'), 2_000, 2);
    expect(replay.findings.find(({ code }) => code === 'metaNoQuorum')).toMatchObject({
      severity: 'P1',
      values: { have: 1, need: 2, of: 3, short: 1, servers: ['n2', 'n3'] },
    });
    expect(replay.findings.find(({ code }) => code === 'streamNoQuorum')).toMatchObject({
      subjects: [{ name: 'APP / ORDERS' }],
      values: { have: 1, need: 2, of: 3 },
    });
  });

  it('of two servers is not one short while both respond', () => {
    const two = aCluster().withServers('a', 'b');
    expect(polls(new Replay(), two, 0, 4)).toEqual([]);
  });
});

describe('a rule with many findings', () => {
  function listed(...steps: readonly (readonly [severity: Severity, count: number])[][]) {
    let step: (typeof steps)[number] = [];
    const rule: FindingRule = () =>
      step.flatMap(([severity, count]) =>
        Array.from({ length: count }, (_, index) => `${severity}-${index}`).flatMap((id) =>
          bad({
            id,
            code: 'streamFull',
            severity,
            subjects: [{ kind: 'cluster', name: id }],
            values: {},
            raiseAfter: 1,
          }),
        ),
      );
    const replay = new Replay(undefined, [everyPoll(rule)]);
    return steps.map((next, index) => {
      step = next;
      return polls(replay, three, index * 2000, 1).length;
    });
  }

  it('lists 50, or 500 critical ones', () => {
    expect([listed([['P2', 60]]), listed([['P1', 600]])]).toEqual([[50], [500]]);
  });

  it('drops none that it has listed, which would look like its end', () => {
    expect(
      listed(
        [['P3', 50]],
        [
          ['P3', 50],
          ['P2', 10],
        ],
      ),
    ).toEqual([50, 60]);
  });
});

it.each([
  [1, [500, 0, 0, 0, 0, 500]],
  [1000, [100, 100, 100, 100, 100, 100]],
])('with %i streams, the slow rules that run after each poll number %j', (streams, expected) => {
  let cluster = aCluster().withServers('n1');
  for (let index = 0; index < streams; index += 1) cluster = cluster.withStream(`S${index}`, ['n1']);
  let ran: number[] = [];
  const rules = Array.from({ length: 500 }, (_, index) => slowly(() => (ran.push(index), [])));
  const replay = new Replay(undefined, rules);
  const runs = expected.map((_, poll) => {
    ran = [];
    polls(replay, cluster, poll * 2000, 1);
    return ran;
  });
  expect(runs.map(({ length }) => length)).toEqual(expected);
  expect(new Set(runs.slice(0, 5).flat()).size).toBe(500);
});
