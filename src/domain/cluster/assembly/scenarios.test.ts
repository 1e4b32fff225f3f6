import { describe, expect, it } from 'vitest';
import { aCluster, at, clockSkew, live, streamConfig } from '#testing/builders.ts';
import { modelOf, Replay, streamIn } from '#testing/replay.ts';
import { accountId, domainName, peerId, serverName, streamName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { Observation } from '#domain/replies/observation.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('ORDERS', ['n1', 'n2', 'n3']);
const hub = domainName('');
const access = (ms: number): Observation => ({
  kind: 'access',
  at: at(ms),
  account: accountId('APP'),
  access: 'prefix',
});
const names = (ms: number, ...list: string[]): Observation => ({
  kind: 'names',
  at: at(ms),
  account: accountId('APP'),
  names: list.map(streamName),
});
const presence = (replay: Replay, name: string) => replay.model.servers.get(serverName(name))?.presence;

describe('a graceful stop', () => {
  it('is detected immediately and distinguished from a crash', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(600, [three.departureOf('n2', 500)]);
    expect(presence(replay, 'n2')).toEqual({ kind: 'silent', since: at(500), announced: 'shutdown' });
    expect(replay.stream('ORDERS')).toMatchObject({ health: 'reduced', spare: 0 });
  });

  it('ends when the server has restarted', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(600, [three.departureOf('n2', 500)]);
    replay.then(2_100, three.restart('n2', 1_900).poll(2_000));
    expect(presence(replay, 'n2')).toEqual({ kind: 'answering' });
    expect(replay.model.servers.get(serverName('n2'))?.id).toBe('n2-run2');
  });
});

describe('a server that is frozen and resumed', () => {
  it('is not responding after two missed polls and back with its first response', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(2_100, three.kill('n3').rollCall(2_000));
    expect(presence(replay, 'n3')).toMatchObject({ kind: 'silent', announced: null });
    expect(replay.stream('ORDERS')).toMatchObject({ health: 'reduced', group: { leadership: { kind: 'led' } } });
    const frozen = replay.stream('ORDERS')?.replicas.find(({ server }) => server === 'n3');
    expect(frozen).toMatchObject({ mark: 'unknown', contact: { kind: 'unknown' }, store: { kind: 'unknown' } });
    replay.then(4_100, three.poll(4_000));
    expect(replay.stream('ORDERS')).toMatchObject({ health: 'healthy', mark: 'ok' });
  });

  it("has an upper bound on its replica's lag, as of its last report", () => {
    const written = three.changeStream('ORDERS', { lastSeq: 160 }).kill('n3');
    const model = modelOf([...three.poll(0), ...written.poll(2_000)], 2_100);
    const replica = streamIn(model, 'ORDERS')?.replicas.find(({ server }) => server === 'n3');
    expect(replica?.store).toEqual({ kind: 'atMost', messages: 60, asOf: at(20) });
    expect(replica?.log).toEqual({ kind: 'unknown', lastEntries: null });
  });
});

describe('the Raft log lag of a dead server', () => {
  function lagsOf(dead: string, leader: string, active: number | null) {
    const row = { lag: 52, current: false, active };
    const later = three
      .kill(dead)
      .changeStream('ORDERS', { leader, rows: { [dead]: row } })
      .withMetaLeader(leader)
      .withMetaRow(dead, row);
    const model = modelOf([...three.poll(0), ...later.poll(14_000)], 14_100);
    const peers = [...streamIn(model, 'ORDERS')!.replicas, ...model.metas.get(hub)!.peers];
    return peers.filter(({ server }) => server === dead).map(({ log }) => log);
  }

  it.each([
    ['the former leader', 'n1', null],
    ['the former leader, whose last contact 2.10 keeps', 'n1', 14_000],
    ['a follower of the former leader', 'n3', 14_000],
  ])('is unknown for %s', (_, dead, active) => {
    expect(lagsOf(dead, 'n2', active)).toMatchObject([{ lastEntries: null }, { lastEntries: null }]);
  });

  it('is known to the leader that it followed', () => {
    expect(lagsOf('n3', 'n1', 14_000)).toMatchObject([{ lastEntries: 52 }, { lastEntries: 52 }]);
  });
});

describe('a new connection', () => {
  const redialled = () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(3_000, [{ kind: 'link', at: at(3_000), link: 'reconnecting' }]);
    replay.then(3_200, [live(3_200)]);
    return replay;
  };

  it('does not treat a server as responding if it was only seen on the old connection', () => {
    const replay = redialled();
    expect(presence(replay, 'n1')).toEqual({ kind: 'unknown' });
    expect(replay.stream('ORDERS')).toMatchObject({ health: 'unknown', mark: 'unknown' });
    replay.then(4_300, three.kill('n1').poll(3_300));
    expect(presence(replay, 'n1')).toMatchObject({ kind: 'silent' });
    expect(presence(replay, 'n2')).toEqual({ kind: 'answering' });
  });

  it('marks each server as responding on its own first response', () => {
    const replay = redialled();
    replay.then(3_300, three.statsz(3_250).slice(0, 1));
    expect(['n1', 'n2'].map((name) => presence(replay, name)?.kind)).toEqual(['answering', 'unknown']);
  });

  it('is not assumed when the connection was only stale', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(3_000, [{ kind: 'link', at: at(3_000), link: 'stale' }], [live(3_100)]);
    expect(presence(replay, 'n1')).toEqual({ kind: 'answering' });
  });
});

describe('a restart', () => {
  it('keeps streams that the restarted server does not list yet as unknown, not lost', () => {
    const cluster = three.withStream('LOCAL', ['n2']);
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    const starting = cluster.restart('n2', 1_500).withoutStream('LOCAL');
    replay.then(2_100, starting.poll(2_000));
    replay.then(4_100, starting.poll(4_000));
    expect(replay.stream('LOCAL')).toMatchObject({ source: 'remembered', health: 'unknown', mark: 'unknown' });
    replay.then(6_100, cluster.restart('n2', 1_500).poll(6_000));
    expect(replay.stream('LOCAL')).toMatchObject({ source: 'reported', health: 'healthy' });
  });

  it('does not take a server that is back for a leader before it has reported its streams again', () => {
    const cluster = three.withStream('LOCAL', ['n2']);
    const restarted = cluster.restart('n1', 3_500).restart('n2', 3_500);
    const replay = new Replay();
    const marks = () => [replay.stream('ORDERS')?.mark, replay.stream('LOCAL')?.mark];
    replay.then(100, cluster.poll(0));
    replay.then(3_100, cluster.kill('n1').kill('n2').rollCall(2_000));
    expect(marks()).toEqual(['crit', 'crit']);
    replay.then(4_100, restarted.liveness(4_000));
    expect(marks()).toEqual(['unknown', 'unknown']);
    replay.then(4_300, restarted.placement(4_200));
    expect(marks()).toEqual(['ok', 'ok']);
  });

  it('drops a stream once its server has been up for a minute and responded twice without it', () => {
    const cluster = three.withStream('LOCAL', ['n2']);
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    replay.then(2_100, three.poll(2_000));
    expect(replay.stream('LOCAL')).toMatchObject({ flux: 'going' });
    replay.then(4_100, three.poll(4_000));
    expect(replay.stream('LOCAL')).toBeUndefined();
    expect(replay.picture.inventory.blocks.get('\nAPP')?.has(streamName('LOCAL'))).toBe(false);
  });

  it("ignores a late response from the old process that arrives after the new one's first", () => {
    const late = three.placementOf('n2', 1_000);
    const model = modelOf(
      [...three.restart('n2', 1_500).poll(2_000), { ...late, at: at(2_050) } as Observation],
      2_100,
    );
    expect(model.servers.get(serverName('n2'))?.id).toBe('n2-run2');
  });
});

describe('a page opened after the kill', () => {
  const cluster = three.withStream('LOCAL', ['n2']).kill('n2');

  it("knows the dead server's stream only from STREAM.NAMES, and marks it unavailable", () => {
    const model = modelOf([...cluster.poll(0), access(1), names(10, 'ORDERS', 'LOCAL')], 100);
    expect(streamIn(model, 'LOCAL')).toMatchObject({
      source: 'named',
      health: 'unreachable',
      mark: 'crit',
      replicas: [],
    });
    expect(model.summary).toMatchObject({ unreachable: 1, streams: 2, unseenAccounts: [] });
  });

  it('marks a name that is newer than the placement data as unknown at worst', () => {
    const model = modelOf([...cluster.poll(0), access(1), names(90, 'ORDERS', 'NEW')], 100);
    expect(streamIn(model, 'NEW')).toMatchObject({ source: 'named', health: 'unknown', mark: 'unknown' });
  });

  it('hides a name that every server has since reported not having', () => {
    const model = modelOf([...three.poll(0), access(1), names(10, 'ORDERS', 'LOCAL')], 100);
    expect(streamIn(model, 'LOCAL')).toBeUndefined();
  });

  it('marks the streams of an account without access as unknown', () => {
    const model = modelOf(cluster.poll(0), 100);
    expect(model.accounts.get(accountId('APP'))).toMatchObject({ streams: 'unknown', access: 'unknown' });
    expect(model.summary).toMatchObject({ unseenAccounts: ['APP'] });
  });

  it('does not treat names from before the outage as a complete list', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0), [access(1), names(2, 'ORDERS')]);
    expect(replay.model.accounts.get(accountId('APP'))?.streams).toBe('complete');
    replay.then(2_100, three.kill('n2').poll(2_000));
    expect(replay.model.accounts.get(accountId('APP'))?.streams).toBe('unknown');
    replay.then(2_200, [names(2_150, 'ORDERS')]);
    expect(replay.model.accounts.get(accountId('APP'))?.streams).toBe('complete');
  });

  it('shows the dead server as a never-seen peer and counts its vote', () => {
    const model = modelOf(cluster.poll(0), 100);
    expect(model.servers.get(serverName('n2'))).toMatchObject({ presence: { kind: 'neverHeard' }, mark: 'unknown' });
    expect(model.metas.get(hub)).toMatchObject({ quorum: { have: 2, need: 2, of: 3 }, mark: 'warn' });
    expect(model.metas.get(hub)?.peers.find(({ server }) => server === 'n2')).toMatchObject({ ghost: true });
  });
});

describe('a stream deleted while its server is not responding', () => {
  const cluster = three.withStream('LOCAL', ['n2']);
  const opened = () => {
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    replay.then(2_100, cluster.kill('n2').poll(2_000));
    expect(replay.stream('LOCAL')).toMatchObject({ health: 'unreachable' });
    return replay;
  };

  it('stays unavailable however often the others respond without it', () => {
    const replay = opened();
    for (let ms = 4_000; ms < 30_000; ms += 2_000) replay.then(ms + 100, cluster.kill('n2').poll(ms));
    expect(replay.stream('LOCAL')).toMatchObject({ health: 'unreachable', source: 'remembered' });
  });

  it('is removed by a newer complete list for its account that omits it', () => {
    const replay = opened();
    replay.then(2_200, [access(2_110), names(2_120, 'ORDERS')]);
    expect(replay.stream('LOCAL')).toBeUndefined();
    expect(replay.stream('ORDERS')).toBeDefined();
  });

  it('is removed by the deletion advisory', () => {
    const replay = opened();
    const stream = streamName('LOCAL');
    const base = { kind: 'assetChanged', time: null, account: accountId('APP'), stream, action: 'deleted' } as const;
    const advisory = { ...base, id: 'a1', consumer: null };
    replay.then(2_200, [
      { kind: 'advisory', at: at(2_150), advisory: { ...advisory, id: 'c', consumer: null, action: 'updated' } },
    ]);
    expect(replay.stream('LOCAL')).toBeDefined();
    replay.then(2_250, [{ kind: 'advisory', at: at(2_200), advisory }]);
    expect(replay.stream('LOCAL')).toBeUndefined();
  });
});

describe('two domains behind one system account', () => {
  const cluster = three
    .withServer('leaf1', { domain: 'EDGE', cluster: 'EDGE' })
    .withServer('leaf2', { domain: 'EDGE', cluster: 'EDGE' })
    .withServer('leaf3', { domain: 'EDGE', cluster: 'EDGE' })
    .withStream('EDGE_ORDERS', ['leaf1', 'leaf2', 'leaf3']);
  const model = modelOf(cluster.poll(0), 100);

  it('are two meta groups with a leader each, not a split brain', () => {
    expect([...model.metas.values()].map(({ domain, leadership, quorum }) => ({ domain, leadership, quorum }))).toEqual(
      [
        { domain: '', leadership: { kind: 'led', by: 'n1', since: null }, quorum: { have: 3, need: 2, of: 3 } },
        { domain: 'EDGE', leadership: { kind: 'led', by: 'leaf1', since: null }, quorum: { have: 3, need: 2, of: 3 } },
      ],
    );
  });

  it('keep their streams apart', () => {
    expect(streamIn(model, 'EDGE_ORDERS', 'EDGE')).toMatchObject({ health: 'healthy' });
    expect(streamIn(model, 'EDGE_ORDERS')).toBeUndefined();
  });

  it('are not confused by a name list that covers only the hub', () => {
    const replay = new Replay();
    replay.then(100, cluster.poll(0), [access(1)]);
    const dead = cluster.kill('leaf1', 'leaf2', 'leaf3');
    replay.then(2_100, dead.poll(2_000), [names(2_050, 'ORDERS')]);
    expect(replay.stream('EDGE_ORDERS', 'EDGE')).toMatchObject({ health: 'unreachable' });
  });
});

describe('a server that was removed', () => {
  it('leaves the model only once the leader no longer lists it', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(2_100, three.kill('n3').poll(2_000));
    expect(replay.model.servers.has(serverName('n3'))).toBe(true);
    const peers = three
      .kill('n3')
      .withMembers(['n1', 'n2'])
      .changeStream('ORDERS', { on: ['n1', 'n2'] });
    replay.then(4_100, peers.poll(4_000));
    expect(replay.model.servers.has(serverName('n3'))).toBe(false);
    expect(replay.model.metas.get(hub)).toMatchObject({ quorum: { have: 2, need: 2, of: 2 }, mark: 'ok' });
  });

  it('is shown as not a peer if it is still running', () => {
    const model = modelOf(three.withMembers(['n1', 'n2']).poll(0), 100);
    expect(model.servers.get(serverName('n3'))).toMatchObject({ metaRole: 'notMember', mark: 'warn' });
    expect(model.metas.get(hub)?.quorum).toEqual({ have: 2, need: 2, of: 2 });
  });

  it('is a peer without a server if its name is unknown', () => {
    const ghost = { name: null, peer: peerId('x1y2z3a4'), active: null, current: false };
    const cluster = three.withMembers(['n1', 'n2', 'n3', 'old']).withMetaRow('old', ghost);
    const model = modelOf(cluster.poll(0), 100);
    const vote = model.metas.get(hub)?.peers.find(({ peer }) => peer === ghost.peer);
    expect(vote).toMatchObject({ server: null, ghost: true, mark: 'unknown', presence: { kind: 'neverHeard' } });
    expect(model.metas.get(hub)?.quorum).toEqual({ have: 3, need: 3, of: 4 });
  });
});

describe('reports from non-leaders', () => {
  it('are ignored, because lag without a leader is meaningless', () => {
    const cluster = three.changeStream('ORDERS', { leader: null });
    const replicas = streamIn(modelOf(cluster.poll(0), 100), 'ORDERS')?.replicas;
    expect(replicas?.map(({ role, log, contact }) => [role, log, contact])).toEqual(
      Array.from({ length: 3 }, () => ['unknown', { kind: 'unknown', lastEntries: null }, { kind: 'unknown' }]),
    );
  });

  it('do not make a server leader just because all others name it', () => {
    const cluster = three.changeStream('ORDERS', { leader: 'n9', on: ['n1', 'n2', 'n3'] });
    expect(streamIn(modelOf(cluster.poll(0), 100), 'ORDERS')).toMatchObject({
      health: 'electing',
      group: { leadership: { kind: 'electing', last: 'n9' } },
    });
  });

  it('do not yield a peer list when followers have none, as in 2.10', () => {
    const old = three.changeServer('n2', { version: '2.10.27' }).changeServer('n3', { version: '2.10.27' });
    const healthy = modelOf(old.changeServer('n1', { version: '2.10.27' }).poll(0), 100);
    expect(healthy.metas.get(hub)).toMatchObject({ quorum: { have: 3, need: 2, of: 3 }, mark: 'ok' });
  });

  it('still give the size of a leaderless 2.10 group', () => {
    const all = three.withServers('n4', 'n5');
    const old = ['n1', 'n2', 'n3', 'n4', 'n5'].reduce(
      (cluster, name) => cluster.changeServer(name, { version: '2.10.27' }),
      all,
    );
    const model = modelOf(old.kill('n3', 'n4', 'n5').withMetaLeader(null).poll(0), 100);
    expect(model.metas.get(hub)).toMatchObject({ mark: 'crit', quorum: { have: 2, need: 3, of: 5 } });
  });
});

describe('two servers that both claim to lead a stream', () => {
  it('are resolved in favor of the more recently elected one', () => {
    const mine = three.changeStream('ORDERS', { leader: 'n1', leaderSince: 10 });
    const theirs = three.changeStream('ORDERS', { leader: 'n2', leaderSince: 20 });
    const replies = [theirs.placementOf('n2', 5), mine.placementOf('n1', 6), mine.placementOf('n3', 7)];
    const model = modelOf([...replies, ...three.statsz(8), ...three.liveness(9)], 100);
    expect(streamIn(model, 'ORDERS')?.group.leadership).toMatchObject({ kind: 'led', by: 'n2' });
  });
});

describe('a replica behind its leader', () => {
  it('is catching up, with lag in messages separate from lag in entries', () => {
    const rows = { n3: { lag: 43, current: false } };
    const early = three.changeStream('ORDERS', { lastSeq: 1_000, positions: { n3: 100 }, rows });
    const later = three.changeStream('ORDERS', { lastSeq: 1_000, positions: { n3: 500 }, rows });
    const model = modelOf([...early.poll(0), ...later.poll(2_000)], 2_100);
    const stream = streamIn(model, 'ORDERS');
    expect(stream).toMatchObject({ health: 'catchingUp', mark: 'busy', spare: 1 });
    expect(stream?.replicas.find(({ server }) => server === 'n3')).toMatchObject({
      log: { kind: 'behind', entries: 43 },
      store: { kind: 'behind', messages: 500, catchUp: { share: 0.5, rate: 200, left: 2_500 } },
      mark: 'busy',
    });
  });

  it('counts positions beyond 2^53 exactly', () => {
    const top = 2n ** 63n;
    const cluster = three.changeStream('ORDERS', {
      lastSeq: top,
      positions: { n3: top - 3n },
      rows: { n3: { lag: 1 } },
    });
    const stream = streamIn(modelOf(cluster.poll(0), 100), 'ORDERS');
    expect(stream?.state?.lastSeq).toBe(top);
    expect(stream?.replicas.find(({ server }) => server === 'n3')?.store).toMatchObject({ messages: 3 });
  });

  it('degrades the stream once the leader loses contact, although its server responds', () => {
    const cut = three.changeStream('ORDERS', { rows: { n3: { active: 15_000 } } });
    expect(streamIn(modelOf(cut.poll(0), 100), 'ORDERS')).toMatchObject({ health: 'reduced', mark: 'warn' });
  });

  it('that is only assigned is pending, has no vote and counts as catching up', () => {
    const scaled = three
      .withServer('n4')
      .withMetaLeader('n1')
      .changeStream('ORDERS', { on: ['n1', 'n2', 'n3', 'n4'], rows: { n4: { pending: true, active: null } } });
    const stream = streamIn(modelOf(scaled.poll(0), 100), 'ORDERS');
    expect(stream).toMatchObject({ health: 'catchingUp', group: { quorum: { have: 3, need: 2, of: 3 } } });
    expect(stream?.replicas.find(({ server }) => server === 'n4')?.role).toBe('pending');
  });
});

describe('a poll in progress', () => {
  const at_ = (lastSeq: number) => three.changeStream('ORDERS', { lastSeq });
  const stores = (replay: Replay) => replay.stream('ORDERS')?.replicas.map(({ store }) => store.kind);

  it.each([
    ['the leader', ['n1', 'n2', 'n3']],
    ['a follower', ['n3', 'n2', 'n1']],
  ])('does not mistake messages stored since the last poll for lag when %s responds first', (_, order) => {
    const replay = new Replay();
    replay.then(100, at_(1_000).poll(0));
    // Steady writes until now. The followers responded slightly later than their leader.
    const [first, ...rest] = ['n1', 'n2', 'n3'].map((name) =>
      at_(1_500).placementOf(name, name === 'n1' ? 5_000 : 5_060),
    );
    replay.then(5_100, at_(1_500).liveness(5_000), first ? [first] : [], rest);
    for (const [index, name] of order.entries()) {
      replay.then(10_100 + index, [at_(9_000).placementOf(name, 10_020 + 30 * index)]);
      expect(stores(replay)).toEqual(['leader', 'complete', 'complete']);
      expect(replay.stream('ORDERS')?.health).toBe('healthy');
    }
  });

  it('does not show a lagging replica as in sync before the leader responds', () => {
    const replay = new Replay();
    const behind = (lastSeq: number, n3: number) =>
      three.changeStream('ORDERS', { lastSeq, positions: { n3 }, rows: { n3: { lag: 7, current: false } } });
    replay.then(100, behind(1_000, 400).poll(0));
    replay.then(5_100, behind(2_000, 1_400).poll(5_000));
    replay.then(10_100, [behind(3_000, 2_400).placementOf('n3', 10_000)]);
    expect(replay.stream('ORDERS')?.replicas[2]?.store).toMatchObject({ kind: 'behind', messages: 600 });
  });

  it('trusts the leader that nothing is missing when it has responded twice', () => {
    const replay = new Replay();
    replay.then(100, at_(1_000).poll(0));
    replay.then(2_100, at_(1_000).poll(2_000));
    replay.then(4_100, [at_(5_000).placementOf('n1', 4_000), at_(5_000).placementOf('n1', 4_040)]);
    expect(stores(replay)).toEqual(['leader', 'complete', 'complete']);
  });
});

describe('a server that responds to liveness checks but no longer to stream requests', () => {
  /** The other servers are polled every 2 s and keep storing messages. */
  const hung = (hanging: string, seconds: number, lastSeq: (ms: number) => number) => {
    const replay = new Replay();
    for (const ms of [0, 2_000]) replay.then(ms + 100, three.poll(ms));
    for (let ms = 4_000; ms <= seconds * 1_000; ms += 2_000) {
      const now = three.changeStream('ORDERS', { lastSeq: lastSeq(ms) });
      const seen = ['n1', 'n2', 'n3'].filter((name) => name !== hanging).map((name) => now.placementOf(name, ms + 20));
      replay.then(ms + 100, now.liveness(ms), now.statsz(ms), seen);
    }
    return replay;
  };
  const replica = (replay: Replay, name: string) =>
    replay.stream('ORDERS')?.replicas.find(({ server }) => server === name);

  it('no longer has its replica shown as in sync', () => {
    const replay = hung('n3', 10, (ms) => 100 + ms);
    expect(presence(replay, 'n3')?.kind).toBe('answering');
    expect(replica(replay, 'n3')).toMatchObject({
      mark: 'unknown',
      store: { kind: 'atMost', messages: 10_000, asOf: at(2_020) },
    });
    expect(replica(replay, 'n2')).toMatchObject({ mark: 'ok', store: { kind: 'complete' } });
    expect(replay.stream('ORDERS')?.health).toBe('unknown');
  });

  it('is not shown as in sync even without new messages, until it responds again', () => {
    const replay = hung('n3', 10, () => 100);
    expect(replica(replay, 'n3')).toMatchObject({ mark: 'unknown', store: { kind: 'unknown' } });
    replay.then(12_100, three.poll(12_000));
    expect(replica(replay, 'n3')).toMatchObject({ mark: 'ok', store: { kind: 'complete' } });
    expect(replay.stream('ORDERS')?.health).toBe('healthy');
  });

  it('is not used as the reference for lag if it is the leader', () => {
    const replay = hung('n1', 10, (ms) => 100 + ms);
    for (const name of ['n2', 'n3'])
      expect(replica(replay, name)).toMatchObject({ mark: 'unknown', store: { kind: 'unknown' } });
  });
});

describe('a stream with fewer peers than configured', () => {
  it('is degraded according to its configuration', () => {
    const cluster = three.changeStream('ORDERS', { on: ['n1', 'n2'], replicas: 3, config: true });
    expect(streamIn(modelOf(cluster.poll(0), 100), 'ORDERS')).toMatchObject({
      health: 'reduced',
      configuredReplicas: 3,
      spare: 0,
    });
  });

  it('keeps its configuration through responses that omit it, but not when recreated', () => {
    const known = modelOf([...three.changeStream('ORDERS', { config: true }).poll(0), ...three.poll(2_000)], 2_100);
    expect(streamIn(known, 'ORDERS')?.config).toEqual(streamConfig({ name: 'ORDERS', replicas: 3 }));
    const reborn = three.changeStream('ORDERS', { created: 1_500 });
    const after = modelOf([...three.changeStream('ORDERS', { config: true }).poll(0), ...reborn.poll(2_000)], 2_100);
    expect(streamIn(after, 'ORDERS')).toMatchObject({ config: null, created: 1_500 });
  });
});

describe('a peer without its own record', () => {
  const without = (change: (on: string) => Observation | null): readonly Observation[] => [
    ...three.liveness(0),
    ...three.statsz(10),
    ...['n1', 'n2', 'n3'].flatMap((name) => change(name) ?? []),
  ];
  const denies = (name: string) => (name === 'n3' ? three.withoutStream('ORDERS') : three).placementOf(name, 20);

  it('counts toward quorum while its server has not been polled yet', () => {
    const quiet = three.changeStream('ORDERS', { rows: { n3: { active: 5_000 } } });
    const model = modelOf(
      without((name) => (name === 'n3' ? null : quiet.placementOf(name, 20))),
      100,
    );
    expect(streamIn(model, 'ORDERS')?.group.quorum).toEqual({ have: 3, need: 2, of: 3 });
  });

  it('counts while the leader has contact, even if its server lists no replica, since responses are not simultaneous', () => {
    expect(streamIn(modelOf(without(denies), 100), 'ORDERS')?.group.quorum.have).toBe(3);
  });

  it('does not count when neither its server nor the leader knows about it', () => {
    const cut = three.changeStream('ORDERS', { rows: { n3: { active: 5_000 } } });
    const model = modelOf(
      without((name) => (name === 'n1' ? cut.placementOf(name, 20) : denies(name))),
      100,
    );
    expect(streamIn(model, 'ORDERS')).toMatchObject({ health: 'reduced', group: { quorum: { have: 2 } } });
  });
});

describe('late data', () => {
  it('completes a row when an older response has the configuration', () => {
    const replay = new Replay();
    replay.then(2_100, three.poll(2_000));
    replay.then(2_150);
    expect(replay.stream('ORDERS')?.config).toBeNull();
    replay.then(2_200, [three.changeStream('ORDERS', { config: true }).placementOf('n2', 1_000)]);
    expect(replay.stream('ORDERS')?.config).toMatchObject({ replicas: 3 });
  });

  it("removes a missing stream once its server's uptime is known", () => {
    const replay = new Replay();
    replay.then(100, three.withStream('LOCAL', ['n2']).placement(0), three.liveness(50));
    replay.then(4_200, three.placement(2_000), three.placement(4_000), three.liveness(4_100));
    expect(replay.stream('LOCAL')).toMatchObject({ source: 'remembered' });
    replay.then(4_300, three.statsz(4_250));
    expect(replay.stream('LOCAL')).toBeUndefined();
  });
});

describe('without a live connection', () => {
  it('all state is unknown, and the last values stay with their timestamps', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(
      5_000,
      [{ kind: 'link', at: at(4_000), link: 'reconnecting' }],
      three.kill('n1', 'n2', 'n3').liveness(4_100),
    );
    expect([...replay.model.servers.values()].map((server) => [server.presence.kind, server.mark])).toEqual(
      Array.from({ length: 3 }, () => ['unknown', 'unknown']),
    );
    expect(replay.stream('ORDERS')).toMatchObject({
      health: 'unknown',
      mark: 'unknown',
      spare: null,
      state: { lastSeq: 100 },
      asOf: at(20),
      group: { leadership: { kind: 'unknown', last: 'n1' }, quorum: { have: null, need: 2, of: 3 } },
    });
    expect(replay.model.metas.get(hub)).toMatchObject({ mark: 'unknown', leadership: { kind: 'unknown', last: 'n1' } });
    expect(replay.model.summary.mark).toBe('unknown');
  });

  it('a poll with no responses, or an interrupted one, says nothing about individual servers', () => {
    for (const round of [{ answered: [] }, { answered: three.kill('n2').up, interrupted: true }]) {
      const model = modelOf([...three.poll(0), ...three.liveness(2_000, round)], 2_100);
      expect(model.servers.get(serverName('n2'))?.presence).toEqual({ kind: 'answering' });
    }
  });

  it('old data expires to unknown', () => {
    expect(streamIn(modelOf(three.poll(0), 20_000), 'ORDERS')).toMatchObject({ health: 'unknown', mark: 'unknown' });
  });
});

describe('a standalone server', () => {
  it('leads its R1 streams and has no meta group', () => {
    const single = aCluster().withServer('solo').withStream('ALONE', ['solo']);
    const bare = single.poll(0).map((observation): Observation => {
      if (observation.kind === 'statsz') return { ...observation, reply: { ...observation.reply, meta: null } };
      if (observation.kind !== 'placement') return observation;
      const accounts = observation.reply.accounts.map((account) => ({
        ...account,
        streams: account.streams.map((stream) => ({ ...stream, group: null })),
      }));
      return { ...observation, reply: { ...observation.reply, meta: null, accounts } };
    });
    const model = modelOf(bare, 100);
    expect(model.metas.size).toBe(0);
    expect(streamIn(model, 'ALONE')).toMatchObject({
      health: 'healthy',
      group: { name: null, leadership: { kind: 'led', by: 'solo' }, quorum: { have: 1, need: 1, of: 1 } },
    });
  });
});

describe('servers', () => {
  it('have a message rate measured by their own clock between two STATSZ of the same process', () => {
    const model = modelOf([live(), ...three.statsz(0), ...three.statsz(10_000)], 10_100);
    expect(model.servers.get(serverName('n1'))).toMatchObject({ messageRate: { all: 1_000 }, loadAt: at(10_000) });
    const restarted = modelOf([...three.statsz(0), ...three.restart('n1', 5_000).statsz(10_000)], 10_100);
    expect(restarted.servers.get(serverName('n1'))?.messageRate).toBeNull();
  });

  it('count their leaderships, replicas and R1 streams', () => {
    const model = modelOf(three.withStream('LOCAL', ['n2']).poll(0), 100);
    expect(model.servers.get(serverName('n1'))).toMatchObject({
      leads: 1,
      replicaCount: 1,
      singleReplicaCount: 0,
      metaRole: 'leader',
    });
    expect(model.servers.get(serverName('n2'))).toMatchObject({
      leads: 1,
      replicaCount: 2,
      singleReplicaCount: 1,
      metaRole: 'member',
    });
  });

  it('report their start time by their own clock', () => {
    const model = modelOf(three.poll(0), 100);
    expect(model.servers.get(serverName('n1'))?.started).toBe(serverMs(at(-3_600_000) + clockSkew));
  });
});

describe('a responding server whose stream report cannot be read', () => {
  const unread = (observation: Observation) =>
    (observation.kind !== 'placement' && observation.kind !== 'summary') || observation.reply.server.name !== 'n1';
  const replay = new Replay();
  replay.then(100, three.withServers('n4').poll(0).filter(unread));

  it('may be the leader, so leadership is unknown rather than electing', () => {
    expect(presence(replay, 'n1')).toEqual({ kind: 'answering' });
    expect(replay.stream('ORDERS')).toMatchObject({
      health: 'unknown',
      mark: 'unknown',
      spare: null,
      group: { leadership: { kind: 'unknown', last: 'n1' } },
    });
    expect(replay.model.summary).toMatchObject({ electing: 0, unknown: 1, surviveOne: 0, uncertain: 1 });
  });

  it('has unknown replica and leader counts, while other servers count from zero', () => {
    const server = (name: string) => replay.model.servers.get(serverName(name));
    expect(server('n1')).toMatchObject({ leads: null, replicaCount: null, singleReplicaCount: null });
    expect(server('n2')).toMatchObject({ leads: 0, replicaCount: 1, singleReplicaCount: 0 });
    expect(server('n4')).toMatchObject({ leads: 0, replicaCount: 0, singleReplicaCount: 0 });
  });

  it('leaves the stream electing once it has reported that it is not the leader', () => {
    const later = new Replay();
    const without = three.changeStream('ORDERS', { leader: null });
    later.then(100, without.poll(0));
    expect(later.stream('ORDERS')).toMatchObject({ health: 'electing' });
  });
});

describe("a broken route between the page's server and another", () => {
  const cluster = three
    .withServers('n4', 'n5')
    .withMetaLeader('n1')
    .withStream('LED', ['n2', 'n3', 'n4'])
    .withStream('FOLLOWED', ['n3', 'n2', 'n4'])
    .withStream('ONLY', ['n2'])
    .withStream('BARE', ['n2', 'n5']);

  const seen = { active: 300, current: true };
  /** n2 keeps running, leading and storing, but its responses do not reach the page. */
  const cut = (others: typeof three) => {
    const replay = new Replay();
    replay.then(100, cluster.poll(0));
    for (let ms = 2_000; ms <= 12_000; ms += 2_000) replay.then(ms + 100, others.kill('n2').poll(ms));
    return (name: string) => replay.stream(name);
  };

  it('makes the state unknown rather than removing a leader or quorum', () => {
    const stream = cut(cluster.withMetaRow('n2', seen));
    expect(stream('LED')).toMatchObject({ health: 'unknown', group: { leadership: { kind: 'unknown', last: 'n2' } } });
    expect(stream('ONLY')).toMatchObject({ health: 'unknown', mark: 'unknown' });
    expect(stream('FOLLOWED')).toMatchObject({ group: { leadership: { kind: 'led', by: 'n3' }, quorum: { have: 3 } } });
    expect(cut(cluster.withMetaRow('n2', seen).kill('n5'))('BARE')?.group.quorum).toMatchObject({ have: null });
  });

  it('is distinguished from a dead server, which its leader has no contact with', () => {
    const stream = cut(cluster);
    expect(stream('LED')).toMatchObject({ health: 'electing' });
    expect(stream('ONLY')).toMatchObject({ health: 'unreachable' });
  });
});
