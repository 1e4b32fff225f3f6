import { describe, expect, it } from 'vitest';
import { aCluster, aConsumer, at, peerRow, type TestCluster } from '#testing/builders.ts';
import { decisionOn, grantOfPage } from '#testing/maintenance.ts';
import { assessedModel, modelOf, Replay } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { serverSubject } from '#domain/cluster/diagnosis/subjects.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { blockersFor, type StopFacts } from './stop-decision.ts';
import { advanceMarks, hasKeptUp, type WriteMarks } from './write-marks.ts';

const config = { config: true };
const all = ['n1', 'n2', 'n3', 'n4', 'n5'];
const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], config);
const five = aCluster()
  .withServers(...all)
  .withStream('S', ['n1', 'n2', 'n3'], config);

const decide = (model: ClusterModel, name: string, facts: Partial<StopFacts> = {}) =>
  decisionOn(evacuationClusterOf(model), name, { consumers: [...model.consumers.values()], ...facts })!;
const plain = (cluster: TestCluster) => modelOf(cluster.poll(0), 200);
const kinds = (model: ClusterModel, name: string, facts: Partial<StopFacts> = {}) =>
  decide(model, name, facts).blockers.map(({ kind }) => kind);
const stopping = (model: ClusterModel, name: string, facts: Partial<StopFacts> = {}) =>
  decide(model, name, facts).stops.streams.map((stream) => stream.name);

it('a standalone server is told that it is alone, and nothing about a meta group', () => {
  const model = plain(aCluster().withServers('n1').withStream('S', ['n1'], config));
  expect(kinds({ ...model, metas: new Map() }, 'n1')).toEqual(['standalone']);
});

describe('a missing route', () => {
  const model = assessedModel(three, { cuts: ['n2 n3'] });

  it('between servers that keep running blocks the stop, and is named', () => {
    expect(decide(model, 'n1').blockers).toEqual([{ kind: 'routes', cuts: [['n2', 'n3']] }]);
  });

  it('makes an R2 stream on its two ends a cost, although that stream has lost its leader', () => {
    const split = assessedModel(three.withStream('PAIR', ['n2', 'n3'], { ...config, leader: null }), {
      cuts: ['n2 n3'],
    });
    expect([kinds(split, 'n2'), stopping(split, 'n2')]).toEqual([[], ['PAIR']]);
  });

  it('does not hold up the stop of one of its ends', () => {
    expect([kinds(model, 'n2'), stopping(model, 'n2')]).toEqual([[], []]);
  });
});

it('a stalled route blocks the stop of a third server, but not of its ends', () => {
  const stalledRoutes = [[serverName('n2'), serverName('n3')] as const];
  expect(decide(plain(five), 'n5', { stalledRoutes }).blockers).toEqual([
    { kind: 'stalledRoutes', cuts: [['n2', 'n3']] },
  ]);
  expect(kinds(plain(five), 'n2', { stalledRoutes })).toEqual([]);
});

describe('a damaged replica', () => {
  const model = assessedModel(three, { damage: { S: ['n2'] } });

  it('makes its stream a cost of stopping an intact one, but not of its own stop', () => {
    expect(decide(model, 'n1')).toMatchObject({
      blockers: [],
      stops: { streams: [{ name: 'S' }] },
      damaged: [{ name: 'S' }],
    });
    expect(decide(model, 'n2')).toMatchObject({ blockers: [], stops: { streams: [] }, damaged: [] });
  });

  it('among five is a cost only if it could win the election', () => {
    const wide = five.withStream('WIDE', all, config).withoutStream('S');
    const damaged = (cluster: TestCluster) => assessedModel(cluster, { damage: { WIDE: ['n2'] } });
    expect(stopping(damaged(wide), 'n1')).toEqual([]);
    expect(stopping(damaged(wide), 'n1', { isReached: () => false })).toEqual(['WIDE']);
    const older = damaged(wide.changeServer('n5', { version: '2.10.27' }));
    expect([stopping(older, 'n1'), stopping(older, 'n3')]).toEqual([['WIDE'], []]);
  });
});

describe('a server that is down', () => {
  const without = (name: string) =>
    modelOf([...five.poll(0), ...five.kill(name).rounds(2000, 2), ...five.kill(name).nextPoll(6000)], 6200);

  it('blocks a stop that would cost a group its quorum', () => {
    expect(kinds(without('n3'), 'n2')).toEqual(['silent', 'notWhole']);
  });

  it('is only mentioned if every group can do without both', () => {
    expect(decide(without('n5'), 'n2')).toMatchObject({ blockers: [], remarks: [{ kind: 'silent', servers: ['n5'] }] });
  });
});

describe('a replica that is behind', () => {
  it('blocks the stop of its peers, and not its own', () => {
    const behind = plain(
      three.changeStream('S', { positions: { n3: 5 }, rows: { n3: peerRow('n3', { current: false, lag: 95 }) } }),
    );
    expect([kinds(behind, 'n2'), kinds(behind, 'n3')]).toEqual([['notWhole'], []]);
  });

  it('is told from one with messages in flight by what its leader had a second before', () => {
    const replay = new Replay();
    let marks: WriteMarks = new Map();
    const poll = (ms: number, leader: number, follower: number) => {
      replay.then(ms + 100, three.changeStream('S', { positions: { n1: leader, n2: leader, n3: follower } }).poll(ms));
      const stream = replay.stream('S')!;
      marks = advanceMarks(marks, [stream]);
      return hasKeptUp(marks, stream.key, stream.replicas[2]!);
    };
    expect([poll(0, 10, 9), poll(1100, 20, 19), poll(1500, 24, 19), poll(2200, 30, 19)]).toEqual([
      false,
      true,
      true,
      false,
    ]);
  });
});

describe('consumers', () => {
  const week = { inactive_threshold: 7 * 86_400e9 };
  function withConsumer(on: readonly string[], change: Partial<ReportedConsumerConfig>) {
    const [leader = '', ...others] = on;
    const replicas = others.map((name) => peerRow(name));
    const group = {
      cluster: null,
      leader: serverName(leader),
      replicas,
      raftGroup: 'C-R3F',
      leaderSince: null,
      desired: null,
    };
    const consumer = aConsumer('C', { group });
    const model = plain(five.withStream('READ', ['n2', 'n4', 'n5'], { ...config, consumers: [consumer] }));
    const [row] = model.consumers.values();
    const own = row!.replicas.filter(({ server }) => on.includes(server ?? ''));
    const quorum = { have: on.length, of: on.length, need: Math.floor(on.length / 2) + 1 };
    const settings = { replicas: on.length, other: {}, durable: false, ...change } as ReportedConsumerConfig;
    return decide(model, leader, {
      consumers: [{ ...row!, replicas: own, group: { ...row!.group, quorum }, config: settings }],
    });
  }

  it('that are short-lived are neither moved nor named', () => {
    expect(withConsumer(['n4', 'n2', 'n5'], {}).leaders).toMatchObject({ state: 'done', streams: 0, staying: 0 });
    expect(withConsumer(['n4'], {}).stops.consumers).toEqual([]);
  });

  it('that are long-lived count as durable', () => {
    expect(withConsumer(['n4', 'n2', 'n5'], { other: week }).leaders).toMatchObject({ state: 'open', streams: 1 });
    expect(withConsumer(['n4'], { other: week }).stops.consumers).toMatchObject([{ name: 'C' }]);
  });
});

describe('leaders', () => {
  const model = plain(five.withMetaLeader('n5'));
  const { created, clockShift } = [...model.streams.values()][0]!;

  it('of groups that were created after the first ones began to leave are only reported', () => {
    const since = (offset: number) =>
      decide(model, 'n1', { leavingSince: localMs(created! + clockShift + offset) }).leaders;
    expect([since(1), since(-1)]).toMatchObject([
      { state: 'open', streams: 1 },
      { state: 'skipped', streams: 0, staying: 1 },
    ]);
  });

  it('include a meta leader that cannot step down without a system user', () => {
    expect(decide(model, 'n5', { hasSystemUser: false }).leaders).toMatchObject({
      state: 'blocked',
      lacksSystemUser: true,
    });
  });

  it('have not left while their run is under way', () => {
    expect(decide(model, 'n2', { leaderRun: { done: 1, of: 1 } }).leaders.state).toBe('busy');
  });
});

describe('an open finding', () => {
  function incidentOf(code: Finding['code'], server: string, triage: object | null = null) {
    const finding = {
      id: code,
      code,
      severity: 'P1',
      subjects: [serverSubject(serverName(server))],
      count: 1,
      phase: 'open',
    };
    return { incidents: [{ findings: [finding], triage } as unknown as Incident] };
  }

  it('that holds all stops does so until it is muted', () => {
    expect(kinds(plain(five), 'n4', incidentOf('metaSplit', 'n1'))).toEqual(['finding']);
    expect(kinds(plain(five), 'n4', incidentOf('metaSplit', 'n1', { kind: 'muted' }))).toEqual([]);
    expect(kinds(plain(five), 'n4', incidentOf('cpuHigh', 'n1'))).toEqual([]);
  });

  it('about an unreliable server blocks only the stops that would depend on that server', () => {
    const looping = incidentOf('restartLoop', 'n3');
    expect(['n2', 'n3', 'n4'].map((name) => kinds(plain(five), name, looping))).toEqual([['finding'], [], []]);
  });

  it('that may keep the server from starting is not lifted by a mute', () => {
    const expired = incidentOf('operatorJwtExpired', 'n2', { kind: 'muted' });
    expect(['n2', 'n3'].map((name) => decide(plain(five), name, expired).startRisk?.code)).toEqual([
      'operatorJwtExpired',
      undefined,
    ]);
  });
});

it('a run, a grant of someone else and a picture that is not current each block the stop', () => {
  const waitsFor = (facts: Partial<StopFacts>) =>
    blockersFor(decide(plain(five), 'n4', facts), 'script').map(({ kind }) => kind);
  expect(waitsFor({ otherRun: { done: 0, of: 2 } })).toEqual(['run']);
  expect(waitsFor({ grant: grantOfPage(serverName('n4')) })).toEqual(['granted']);
  expect(waitsFor({ grant: 'unreadable' })).toEqual(['grantUnreadable']);
  expect(waitsFor({ isRead: false, now: at(0) })).toEqual(['reading']);
});
