import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '../../../../testing/builders';
import { modelOf, Replay } from '../../../../testing/replay';
import { accountId, serverId, serverName, streamName } from '../../../base/ids';
import type { JszTotals } from '../../../replies/jsz';
import type { Observation } from '../../../replies/observation';
import type { HealthError } from '../../../replies/servers';
import type { ClusterModel } from '../../model/cluster-model';
import type { FindingRule } from '../finding-rule';
import { apiLimitReached } from './api-limit';
import { metaLeaderless } from './meta-leaderless';
import { metaNoQuorum } from './meta-no-quorum';
import { metaOneShort } from './meta-one-short';
import { metaRescue } from './meta-rescue';
import { serverNotResponding } from './server-not-responding';
import { serverUnhealthy } from './server-unhealthy';
import { storageFull } from './storage-full';
import { maxFindingsPerRule } from './stream-groups';
import { streamDegraded, streamFull, streamLeaderless, streamNoQuorum, streamUnavailable } from './streams';

const three = aCluster().withServers('n1', 'n2', 'n3');
const five = three.withServers('n4', 'n5');
const off: Observation = { kind: 'link', at: at(50), link: 'stale' };

/** The model after polling each cluster in turn, 2 s apart. */
function after(...clusters: readonly TestCluster[]): ClusterModel {
  return modelOf(
    clusters.flatMap((cluster, index) => cluster.poll(index * 2_000)),
    (clusters.length - 1) * 2_000 + 100,
  );
}
const verdicts = (rule: FindingRule, model: ClusterModel) =>
  rule(model).map((verdict) => (verdict.kind === 'bad' ? verdict.candidate : { unknown: verdict.id }));

describe('a server that is not responding', () => {
  it('is bad after two missed polls and undecided after one', () => {
    const dead = three.kill('n3');
    expect(verdicts(serverNotResponding, after(three, dead))).toEqual([{ unknown: 'serverSilent:n3' }]);
    expect(verdicts(serverNotResponding, after(three, dead, dead))).toEqual([
      {
        id: 'serverSilent:n3',
        code: 'serverSilent',
        severity: 'P2',
        subject: { kind: 'server', server: 'n3' },
        values: { server: 'n3', announced: 'no', heardBy: '' },
        raiseAfter: 1,
        since: at(20),
      },
    ]);
  });

  it('is seen by the meta leader when only its path to us is broken', () => {
    const unseen = three.kill('n3').withMetaRow('n3', { active: 300, current: true });
    const seen = after(three, unseen, unseen, unseen, unseen);
    expect(verdicts(serverNotResponding, seen)).toMatchObject([{ values: { heardBy: 'n1' } }]);
    const dead = unseen.withMetaRow('n3', { active: 7_000, current: false });
    expect(verdicts(serverNotResponding, after(three, dead, dead, dead, dead))).toMatchObject([
      { values: { heardBy: '' } },
    ]);
  });

  it('is bad immediately when it announced its shutdown', () => {
    const stopped = modelOf([...three.poll(0), three.departureOf('n3', 500)], 600);
    expect(verdicts(serverNotResponding, stopped)).toMatchObject([
      { since: at(500), values: { announced: 'shutdown' } },
    ]);
  });

  it('is unknown while our connection is down, and has no verdict if never seen', () => {
    expect(verdicts(serverNotResponding, modelOf([...three.poll(0), off], 100))).toEqual([
      { unknown: 'serverSilent:n1' },
      { unknown: 'serverSilent:n2' },
      { unknown: 'serverSilent:n3' },
    ]);
    expect(verdicts(serverNotResponding, after(three.kill('n3')))).toEqual([]);
  });
});

describe('a server that reports itself unhealthy', () => {
  const place = { account: accountId('APP'), stream: streamName('BIG') };
  const written = three.withStream('BIG', ['n1', 'n2', 'n3']);
  const text = "JetStream stream 'APP > BIG' is not current: stream write error: no space left on device";

  /** Polls every 2 s, with a HEALTHZ response from `n3` every 10 s. */
  function reported(cluster: TestCluster, seconds: number, ...errors: readonly Partial<HealthError>[]) {
    const replay = new Replay();
    for (let ms = 0; ms <= seconds * 1_000; ms += 2_000) {
      const health = ms % 10_000 === 0 ? [cluster.healthOf('n3', ms + 30, ...errors)] : [];
      replay.then(ms + 100, cluster.poll(ms), health);
    }
    return replay.model;
  }

  it('is bad and not green after reporting so for 30 s while everything else looks healthy', () => {
    expect(verdicts(serverUnhealthy, reported(written, 20, { ...place, text }))).toEqual([
      { unknown: 'serverUnhealthy:n1' },
      { unknown: 'serverUnhealthy:n2' },
    ]);
    const model = reported(written, 30, { ...place, text }, { text: 'z' });
    expect(verdicts(serverUnhealthy, model)).toContainEqual({
      id: 'serverUnhealthy:n3',
      code: 'serverUnhealthy',
      severity: 'P2',
      subject: { kind: 'server', server: 'n3' },
      values: { server: 'n3', reason: 'z', others: 1 },
      raiseAfter: 2,
      since: at(30),
    });
    expect([...model.servers.values()].map(({ mark }) => mark)).toEqual(['ok', 'ok', 'warn']);
    expect(verdicts(serverUnhealthy, reported(written, 40))).not.toContainEqual(
      expect.objectContaining({ severity: 'P2' }),
    );
  });

  it('raises no extra finding when the model already shows the cause', () => {
    const removed = written.withMembers(['n1', 'n2']);
    const leaderless = written.withMetaLeader(null);
    for (const model of [
      reported(written.withStream('BIG', ['n1', 'n2', 'n3', 'n4']).withServer('n4', { up: false }), 30, {
        ...place,
        text,
      }),
      reported(removed, 30, { text: 'JetStream not enabled (10076)' }),
      reported(leaderless, 30, { text: 'JetStream has not established contact with a meta leader' }),
    ])
      expect(verdicts(serverUnhealthy, model)).toEqual([
        { unknown: 'serverUnhealthy:n1' },
        { unknown: 'serverUnhealthy:n2' },
      ]);
  });
});

describe('a meta group without a leader', () => {
  const leaderless = three.withMetaLeader(null);
  const gap = (seconds: number) => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    for (let ms = 2_000; ms <= seconds * 1_000; ms += 2_000) replay.then(ms + 100, leaderless.poll(ms));
    return verdicts(metaLeaderless, replay.model);
  };

  it('is bad only after 5 s, more severe after 15 s, and never good', () => {
    expect(gap(6)).toEqual([{ unknown: 'metaLeaderless:' }]);
    expect(gap(8)).toMatchObject([{ id: 'metaLeaderless:', severity: 'P2', since: at(2_020), raiseAfter: 1 }]);
    expect(gap(16)).toMatchObject([{ severity: 'P2' }]);
    expect(gap(18)).toMatchObject([{ severity: 'P1' }]);
  });

  it('names the last leader and the peer counts', () => {
    expect(gap(8)).toMatchObject([{ values: { last: 'n1', have: 3, need: 2, of: 3 } }]);
  });

  it('is a different finding when there is no quorum', () => {
    const dead = three.kill('n2', 'n3');
    expect(verdicts(metaLeaderless, after(three, dead, dead, dead, dead))).toEqual([]);
  });

  it('is unknown while there is no data', () => {
    expect(verdicts(metaLeaderless, modelOf([...three.poll(0), off], 100))).toEqual([{ unknown: 'metaLeaderless:' }]);
  });
});

describe('the peers of a meta group', () => {
  it.each<[string, readonly string[], readonly string[], readonly string[]]>([
    ['all of five', [], [], []],
    ['four of five', ['n5'], [], []],
    ['three of five', ['n4', 'n5'], [], ['metaOneShort:']],
    ['two of five', ['n3', 'n4', 'n5'], ['metaNoQuorum:'], []],
  ])('%s', (_, dead, noQuorum, oneShort) => {
    const model = after(five, five.kill(...dead));
    expect(metaNoQuorum(model).map((it) => (it.kind === 'bad' ? it.candidate.id : it.id))).toEqual(noQuorum);
    expect(metaOneShort(model).map((it) => (it.kind === 'bad' ? it.candidate.id : it.id))).toEqual(oneShort);
  });

  it('are named when missing, with how many must return', () => {
    const model = after(five, five.kill('n2', 'n3', 'n4'));
    expect(verdicts(metaNoQuorum, model)).toMatchObject([
      {
        severity: 'P1',
        subject: { kind: 'meta', domain: '' },
        values: { have: 2, need: 3, of: 5, short: 1, servers: ['n2', 'n3', 'n4'] },
        since: at(2_020),
      },
    ]);
    expect(verdicts(metaOneShort, after(five, five.kill('n2', 'n3')))).toMatchObject([
      { severity: 'P2', values: { have: 3, need: 3, of: 5, servers: ['n2', 'n3'] }, since: null },
    ]);
  });

  it('are not one short in a group of two when both respond', () => {
    expect(verdicts(metaOneShort, after(aCluster().withServers('a', 'b')))).toEqual([]);
    expect(verdicts(metaOneShort, after(aCluster().withServers('a')))).toEqual([]);
  });

  it('are unknown while our connection is down', () => {
    const model = modelOf([...five.poll(0), off], 100);
    expect(verdicts(metaNoQuorum, model)).toEqual([{ unknown: 'metaNoQuorum:' }]);
    expect(verdicts(metaOneShort, model)).toEqual([{ unknown: 'metaOneShort:' }]);
  });

  it('are judged separately for each domain', () => {
    const both = three.withServer('l1', { domain: 'EDGE' }).withServer('l2', { domain: 'EDGE' });
    const model = after(both, both.kill('l2'));
    expect(verdicts(metaNoQuorum, model)).toMatchObject([{ id: 'metaNoQuorum:EDGE', values: { servers: ['l2'] } }]);
    expect(verdicts(metaOneShort, model)).toEqual([]);
  });
});

describe('streams with missing servers', () => {
  const cluster = five
    .withStream('A', ['n1', 'n2', 'n3'])
    .withStream('B', ['n2', 'n1', 'n3'])
    .withStream('C', ['n3', 'n4', 'n5'])
    .withStream('L', ['n3'])
    .withStream('M', ['n3']);

  it('share one finding per set of missing servers', () => {
    const model = after(cluster, cluster.kill('n3'));
    expect(verdicts(streamDegraded, model)).toMatchObject([
      { id: 'streamReduced::n3', severity: 'P2', subject: { kind: 'server', server: 'n3' }, values: { streams: 2 } },
    ]);
    expect(verdicts(streamUnavailable, model)).toMatchObject([
      { id: 'streamUnreachable::n3', severity: 'P1', values: { streams: 2, servers: ['n3'], account: 'APP' } },
    ]);
    expect(verdicts(streamNoQuorum, model)).toEqual([]);
  });

  it('have separate findings when different servers are missing', () => {
    const model = after(cluster, cluster.kill('n3', 'n4'));
    expect(verdicts(streamDegraded, model)).toMatchObject([{ id: 'streamReduced::n3' }]);
    expect(verdicts(streamNoQuorum, model)).toMatchObject([
      {
        id: 'streamNoQuorum::n3,n4',
        subject: { kind: 'stream' },
        values: { streams: 1, stream: 'C', have: 1, need: 2 },
      },
    ]);
  });

  it('are attributed to the meta group when several servers are missing', () => {
    const model = after(cluster, cluster.kill('n1', 'n3'));
    expect(verdicts(streamNoQuorum, model)).toMatchObject([
      {
        id: 'streamNoQuorum::n1,n3',
        subject: { kind: 'meta', domain: '' },
        values: { streams: 2, servers: ['n1', 'n3'] },
      },
    ]);
  });

  it('are unknown rather than good while their state is unknown', () => {
    const model = modelOf([...cluster.poll(0), ...cluster.kill('n3').poll(2_000), { ...off, at: at(2_050) }], 2_100);
    expect(new Set(verdicts(streamDegraded, model).map((it) => 'unknown' in it))).toEqual(new Set([true]));
    expect(verdicts(streamDegraded, model)).toContainEqual({ unknown: 'streamReduced:\nAPP\nA' });
  });

  it('have two findings for the same cause in two domains', () => {
    const edge = three
      .withServer('l1', { domain: 'EDGE' })
      .withServer('l2', { domain: 'EDGE' })
      .withStream('A', ['n2'])
      .withStream('E', ['l2']);
    expect(verdicts(streamUnavailable, after(edge, edge.kill('n2', 'l2')))).toMatchObject([
      { id: 'streamUnreachable:EDGE:l2' },
      { id: 'streamUnreachable::n2' },
    ]);
  });
});

describe('degraded streams with no missing server', () => {
  it('each have their own finding, by stream key', () => {
    const cut = { rows: { n3: { active: 15_000 } } };
    const cluster = three.withStream('A', ['n1', 'n2', 'n3'], cut).withStream('B', ['n1', 'n2', 'n3'], cut);
    expect(verdicts(streamDegraded, after(cluster))).toMatchObject([
      { id: 'streamReduced:\nAPP\nA', subject: { kind: 'stream', stream: '\nAPP\nA' }, values: { stream: 'A' } },
      { id: 'streamReduced:\nAPP\nB', values: { stream: 'B', servers: [] } },
    ]);
  });

  it('are listed up to a limit, while the summary counts them all', () => {
    const cut = { rows: { n3: { active: 15_000 } } };
    const all = Array.from({ length: maxFindingsPerRule + 5 }, (_, index) => `S${index}`);
    const cluster = all.reduce((built, name) => built.withStream(name, ['n1', 'n2', 'n3'], cut), three);
    expect(verdicts(streamDegraded, after(cluster))).toHaveLength(maxFindingsPerRule);
  });
});

describe('a stream that rejects messages because of its limits', () => {
  const bounded = three.withStream('S', ['n1', 'n2', 'n3'], { config: true });
  const full = (observation: Observation): Observation => {
    if (observation.kind !== 'placement') return observation;
    const accounts = observation.reply.accounts.map((account) => ({
      ...account,
      streams: account.streams.map((stream) => ({
        ...stream,
        config: stream.config && { ...stream.config, discard: 'new' as const, maxMessages: 100 },
      })),
    }));
    return { ...observation, reply: { ...observation.reply, accounts } };
  };

  it('is bad and not green', () => {
    const model = modelOf(bounded.poll(0).map(full), 100);
    expect(verdicts(streamFull, model)).toMatchObject([
      { code: 'streamFull', severity: 'P2', values: { stream: 'S' } },
    ]);
    expect([...model.streams.values()]).toMatchObject([{ health: 'healthy', intake: 'full', mark: 'warn' }]);
    expect(verdicts(streamFull, modelOf(bounded.poll(0), 100))).toEqual([]);
  });
});

describe('a stream without a leader', () => {
  it('is bad after longer than any election takes', () => {
    const led = three.withStream('S', ['n1', 'n2', 'n3']);
    const replay = new Replay();
    replay.then(100, led.poll(0));
    const seen = [10_000, 26_000].map((ms) =>
      verdicts(streamLeaderless, replay.then(ms + 100, led.changeStream('S', { leader: null }).poll(ms))),
    );
    expect(seen).toMatchObject([[], [{ code: 'streamLeaderless', severity: 'P1' }]]);
  });
});

describe('server alarms', () => {
  const full = (ms: number, run = 1): Observation => {
    const advisory = { kind: 'outOfStorage', id: 'o', time: null, server: serverName('n3') } as const;
    return { kind: 'advisory', at: at(ms), advisory: { ...advisory, run: serverId(`n3-run${run}`) } };
  };
  /** Disables JetStream on `n3`. */
  const disabled = (observation: Observation): Observation =>
    observation.kind === 'placement' && observation.reply.server.name === 'n3'
      ? { ...observation, reply: { ...observation.reply, totals: { ...observation.reply.totals, disabled: true } } }
      : observation;
  const off = (ms: number) => three.poll(ms).map(disabled);
  const codes = (...observations: readonly (readonly Observation[])[]) =>
    verdicts(storageFull, modelOf(observations.flat(), 4_200)).map((one) => ('code' in one ? one.code : one));

  it('for a full disk last until JetStream is back on that server', () => {
    expect(verdicts(storageFull, modelOf([...three.poll(0), full(500)], 600))).toEqual([
      {
        id: 'storageFull:n3',
        code: 'outOfStorage',
        severity: 'P1',
        subject: { kind: 'server', server: 'n3' },
        values: { server: 'n3' },
        raiseAfter: 1,
        since: at(500),
      },
    ]);
    expect(codes(three.poll(0), [full(500)], off(2_000), off(4_000))).toEqual(['outOfStorage']);
    expect(codes(three.poll(0), [full(500)], off(2_000), three.poll(4_000))).toEqual([]);
    expect(codes(three.poll(0), [full(500)], off(2_000), three.restart('n3', 3_000).poll(4_000))).toEqual([]);
  });

  it('for dropped requests last five minutes', () => {
    const advisory = { kind: 'apiLimitReached', time: null, server: serverName('n3') } as const;
    const limit = (ms: number, dropped: number): Observation => ({
      kind: 'advisory',
      at: at(ms),
      advisory: { ...advisory, id: `a${ms}`, dropped },
    });
    const reported = [limit(500, 20), limit(300, 10)];
    expect(verdicts(apiLimitReached, modelOf([...three.poll(300_000), ...reported], 300_400))).toMatchObject([
      { id: 'apiLimitReached:n3', values: { server: 'n3', dropped: 20 }, since: at(500), raiseAfter: 1 },
    ]);
    expect(verdicts(apiLimitReached, modelOf([...three.poll(300_000), ...reported], 300_600))).toEqual([]);
  });

  it('for a rescue last as long as the servers report it, as a single finding', () => {
    const dead = three.kill('n2', 'n3');
    const rescued = (observation: Observation): Observation => {
      if (observation.kind !== 'placement' || observation.reply.meta === null) return observation;
      const meta = { ...observation.reply.meta, rescue: true, quorumNeeded: 1 };
      return { ...observation, reply: { ...observation.reply, meta } };
    };
    const polls = [
      ...three.poll(0),
      ...dead.poll(2_000),
      ...dead.placement(4_000).map(rescued),
      ...dead.liveness(4_000),
    ];
    const model = modelOf(polls, 4_200);
    expect(verdicts(metaRescue, model)).toMatchObject([
      { id: 'metaRescue:', severity: 'P1', subject: { kind: 'meta' }, values: { have: 1, need: 1, of: 3 } },
    ]);
    expect([metaOneShort(model), verdicts(metaRescue, after(three))]).toEqual([[], []]);
  });
});

describe('a server that is out of storage', () => {
  const used = (storage: number, maxStorage: JszTotals['maxStorage']) => {
    const model = modelOf(three.poll(0), 100);
    const servers = [...model.servers].map(
      ([name, server]) =>
        [name, { ...server, totals: server.totals && { ...server.totals, storage, maxStorage } }] as const,
    );
    return verdicts(storageFull, { ...model, servers: new Map(servers.slice(0, 1)) });
  };

  it('is bad if it has a limit', () => {
    expect(used(96, 100)).toMatchObject([{ id: 'storageFull:n1', values: { server: 'n1', used: 96, limit: 100 } }]);
    expect([used(94, 100), used(96, 'unlimited'), used(0, 0)]).toEqual([[], [], []]);
  });
});
