import { describe, expect, it } from 'vitest';
import { aCluster, aConsumer, at, noiseRow, peerRow } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const peers = ['n1', 'n2', 'n3'];

/** One poll with the consumer as each running server sees it. */
function poll(ms: number, up: readonly string[], leader: string, lag = 0): readonly Observation[] {
  const seenBy = (name: string): ReportedConsumer =>
    aConsumer('C', {
      pending: name === leader ? 10 : 0,
      group: {
        cluster: null,
        leader: serverName(leader),
        replicas: peers.filter((m) => m !== name).map((m) => (name === leader ? peerRow(m, { lag }) : noiseRow(m))),
        raftGroup: 'C-R3F-x',
        leaderSince: null,
        desired: null,
      },
    });
  const down = peers.filter((name) => !up.includes(name));
  const cluster = (name: string) => three.withStream('S', peers, { consumers: [seenBy(name)] }).kill(...down);
  return [...three.kill(...down).rollCall(ms), ...up.flatMap((name) => [cluster(name).placementOf(name, ms + 20)])];
}

const only = (observations: readonly Observation[], ms: number) => [...modelOf(observations, ms).consumers.values()][0];

describe('a consumer', () => {
  it('takes its positions from its own leader, which may differ from the stream leader', () => {
    expect(only(poll(0, peers, 'n2'), 100)).toMatchObject({
      name: 'C',
      pending: 10,
      mark: 'ok',
      asOf: at(20),
      group: { name: 'C-R3F-x', leadership: { kind: 'led', by: 'n2' }, quorum: { have: 3, need: 2, of: 3 } },
      replicas: [
        { server: 'n1', role: 'follower', contact: { kind: 'fresh' } },
        { server: 'n2', role: 'leader' },
        { server: 'n3', role: 'follower' },
      ],
    });
  });

  it.each([
    ['n1', null],
    ['n2', 52],
  ])('has a lag for the dead n1 only if that followed the present leader: %s led', (earlier, lastEntries) => {
    const consumer = only([...poll(0, peers, earlier), ...poll(14_000, ['n2', 'n3'], 'n2', 52)], 14_100);
    expect(consumer?.replicas[0]).toMatchObject({ server: 'n1', log: { kind: 'unknown', lastEntries } });
  });

  it.each([
    ['an ephemeral one has a single replica', false, { mark: 'ok', group: { quorum: { have: 1, need: 1, of: 1 } } }],
    ["a durable one has the stream's count", true, { mark: 'crit', group: { quorum: { have: 1, need: 2, of: 3 } } }],
  ])('without a replica count of its own: %s', (_, durable, expected) => {
    const consumer = aConsumer('C', {
      config: {
        ...{ durable, replicas: 0, description: '', deliverSubject: null, ackPolicy: 'explicit', deliverPolicy: 'all' },
        ...{
          filterSubjects: [],
          memory: false,
          maxAckPending: 1000,
          ackWait: null,
          maxDeliver: 'unlimited',
          other: {},
        },
      },
      group: {
        cluster: null,
        leader: serverName('n1'),
        replicas: [],
        raftGroup: null,
        leaderSince: null,
        desired: null,
      },
    });
    const reportOf = (name: string) =>
      three.withStream('S', peers, { config: true, consumers: name === 'n1' ? [consumer] : [] }).placementOf(name, 20);
    expect(only([...three.liveness(0), ...peers.map(reportOf)], 100)).toMatchObject(expected);
  });

  it('has no unprocessed count without a responding leader, because followers report 0', () => {
    const after = only([...poll(0, peers, 'n2'), ...poll(2_000, ['n1', 'n3'], 'n2')], 2_100);
    expect(after).toMatchObject({
      pending: null,
      mark: 'busy',
      group: { leadership: { kind: 'electing', last: 'n2' } },
    });
  });

  it('without a quorum is critical', () => {
    const after = only([...poll(0, peers, 'n2'), ...poll(2_000, ['n2'], 'n2')], 2_100);
    expect(after).toMatchObject({ mark: 'crit', group: { quorum: { have: 1, need: 2, of: 3 } } });
  });

  it('is kept through polls that did not request consumers', () => {
    const bare = three.withStream('S', peers, { consumerCount: 1 }).poll(2_000);
    expect(only([...poll(0, peers, 'n2'), ...bare], 2_100)).toMatchObject({ name: 'C', asOf: at(20) });
  });

  it('is removed when its replicas count no consumers, in any order of responses', () => {
    const none = three.withStream('S', peers).poll(2_000);
    expect(only([...poll(0, peers, 'n2'), ...none], 2_100)).toBeUndefined();
    expect(only([...none, ...poll(0, peers, 'n2')], 2_100)).toBeUndefined();
    const replay = new Replay();
    replay.then(100, poll(0, peers, 'n2'));
    replay.then(2_100, none);
    expect([...replay.model.consumers.values()]).toEqual([]);
    replay.then(4_100, poll(4_000, peers, 'n2'));
    expect([...replay.model.consumers.values()]).toMatchObject([{ name: 'C' }]);
  });
});

describe('a consumer with its own replica count', () => {
  const wide = three.withStream('S', peers, { config: true });
  const single = (on: string, change: Partial<ReportedConsumer> = {}) =>
    aConsumer('ONE', {
      group: {
        cluster: null,
        leader: serverName(on),
        replicas: [],
        raftGroup: null,
        leaderSince: null,
        desired: null,
      },
      ...change,
    });
  const placed = (ms: number, on: string, cluster = wide, detail = single(on)): readonly Observation[] => [
    ...cluster.liveness(ms),
    ...cluster.statsz(ms + 10),
    ...peers
      .filter((name) => cluster.server(name).up)
      .map((name) =>
        cluster
          .changeStream('S', name === on ? { consumers: [detail], consumerCount: 1 } : { consumers: [] })
          .placementOf(name, ms + 20),
      ),
  ];

  it('lives on one stream replica, which need not be the leader', () => {
    expect(only(placed(0, 'n3'), 100)).toMatchObject({
      mark: 'ok',
      group: { leadership: { kind: 'led', by: 'n3' }, quorum: { have: 1, need: 1, of: 1 } },
      replicas: [{ server: 'n3', role: 'single', contact: { kind: 'self' }, mark: 'ok' }],
    });
  });

  it('is lost with that replica while its stream stays available', () => {
    const model = modelOf([...placed(0, 'n3'), ...wide.kill('n3').poll(2_000)], 2_100);
    expect([...model.streams.values()][0]).toMatchObject({ health: 'reduced' });
    expect([...model.consumers.values()][0]).toMatchObject({
      mark: 'crit',
      pending: null,
      group: { leadership: { kind: 'unknown', last: 'n3' }, quorum: { have: 0, need: 1, of: 1 } },
    });
  });

  it('counts toward its stream together with consumers on other replicas', () => {
    const model = modelOf(placed(0, 'n3'), 100);
    expect([...model.streams.values()][0]?.consumers).toEqual({ count: 1, complete: true });
  });

  it('takes its leader from the later record after moving', () => {
    const model = only([...placed(0, 'n3'), ...placed(2_000, 'n2')], 2_100);
    expect(model).toMatchObject({ group: { leadership: { kind: 'led', by: 'n2' } }, asOf: at(2_020) });
  });

  it('is not attributed to a recreated stream of the same name', () => {
    const reborn = wide.changeStream('S', { created: 1_000 });
    expect(only([...placed(0, 'n3'), ...reborn.poll(2_000)], 2_100)).toBeUndefined();
  });
});

describe('unchanged consumers', () => {
  const watch = () => {
    const replay = new Replay();
    replay.then(100, poll(0, peers, 'n2'));
    return replay;
  };
  const rows = (replay: Replay) => [...replay.model.consumers.values()];

  it('keep the same map when no data arrives', () => {
    const replay = watch();
    const { consumers } = replay.model;
    replay.then(200);
    expect(replay.model.consumers).toBe(consumers);
  });

  it('keep the same rows after an identical poll', () => {
    const replay = watch();
    const before = rows(replay);
    replay.then(2_100, poll(2_000, peers, 'n2'));
    expect(rows(replay)[0]).toBe(before[0]);
  });

  it('keep the same rows after a streams-only poll, even if the stream was written to', () => {
    const replay = watch();
    const before = rows(replay);
    replay.then(2_100, three.withStream('S', peers, { lastSeq: 150, consumerCount: 1 }).poll(2_000));
    expect(replay.stream('S')?.state?.lastSeq).toBe(150);
    expect(rows(replay)[0]).toBe(before[0]);
  });

  it('get new rows when a server stops responding or the leader changes', () => {
    const replay = watch();
    const before = rows(replay);
    replay.then(2_100, three.kill('n2').rollCall(2_000));
    expect(rows(replay)[0]).not.toBe(before[0]);
    expect(rows(replay)[0]).toMatchObject({ mark: 'busy', group: { leadership: { kind: 'electing', last: 'n2' } } });
    replay.then(4_100, poll(4_000, ['n1', 'n3'], 'n3'));
    expect(rows(replay)[0]).toMatchObject({ group: { leadership: { kind: 'led', by: 'n3' } } });
  });

  it('lose quorum when their followers fail', () => {
    const replay = watch();
    replay.then(2_100, three.kill('n1', 'n3').rollCall(2_000));
    expect(rows(replay)[0]).toMatchObject({ mark: 'crit', group: { leadership: { kind: 'noQuorum', last: 'n2' } } });
  });

  it('are unknown while our connection is down', () => {
    const replay = watch();
    replay.then(300, [{ kind: 'link', at: at(250), link: 'stale' }]);
    expect(rows(replay)[0]).toMatchObject({
      mark: 'unknown',
      group: { leadership: { kind: 'unknown', last: 'n2' }, quorum: { have: null } },
    });
  });

  it('are removed with their stream', () => {
    const replay = watch();
    replay.then(2_100, three.poll(2_000));
    expect(rows(replay)).toEqual([]);
  });
});
