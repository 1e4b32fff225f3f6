import { describe, expect, it } from 'vitest';
import {
  aCluster,
  at,
  clockSkew,
  live,
  peerOf,
  streamConfig,
  streamState,
  type TestCluster,
} from '#testing/builders.ts';
import { modelOf, Replay, streamIn } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionMark } from '#domain/cluster/model/health.ts';

const peers = ['n1', 'n2', 'n3'];
const three = aCluster()
  .withServers(...peers)
  .withStream('S', peers);
const five = three.withServers('n4', 'n5').withStream('S', ['n1', 'n2', 'n3', 'n4', 'n5']);

function row(observations: readonly Observation[], ms = 100): StreamModel {
  const found = streamIn(modelOf(observations, ms), 'S');
  if (!found) throw new Error('no row');
  return found;
}
const then = (cluster: TestCluster, changed: TestCluster) => row([...cluster.poll(0), ...changed.poll(2_000)], 2_100);
const replicaOf = (stream: StreamModel, name: string) => stream.replicas.find(({ server }) => server === name);

/** A poll with extra details in the servers' stream reports. */
function telling(
  cluster: TestCluster,
  ms: number,
  change: (server: string, reported: ReportedStream) => Partial<ReportedStream>,
) {
  return cluster.poll(ms).map((observation): Observation => {
    if (observation.kind !== 'placement') return observation;
    const { reply } = observation;
    const accounts = reply.accounts.map((account) => ({
      ...account,
      streams: account.streams.map((stream) => ({ ...stream, ...change(reply.server.name, stream) })),
    }));
    return { ...observation, reply: { ...reply, accounts } };
  });
}

describe('the health of a stream', () => {
  it.each<[string, () => StreamModel, StreamModel['health'], number | null]>([
    ['whose replicas are all healthy', () => row(three.poll(0)), 'healthy', 1],
    ['with one of three replicas not responding', () => then(three, three.kill('n3')), 'reduced', 0],
    ['with one of five replicas not responding', () => then(five, five.kill('n3')), 'reduced', 1],
    ['with two of three replicas not responding', () => then(three, three.kill('n2', 'n3')), 'noQuorum', 0],
    [
      'with no replica responding',
      () => then(three.withServers('n4'), three.withServers('n4').kill('n1', 'n2', 'n3')),
      'unreachable',
      null,
    ],
    ['whose leader is not responding', () => then(three, three.kill('n1')), 'electing', 0],
    [
      'with one replica moving to a server that is not responding, leaderless up to 2.10',
      () => {
        const moving = five.withStream('S', ['n1', 'n4'], { replicas: 1, config: true, leader: null });
        return then(moving, moving.kill('n4'));
      },
      'noQuorum',
      0,
    ],
    ['with no reported leader', () => row(three.changeStream('S', { leader: null }).poll(0)), 'electing', 1],
    [
      'with entries in flight to a replica that has every message',
      () => row(three.changeStream('S', { rows: { n2: { lag: 9, current: false } } }).poll(0)),
      'healthy',
      1,
    ],
    [
      'with a replica that has no contact with the leader',
      () => row(three.changeStream('S', { rows: { n2: { active: 11_000 } } }).poll(0)),
      'reduced',
      1,
    ],
    [
      'with a replica unknown to the leader',
      () => row(three.changeStream('S', { rows: { n2: { active: null } } }).poll(0)),
      'unknown',
      1,
    ],
    [
      'with two replicas, one of them not responding',
      () =>
        then(three.changeStream('S', { on: ['n1', 'n2'] }), three.changeStream('S', { on: ['n1', 'n2'] }).kill('n2')),
      'noQuorum',
      0,
    ],
  ])('%s', (_, make, health, spare) => {
    expect(make()).toMatchObject({ health, mark: conditionMark[health], spare });
  });

  it('has its own mark when unknown', () => {
    expect(conditionMark.unknown).toBe('unknown');
    expect(Object.entries(conditionMark).flatMap(([condition, mark]) => (mark === 'ok' ? [condition] : []))).toEqual([
      'healthy',
      'sealed',
    ]);
  });

  it('is unknown for a stream reported before our connection dropped', () => {
    const off: Observation = { kind: 'link', at: at(50), link: 'closed' };
    expect(row([...three.poll(0), off])).toMatchObject({ health: 'unknown', source: 'remembered', spare: null });
  });

  it('is degraded with fewer voting peers than configured, except during a reconfiguration', () => {
    const short = three.changeStream('S', { on: ['n1', 'n2'], replicas: 3, config: true });
    expect(row(short.poll(0))).toMatchObject({ health: 'reduced', group: { desired: null } });
    const desired = { replicas: peers.map(serverName), status: 'catchup', description: 'of n3' };
    const moving = telling(short, 0, (name, { group }) =>
      group && name === 'n1' ? { group: { ...group, desired } } : {},
    );
    expect(row(moving)).toMatchObject({ health: 'catchingUp', group: { desired } });
  });

  it('treats a busy replica as healthy if it lags by less than a second of writes', () => {
    const positions = (lastSeq: number, n3: number) => three.changeStream('S', { lastSeq, positions: { n3 } });
    const slow = [...positions(100, 100).poll(0), ...positions(1_100, 700).poll(1_000)];
    expect(row([...slow, ...positions(2_100, 1_650).poll(2_000)], 2_100).health).toBe('healthy');
    expect(row([...slow, ...positions(2_100, 900).poll(2_000)], 2_100).health).toBe('catchingUp');
  });

  it('ignores a just-started server whose Raft group is not running yet', () => {
    const known = three.changeStream('S', { config: true });
    const leaderless = known.changeStream('S', { leader: null });
    const alone = { leader: serverName('n3'), raftGroup: null, replicas: [] };
    const started = telling(leaderless, 4_000, (name, { group }) =>
      name === 'n3' && group ? { group: { ...group, ...alone } } : {},
    );
    const replay = new Replay();
    replay.then(100, known.poll(0));
    replay.then(4_100, started);
    expect(replay.stream('S')).toMatchObject({ health: 'electing', group: { leadership: { last: 'n1' } } });
  });

  it('is not healthy when a replica missed a burst that its leader stored, whatever the burst rate', () => {
    const positions = (lastSeq: number, n3: number) => three.changeStream('S', { lastSeq, positions: { n3 } });
    const before = positions(100, 100).poll(0);
    expect(row([...before, ...positions(40_100, 100).poll(1_000)], 1_100).health).toBe('catchingUp');
    const slowly = row([...before, ...positions(40_100, 11_347).poll(1_000)], 1_100);
    expect(slowly.replicas.find(({ server }) => server === 'n3')).toMatchObject({
      mark: 'busy',
      store: { kind: 'behind', messages: 28_753 },
    });
  });
});

describe.for(['n1', 'n3'])('a stream whose server %s has not responded to the latest polls', (slow) => {
  const withoutSlow = (...times: readonly number[]) => {
    const others = peers.filter((name) => name !== slow);
    const replies = times.flatMap((ms) => others.map((name) => three.placementOf(name, ms)));
    const now = Math.max(...times);
    return row([...three.poll(0), ...replies, ...three.rollCall(now)], now + 100).health;
  };

  it('is healthy while two polls in quick succession are in progress', () => {
    expect(withoutSlow(5_000, 5_040)).toBe('healthy');
  });

  it('is unknown once that server has missed a whole poll, however quickly the next ones follow each other', () => {
    expect([withoutSlow(5_000, 10_000), withoutSlow(5_000, 10_000, 10_040)]).toEqual(['unknown', 'unknown']);
  });
});

describe('the leader of a stream', () => {
  it('is the most recently elected of several claimants, whichever responded last', () => {
    const own = (name: string, leaderSince: number) =>
      three.changeStream('S', { leader: name, leaderSince }).placementOf(name, 20);
    const both = row([...three.liveness(0), ...three.statsz(10), own('n1', 10), own('n2', 20), own('n3', 5)]);
    expect(both.group.leadership).toEqual({ kind: 'led', by: 'n2', since: 20 });
  });

  it('is remembered while there is no leader', () => {
    const dead = then(three.changeStream('S', { leader: 'n2' }), three.changeStream('S', { leader: 'n2' }).kill('n2'));
    expect(dead.group.leadership).toEqual({ kind: 'electing', last: 'n2', since: at(20) });
  });

  it('is missing since the last record if no server ever claimed leadership', () => {
    const named = three.changeStream('S', { leader: 'n9' });
    expect(row(named.poll(0)).group.leadership).toEqual({ kind: 'electing', last: 'n9', since: at(20) });
  });

  it('is missing since the last observed leader, not since an earlier leader died', () => {
    const led = three.kill('n1').changeStream('S', { leader: 'n2' });
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(1_200_100, led.poll(1_200_000));
    replay.then(1_202_100, led.changeStream('S', { leader: null }).poll(1_202_000));
    expect(replay.stream('S')?.group.leadership).toEqual({ kind: 'electing', last: 'n2', since: at(1_202_020) });
  });

  it('keeps the time it was lost across many polls', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    for (const ms of [2_000, 4_000, 6_000]) replay.then(ms + 100, three.changeStream('S', { leader: null }).poll(ms));
    expect(replay.stream('S')?.group.leadership).toEqual({ kind: 'electing', last: 'n1', since: at(2_020) });
  });
});

describe('the state of a stream', () => {
  it("is the leader's, even if a follower's own response is further ahead", () => {
    const ahead = three.changeStream('S', { positions: { n2: 150 } });
    expect(row(ahead.poll(0))).toMatchObject({ state: { lastSeq: 100 }, asOf: at(20) });
  });

  it("is the most advanced responding replica's when there is no leader", () => {
    const leaderless = three.changeStream('S', { leader: null, positions: { n2: 150, n3: 120 } });
    expect(row(leaderless.poll(0)).state?.lastSeq).toBe(150);
    expect(then(leaderless, leaderless.kill('n2')).state?.lastSeq).toBe(120);
  });

  it('is the last known state when no server reports it', () => {
    const alone = three.withStream('S', ['n3']);
    expect(then(alone, alone.kill('n3'))).toMatchObject({
      source: 'remembered',
      state: { lastSeq: 100 },
      asOf: at(20),
      replicas: [{ server: 'n3', role: 'single', state: { lastSeq: 100 }, asOf: at(20) }],
    });
  });

  it('becomes stalled after a while if its upstream was never seen, even with no other change', () => {
    const mirror = { name: 'ORIGIN', lag: 0, active: null, error: null };
    const led = three.changeStream('S', { leaderSince: at(0) + clockSkew });
    const replay = new Replay();
    const intake = (ms: number) => {
      replay.then(
        ms + 100,
        telling(led, ms, () => ({ mirror })),
      );
      return replay.stream('S')?.intake;
    };
    expect([2_000, 7_000, 12_000].map(intake)).toEqual(['open', 'open', 'stalled']);
  });

  it('takes the mirror and sources from the same record', () => {
    const mirror = { name: 'ORIGIN', lag: 5, active: 100, error: null };
    const reported = row(telling(three, 0, (name) => (name === 'n1' ? { mirror, sources: [mirror] } : {})));
    expect(reported).toMatchObject({ mirror, sources: [mirror] });
    const byFollower = row(telling(three, 0, (name) => (name === 'n2' ? { mirror } : {})));
    expect(byFollower).toMatchObject({ mirror: null, sources: [] });
  });

  it('takes the cluster from the group, or else from the server that holds it', () => {
    expect(row(three.poll(0)).cluster).toBe('C1');
    const bare = telling(three.withStream('S', ['n1']).changeServer('n1', { cluster: 'C9' }), 0, () => ({
      group: null,
    }));
    expect(row(bare).cluster).toBe('C9');
  });
});

describe('the configuration of a stream', () => {
  const configured = (replicas: number) => three.changeStream('S', { config: true, replicas });

  it('is the newest reported by any replica', () => {
    const older = configured(5).placementOf('n2', 5);
    expect(row([older, ...configured(3).poll(0)]).config).toEqual(streamConfig({ name: 'S', replicas: 3 }));
    const newer = configured(5).placementOf('n2', 50);
    expect(row([...configured(3).poll(0), newer]).configuredReplicas).toBe(5);
  });

  it('is not inherited from an earlier stream of the same name', () => {
    const reborn = row([...configured(3).poll(0), ...three.changeStream('S', { created: 900 }).poll(1_000)], 1_100);
    expect(reborn).toMatchObject({ config: null, configuredReplicas: null, created: serverMs(900) });
  });

  it('has the restore time as creation time, even while the replica that received the backup leads and reports the original time', () => {
    const reported = (server: string) => ({ created: serverMs(server === 'n1' ? 100 : 900) });
    const led = row(telling(three, 0, reported));
    const handedOver = row(telling(three.changeStream('S', { leader: 'n2' }), 0, reported));
    expect([led.created, handedOver.created]).toEqual([900, 900]);
  });

  it('has the creation time reported on this connection, not on an earlier one', () => {
    const before = telling(three, 0, () => ({ created: serverMs(900) }));
    const lost: Observation = { kind: 'link', at: at(1_000), link: 'reconnecting' };
    const now = telling(three, 2_000, () => ({ created: serverMs(100) })).filter(
      (observation) => observation.kind !== 'placement' || observation.reply.server.name === 'n1',
    );
    expect(row([...before, lost, { ...lost, at: at(1_500), link: 'live' }, ...now], 2_100).created).toBe(100);
  });

  it('is remembered only as far as the replica count', () => {
    const replay = new Replay();
    replay.then(100, configured(3).poll(0));
    const later = new Replay(replay.picture.inventory);
    later.then(100, three.kill('n2', 'n3').poll(0));
    expect(later.stream('S')).toMatchObject({ config: null, configuredReplicas: 3, health: 'noQuorum' });
  });
});

describe('the replicas of a stream', () => {
  it('get their indicators from the leader, its peer rows and their own reports', () => {
    const rows = { n2: { lag: 4, current: false }, n3: { active: 5_000 } };
    const stream = row(three.changeStream('S', { rows, positions: { n2: 60 } }).poll(0));
    expect(replicaOf(stream, 'n1')).toMatchObject({
      role: 'leader',
      contact: { kind: 'self' },
      log: { kind: 'leader' },
      store: { kind: 'leader' },
      mark: 'ok',
    });
    expect(replicaOf(stream, 'n2')).toMatchObject({
      role: 'follower',
      contact: { kind: 'fresh' },
      log: { kind: 'behind', entries: 4 },
      store: { kind: 'behind', messages: 40 },
      mark: 'busy',
    });
    expect(replicaOf(stream, 'n3')).toMatchObject({ contact: { kind: 'late' }, mark: 'busy' });
  });

  it('without a leader have their own position, no indicators, and wait for an election', () => {
    const stream = row(three.changeStream('S', { leader: null, positions: { n2: 60 } }).poll(0));
    expect(replicaOf(stream, 'n2')).toMatchObject({
      role: 'unknown',
      contact: { kind: 'unknown' },
      log: { kind: 'unknown' },
      store: { kind: 'unknown' },
      mark: 'busy',
      state: { lastSeq: 60 },
    });
  });

  it('reported only by the leader are unknown until their own server reports', () => {
    const stream = row([live(), ...three.liveness(0), ...three.statsz(10), three.placementOf('n1', 20)]);
    expect(replicaOf(stream, 'n2')).toMatchObject({
      role: 'follower',
      contact: { kind: 'fresh' },
      store: { kind: 'unknown' },
      mark: 'unknown',
      state: null,
      asOf: null,
    });
    expect(stream.health).toBe('unknown');
  });

  it('with unknown names come last and never count toward quorum', () => {
    const ghost = { name: null, peer: peerOf('old'), active: 100 };
    const stream = row(
      three
        .changeStream('S', { rows: { n3: ghost } })
        .poll(0)
        .filter((it) => it.kind !== 'placement' || it.reply.server.name !== 'n3'),
    );
    expect(stream.replicas.at(-1)).toMatchObject({ server: null, presence: { kind: 'neverHeard' }, mark: 'unknown' });
    expect(stream.group.quorum).toEqual({ have: 2, need: 2, of: 3 });
  });

  it('with unknown names are counted without a leader too', () => {
    const stream = row(three.killAndForget('n2', 'n3').changeStream('S', { leader: null }).poll(0));
    expect(stream.replicas.map(({ server, peer }) => server ?? peer)).toEqual(['n1', peerOf('n2'), peerOf('n3')]);
    expect(stream.group.quorum).toEqual({ have: 1, need: 2, of: 3 });
  });

  it('on an unresponsive server lag by at most what was written since', () => {
    const written = three.changeStream('S', { lastSeq: 130 });
    expect(replicaOf(then(three, written.kill('n2')), 'n2')).toMatchObject({
      presence: { kind: 'silent' },
      store: { kind: 'atMost', messages: 30, asOf: at(20) },
      state: streamState(100),
      mark: 'unknown',
    });
  });

  it('that the leader does not list do not count toward quorum', () => {
    const two = three.changeStream('S', { on: ['n1', 'n2'] });
    const replies = (ms: number) => [two.placementOf('n1', ms), three.placementOf('n3', ms)];
    const dead = two.kill('n2');
    const stream = row(
      [...two.poll(0), ...replies(50), ...dead.rollCall(2_000), ...dead.statsz(2_010), ...replies(2_020)],
      2_100,
    );
    expect(stream.replicas.map(({ server }) => server)).toEqual(['n1', 'n2', 'n3']);
    expect(stream).toMatchObject({ health: 'noQuorum', group: { quorum: { have: 1, need: 2, of: 2 } } });
  });

  it('that their server does not report count only while the leader has contact', () => {
    const denied = (active: number) => {
      const listed = three.changeStream('S', { rows: { n3: { active } } });
      const replies = ['n1', 'n2'].map((name) => listed.placementOf(name, 20));
      return row([
        ...three.liveness(0),
        ...three.statsz(10),
        ...replies,
        three.withoutStream('S').placementOf('n3', 20),
      ]);
    };
    expect(denied(300).group.quorum.have).toBe(3);
    expect(denied(3_000).group.quorum.have).toBe(2);
  });
});

describe('the clock of a stream', () => {
  it('is shifted by as much as its server is ahead of the browser', () => {
    expect(row(three.poll(0)).clockShift).toBe(-clockSkew);
  });

  it('keeps its shift while no server of the stream responds', () => {
    const single = three.withStream('S', ['n3']);
    expect(then(single, single.kill('n3')).clockShift).toBe(-clockSkew);
  });
});
