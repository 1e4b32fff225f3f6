import { describe, expect, it } from 'vitest';
import { aCluster, at, live, peerRow, streamState, type TestCluster } from '#testing/builders.ts';
import { modelOf, Replay, streamIn } from '#testing/replay.ts';
import { peerId, serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { sameState } from '#domain/cluster/facts/same-state.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { asOfSlack, sameAsOf, sameReplicas, sameStream, slackFor } from './same-row.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
const rowOf = (cluster: TestCluster): StreamModel => {
  const row = streamIn(modelOf(cluster.poll(0), 100), 'S');
  if (!row) throw new Error('no row');
  return row;
};
const row = rowOf(three);
const same = (change: Partial<StreamModel>, slack = asOfSlack.least) => sameStream(row, { ...row, ...change }, slack);
const sameReplica = (change: Partial<StreamModel['replicas'][number]>) =>
  sameReplicas(
    row.replicas,
    row.replicas.map((replica, index) => (index === 1 ? { ...replica, ...change } : replica)),
    asOfSlack.least,
  );

describe('the slack of asOf', () => {
  it.each([
    [0, 10_000],
    [2_000, 10_000],
    [5_000, 10_000],
    [15_000, 30_000],
    [30_000, 60_000],
    [600_000, 60_000],
  ])('for polls every %d ms is %d ms', (gap, slack) => {
    expect(slackFor(gap)).toBe(slack);
  });

  it('lets a row lag behind the response it shows, but never run ahead', () => {
    expect(sameAsOf(at(0), at(10_000), 10_000)).toBe(true);
    expect(sameAsOf(at(0), at(10_001), 10_000)).toBe(false);
    expect(sameAsOf(at(1), at(0), 10_000)).toBe(false);
  });

  it('distinguishes a row that was never reported from one that was', () => {
    expect(sameAsOf(null, at(0), 10_000)).toBe(false);
    expect(sameAsOf(at(0), null, 10_000)).toBe(false);
    expect(sameAsOf(null, null, 10_000)).toBe(true);
  });
});

describe('a row stays the same', () => {
  it('when its values are equal but not identical objects', () => {
    expect(sameStream(row, rowOf(three), asOfSlack.least)).toBe(true);
    expect(same({ asOf: at(5_000), state: streamState(100), sources: [] })).toBe(true);
  });

  it("when only a contact's age grew within its class", () => {
    expect(sameReplica({ contact: { kind: 'fresh', age: 2_000 } })).toBe(true);
    expect(sameReplica({ contact: { kind: 'late', age: 3_000 } })).toBe(false);
  });

  it('when an unresponsive server stays down since the same time', () => {
    const unresponsive = (since: number) => ({ kind: 'silent', since: at(since), announced: null }) as const;
    const replicas = row.replicas.map((replica) => ({ ...replica, presence: unresponsive(2) }));
    const later = replicas.map((replica) => ({ ...replica, presence: unresponsive(2) }));
    const sooner = replicas.map((replica) => ({ ...replica, presence: unresponsive(1) }));
    expect(sameReplicas(replicas, later, 0)).toBe(true);
    expect(sameReplicas(sooner, replicas, 0)).toBe(false);
  });
});

describe('a row changes', () => {
  it.each<[string, Partial<StreamModel>]>([
    ['health', { health: 'reduced' }],
    ['source', { source: 'remembered' }],
    ['spare', { spare: 0 }],
    ['configured replicas', { configuredReplicas: 5 }],
    ['cluster', { cluster: null }],
    ['creation', { created: serverMs(9) }],
    ['account name', { accountName: 'Renamed' }],
    ['age', { asOf: at(10_021) }],
    ['last sequence', { state: streamState(101) }],
    ['missing state', { state: null }],
    ['consumers', { consumers: { count: 1, complete: true } }],
    ['completeness of consumers', { consumers: { count: 0, complete: false } }],
    ['unknown consumers', { consumers: null }],
    ['configuration', { config: null }],
    ['mirror', { mirror: { name: 'M', lag: 0, active: null, error: null } }],
    ['sources', { sources: [{ name: 'M', lag: 0, active: null, error: null }] }],
    ['group', { group: { ...row.group, name: 'other' } }],
    ['leader', { group: { ...row.group, leadership: { kind: 'led', by: serverName('n2'), since: null } } }],
    ['quorum', { group: { ...row.group, quorum: { ...row.group.quorum, have: 2 } } }],
    ['reconfiguration', { group: { ...row.group, desired: { replicas: [], status: null, description: null } } }],
    ['number of replicas', { replicas: row.replicas.slice(1) }],
  ])('when its %s differs', (_, change) => {
    expect(same(change)).toBe(false);
  });

  it.each<[string, Parameters<typeof sameReplica>[0]]>([
    ['server', { server: null }],
    ['peer', { peer: peerId('other') }],
    ['role', { role: 'pending' }],
    ['mark', { mark: 'warn' }],
    ['presence', { presence: { kind: 'unknown' } }],
    ['age', { asOf: at(20_000) }],
    ['entries behind', { log: { kind: 'behind', entries: 4, lasting: true } }],
    ['log', { log: { kind: 'unknown', lastEntries: null } }],
    ['store', { store: { kind: 'unknown' } }],
    ['own position', { state: streamState(99) }],
  ])('when the %s of one replica differs', (_, change) => {
    expect(sameReplica(change)).toBe(false);
  });

  it('when a lagging replica advances', () => {
    const behind = (messages: number) => ({ kind: 'behind', messages, catchUp: null }) as const;
    const replicas = row.replicas.map((replica) => ({
      ...replica,
      store: behind(5),
      log: { kind: 'behind', entries: 1, lasting: false } as const,
    }));
    expect(sameReplicas(replicas, replicas, 0)).toBe(true);
    expect(
      sameReplicas(
        replicas,
        replicas.map((replica) => ({ ...replica, store: behind(4) })),
        0,
      ),
    ).toBe(false);
  });

  it.each(['messages', 'bytes', 'firstSeq', 'lastSeq', 'subjects', 'deleted', 'lost', 'consumers'] as const)(
    'when %s in its state differs',
    (field) => {
      const state = streamState(100);
      expect(sameState(state, { ...state })).toBe(true);
      expect(sameState(state, { ...state, [field]: 7 })).toBe(false);
    },
  );

  it('when a timestamp in its state differs', () => {
    const state = streamState(100);
    expect(sameState(state, { ...state, lastTime: serverMs(1) })).toBe(false);
    expect(sameState(state, { ...state, firstTime: serverMs(1) })).toBe(false);
    expect(sameState(state, null)).toBe(false);
  });
});

describe('idle streams', () => {
  const rows = (replay: Replay, ms: number, cluster = three) => {
    replay.then(ms + 100, cluster.poll(ms));
    return replay.stream('S');
  };

  it('polled every 15 s keep their row and are refreshed within a minute', () => {
    const replay = new Replay();
    const first = rows(replay, 0);
    expect(rows(replay, 15_000)).toBe(first);
    const moments = Array.from({ length: 8 }, (_, index) => rows(replay, 30_000 + index * 15_000)?.asOf ?? 0);
    moments.forEach((asOf, index) => {
      const polled = at(30_020 + index * 15_000);
      expect(asOf).toBeLessThanOrEqual(polled);
      expect(polled - asOf).toBeLessThanOrEqual(30_000);
    });
  });

  it('polled every 2 s are never older than 10 s', () => {
    const replay = new Replay();
    const moments = Array.from({ length: 20 }, (_, index) => rows(replay, index * 2_000)?.asOf ?? 0);
    moments.forEach((asOf, index) => expect(at(index * 2_000 + 20) - asOf).toBeLessThanOrEqual(10_000));
    expect(new Set(moments).size).toBeLessThan(moments.length / 2);
  });

  it('show a change immediately, as of the response that reported it', () => {
    const replay = new Replay();
    rows(replay, 0);
    expect(rows(replay, 2_000, three.changeStream('S', { lastSeq: 101 }))).toMatchObject({
      state: { lastSeq: 101 },
      asOf: at(2_020),
    });
  });

  it.each<[string, TestCluster, Partial<StreamModel>]>([
    ['an entry behind', three.changeStream('S', { rows: { n2: { lag: 1, current: false } } }), { health: 'healthy' }],
    ['a late contact', three.changeStream('S', { rows: { n2: { active: 3_000 } } }), { health: 'catchingUp' }],
    ['a lost contact', three.changeStream('S', { rows: { n2: { active: 30_000 } } }), { health: 'reduced' }],
    ['a follower that fell back', three.changeStream('S', { positions: { n3: 5 } }), { health: 'catchingUp' }],
    ['a new leader', three.changeStream('S', { leader: 'n2' }), { health: 'healthy' }],
    ['no leader', three.changeStream('S', { leader: null }), { health: 'electing' }],
    ['another creation time', three.changeStream('S', { created: 1_000 }), { created: serverMs(1_000) }],
    ['one more replica', three.withServers('n4').withStream('S', ['n1', 'n2', 'n3', 'n4']), { health: 'healthy' }],
    ['one replica fewer', three.changeStream('S', { on: ['n1', 'n2'] }), { health: 'reduced' }],
    ['another configuration', three.changeStream('S', { replicas: 5 }), { configuredReplicas: 5 }],
  ])('are rebuilt with %s', (_, changed, expected) => {
    const replay = new Replay();
    const before = rows(replay, 0);
    const after = rows(replay, 2_000, changed);
    expect(after).not.toBe(before);
    expect(after).toMatchObject(expected);
    const fresh = streamIn(modelOf([live(), ...three.poll(0), ...changed.poll(2_000)], 2_100), 'S');
    expect([after?.replicas, after?.state, after?.asOf]).toEqual([fresh?.replicas, fresh?.state, fresh?.asOf]);
  });

  it('are rebuilt when a server stops responding and when it responds again', () => {
    const replay = new Replay();
    rows(replay, 0);
    replay.then(2_100, three.kill('n2').rollCall(2_000));
    expect(replay.stream('S')).toMatchObject({ health: 'reduced' });
    replay.then(4_100, three.liveness(4_000));
    expect(replay.stream('S')).toMatchObject({ health: 'healthy' });
  });

  it('are rebuilt when a replica still lags after writes stop, since nothing is in flight any more', () => {
    const written = (lastSeq: number, n3: number) => three.changeStream('S', { lastSeq, positions: { n3 } });
    const replay = new Replay();
    rows(replay, 0, written(100, 100));
    expect(rows(replay, 1_000, written(1_100, 1_050))).toMatchObject({ health: 'healthy' });
    expect(rows(replay, 2_000, written(1_100, 1_050))).toMatchObject({ health: 'catchingUp' });
  });

  it('are not rebuilt because of unreliable follower data', () => {
    const replay = new Replay();
    const before = rows(replay, 0);
    const noisy = three.poll(2_000).map((observation) => {
      if (observation.kind !== 'placement' || observation.reply.server.name === 'n1') return observation;
      const { reply } = observation;
      const accounts = reply.accounts.map((account) => ({
        ...account,
        streams: account.streams.map((stream) => ({
          ...stream,
          group: stream.group && { ...stream.group, replicas: [peerRow('n9', { lag: 99 })] },
        })),
      }));
      return { ...observation, reply: { ...reply, accounts } };
    });
    replay.then(2_100, noisy);
    expect(replay.stream('S')).toBe(before);
  });
});
