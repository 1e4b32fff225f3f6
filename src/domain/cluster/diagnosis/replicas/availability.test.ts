import { describe, expect, it } from 'vitest';
import { aConsumer, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { disconnected, reporting, threeServers, withOrders } from '#testing/replica-states.ts';
import { ruleTable, Watch, type ClusterState, type RuleCase } from '#testing/rule-table.ts';
import { accountId, serverName, streamName } from '#domain/base/ids.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import type { PeerFacts } from '#domain/replies/raft.ts';
import { replicaCodes } from './codes.ts';
import { replicaRules } from './rules.ts';

const single = threeServers.withStream('LOGS', ['n3'], { config: true });
const cut = withOrders.changeStream('ORDERS', { rows: { n3: { active: 15_000 } } });

/** The account lists these streams, and gives the reason for those that are offline. */
function listing(cluster: TestCluster, names: readonly string[], reason?: string): ClusterState {
  const common = { account: accountId('APP') };
  const reasons = new Map(reason === undefined ? [] : names.map((name) => [streamName(name), reason]));
  return (ms) => ({
    observations: [
      { kind: 'names', at: at(ms), ...common, names: names.map(streamName) },
      { kind: 'offline', at: at(ms), ...common, reasons },
      ...cluster.poll(ms),
    ],
  });
}

interface ConsumerSpec {
  readonly on: readonly string[];
  readonly leader?: string | null;
  readonly durable?: boolean;
  readonly n3?: Partial<PeerFacts>;
}

function withConsumer(cluster: TestCluster, { on, leader = on[0] ?? null, durable = true, n3 }: ConsumerSpec) {
  const config: ReportedConsumerConfig = {
    durable,
    description: '',
    deliverSubject: null,
    ackPolicy: 'explicit',
    deliverPolicy: 'all',
    filterSubjects: [],
    replicas: on.length,
    memory: false,
    maxAckPending: 1000,
    ackWait: 30_000,
    maxDeliver: 'unlimited',
    other: {},
  };
  return reporting(cluster, (server, { state }) => {
    if (!on.includes(server)) return {};
    const replicas = on.filter((peer) => peer !== server).map((peer) => peerRow(peer, peer === 'n3' ? n3 : {}));
    const raft = { cluster: null, raftGroup: on.length > 1 ? 'C-R3F' : null, leaderSince: null, desired: null };
    const group = { ...raft, leader: leader === null ? null : serverName(leader), replicas };
    return { state: { ...state, consumers: 1 }, consumers: [aConsumer('billing', { group, config, pending: 0 })] };
  });
}

const all = ['n1', 'n2', 'n3'];
const consuming = withConsumer(withOrders, { on: all });

const cases: readonly RuleCase[] = [
  {
    code: 'streamUnreachable',
    severity: 'P1',
    says: 'APP / LOGS is unavailable | No replica is on a responding server. Missing: n3.',
    good: single,
    bad: single.kill('n3'),
    // Back, but it has not recovered its streams yet.
    unknown: (ms) => single.withoutStream('LOGS').restart('n3', ms),
  },
  {
    code: 'streamOffline',
    severity: 'P1',
    says: 'APP / LOGS is offline on its servers | The servers report: unsupported',
    good: single,
    bad: listing(threeServers, ['LOGS'], 'unsupported'),
    repaired: listing(single, ['LOGS']),
    unknown: disconnected,
  },
  {
    code: 'streamNoQuorum',
    severity: 'P1',
    says: 'APP / ORDERS has lost quorum | APP / ORDERS has 1 of 3 replicas and needs 2. Missing: n2, n3.',
    good: withOrders,
    bad: withOrders.kill('n2', 'n3'),
    unknown: disconnected,
    harmless: { 'one dead server': withOrders.kill('n3') },
  },
  {
    code: 'streamLeaderless',
    severity: 'P1',
    says: /^APP \/ ORDERS has no leader \| 3 of 3 replicas/,
    good: withOrders,
    bad: withOrders.changeStream('ORDERS', { leader: null }),
    unknown: disconnected,
    harmless: {
      'an election': (_, elapsed) => withOrders.changeStream('ORDERS', { leader: elapsed < 10_000 ? null : 'n2' }),
    },
  },
  {
    code: 'streamReduced',
    severity: 'P2',
    says: /under-replicated \| Missing: n3\. .* no fault tolerance left: 1\.$/,
    good: withOrders.withServers('n4', 'n5').withStream('WIDE', [...all, 'n4', 'n5']),
    bad: withOrders
      .withServers('n4', 'n5')
      .withStream('WIDE', [...all, 'n4', 'n5'])
      .kill('n3'),
    unknown: disconnected,
  },
  {
    code: 'replicaDetached',
    when: 'out of contact',
    severity: 'P2',
    says: /^APP \/ ORDERS lacks its replica on n3 \|/,
    good: withOrders,
    bad: cut,
    unknown: disconnected,
    harmless: {
      'a server that has just restarted': cut.restart('n3', 20_000),
      'a short gap': (_, elapsed) => (elapsed % 20_000 < 10_000 ? cut : withOrders),
    },
  },
  {
    code: 'replicaDetached',
    when: 'a peer that does not have the stream',
    severity: 'P2',
    says: /^APP \/ ORDERS lacks its replica on n3 \|/,
    good: withOrders,
    bad: reporting(withOrders.changeStream('ORDERS', { rows: { n3: { active: null } } }), (server) =>
      server === 'n3' ? null : {},
    ),
    unknown: disconnected,
  },
  {
    code: 'replicaDetached',
    when: 'of a consumer',
    severity: 'P2',
    says: /^APP \/ ORDERS \/ billing lacks its replica on n3 \|/,
    good: consuming,
    bad: withConsumer(withOrders, { on: all, n3: { active: 15_000 } }),
    unknown: disconnected,
  },
  {
    code: 'consumerUnavailable',
    severity: 'P2',
    says: /^APP \/ ORDERS \/ billing is unavailable \| .* 0 of 1 replicas and needs 1\. Missing: n3\.$/,
    good: withConsumer(withOrders, { on: ['n3'] }),
    bad: withOrders.kill('n3'),
    // The stream's own finding says more.
    unknown: withOrders.kill('n2', 'n3'),
  },
  {
    code: 'consumerLeaderless',
    severity: 'P2',
    says: /^APP \/ ORDERS \/ billing has no leader \| 3 of 3 replicas/,
    good: consuming,
    bad: withConsumer(withOrders, { on: all, leader: null }),
    unknown: withConsumer(withOrders.changeStream('ORDERS', { leader: null }), { on: all, leader: null }),
    harmless: {
      'an ephemeral consumer': withConsumer(withOrders, { on: all, leader: null, durable: false }),
      'a dead leader, before the consumers are polled again': withOrders
        .changeStream('ORDERS', { leader: 'n2' })
        .kill('n1'),
    },
  },
];

ruleTable(cases, replicaRules);

const own = (watch: Watch) => watch.replay.findings.filter(({ code }) => replicaCodes.some((one) => one === code));
const counts = (watch: Watch) => Object.fromEntries(own(watch).map(({ id, count }) => [id, count]));

describe('streams with missing servers', () => {
  const five = threeServers
    .withServers('n4', 'n5')
    .withStream('A', all)
    .withStream('B', ['n2', 'n1', 'n3'])
    .withStream('C', ['n4', 'n3', 'n5'])
    .withStream('L', ['n3'])
    .withStream('M', ['n3']);
  const after = (cluster: TestCluster, ...dead: string[]) =>
    new Watch().keep(cluster, 2000).keep(cluster.kill(...dead), 4000);

  it.each([
    [['n3'], { 'streamReduced::n3': 3, 'streamUnreachable::n3': 2 }],
    [['n3', 'n4'], { 'streamReduced::n3': 2, 'streamUnreachable::n3': 2, 'streamNoQuorum::n3,n4': 1 }],
    [['n1', 'n3'], { 'streamReduced::n3': 1, 'streamUnreachable::n3': 2, 'streamNoQuorum::n1,n3': 2 }],
  ])('share one finding per kind of loss and set of servers: %o', (dead, expected) => {
    expect(counts(after(five, ...dead))).toEqual(expected);
  });

  it('have a finding in each domain', () => {
    const edge = single
      .withServer('l1', { domain: 'EDGE' })
      .withServer('l2', { domain: 'EDGE' })
      .withStream('E', ['l2']);
    expect(counts(after(edge, 'n3', 'l2'))).toEqual({ 'streamUnreachable::n3': 1, 'streamUnreachable:EDGE:l2': 1 });
  });

  it('lose their quorum although the missing server has just restarted', () => {
    const recovering = reporting(
      withOrders
        .kill('n2')
        .restart('n3', 2000)
        .changeStream('ORDERS', { rows: { n3: { active: null } } }),
      (server) => (server === 'n3' ? null : {}),
    );
    expect(new Watch().keep(withOrders, 2000).keep(recovering, 6000).find('streamNoQuorum')).toBeDefined();
  });
});

describe('one dead server with many streams', () => {
  const names = (prefix: string) => Array.from({ length: 100 }, (_, index) => `${prefix}${index}`);
  const replicated = names('R').reduce((built, name) => built.withStream(name, all), threeServers);
  const cluster = names('L').reduce((built, name) => built.withStream(name, ['n3']), replicated);
  const unexplained = (watch: Watch) => own(watch).filter(({ causedBy }) => !causedBy.includes('serverDown:n3'));

  it.each([
    ['by name', cluster.kill('n3'), 'n3'],
    ['only by its peer id', cluster.killAndForget('n3'), ''],
  ])('has two findings if Conclave connects later, and the others know it %s', (_, dead, servers) => {
    const watch = new Watch().keep(listing(dead, [...names('R'), ...names('L')]), 10_000);
    expect(counts(watch)).toEqual({ [`streamReduced::${servers}`]: 100, [`streamUnreachable::${servers}`]: 100 });
  });

  it('keeps those findings, and gets one more at most, while it recovers and catches up', () => {
    const watch = new Watch().keep(cluster, 4000).keep(cluster.kill('n3'), 10_000);
    const back = cluster.restart('n3', watch.ms);
    const recovering = reporting(
      back.changeStreams(() => ({ rows: { n3: { active: 30_000 } } })),
      (server) => (server === 'n3' ? null : {}),
    );
    watch.keep(recovering, 40_000);
    expect(counts(watch)).toEqual({ 'streamReduced::n3': 100, 'streamUnreachable::n3': 100 });
    expect(unexplained(watch)).toEqual([]);
    watch.keep(
      back.changeStreams(({ on }) => (on.length > 1 ? { lastSeq: 9000, positions: { n3: 100 } } : {})),
      90_000,
    );
    expect(counts(watch)).toEqual({ 'replicaBehind:streams:n3': 100 });
    expect(unexplained(watch)).toEqual([]);
  });
});

describe('streams that each look broken for a moment, one after the other', () => {
  it('raise nothing', () => {
    const cluster = withOrders.withStream('OTHER', all);
    const inTurn: ClusterState = (ms) =>
      cluster.changeStream(ms % 20_000 < 10_000 ? 'ORDERS' : 'OTHER', { rows: { n3: { active: 15_000 } } });
    expect(own(new Watch().keep(inTurn, 90_000))).toEqual([]);
  });
});

describe('a rolling restart', () => {
  it('costs no quorum by a listing from before the previous server had recovered its streams', () => {
    const back = withOrders.restart('n1', 4000).changeStream('ORDERS', { leader: 'n2' });
    const recovering = reporting(back, (server) => (server === 'n1' ? null : {}));
    const watch = new Watch().keep(withOrders, 4000).keep(recovering, 2000);
    const unpolled = (cluster: TestCluster) => (ms: number) => ({ observations: cluster.liveness(ms) });
    watch.keep(unpolled(back), 6000).keep(unpolled(back.kill('n2')), 10_000);
    expect(watch.replay.stream('ORDERS')?.health).toBe('noQuorum');
    expect(watch.find('streamNoQuorum')).toBeUndefined();
    expect(watch.keep(unpolled(back.kill('n1', 'n2')), 6000).find('streamNoQuorum')).toBeDefined();
  });
});

describe('a sleep', () => {
  it('does not count as time for which a replica was out of contact', () => {
    const watch = new Watch().keep(withOrders, 4000).keep(cut, 4000);
    watch.ms += 3_600_000;
    expect(watch.keep(cut, 10_000).find('replicaDetached')).toBeUndefined();
    expect(watch.keep(cut, 40_000).find('replicaDetached')).toBeDefined();
  });
});
