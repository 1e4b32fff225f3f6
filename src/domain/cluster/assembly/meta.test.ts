import { describe, expect, it } from 'vitest';
import { aCluster, at, live, peerOf, peerRow, type TestCluster } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { domainName, peerId } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { MetaFacts, PeerFacts } from '#domain/replies/raft.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';

const hub = domainName('');
const three = aCluster().withServers('n1', 'n2', 'n3');
const five = three.withServers('n4', 'n5');
const metaOf = (model: ClusterModel) => {
  const meta = model.metas.get(hub);
  if (!meta) throw new Error('no meta group');
  return meta;
};
const meta = (observations: readonly Observation[], ms = 100) => metaOf(modelOf(observations, ms));
const peer = (of: ReturnType<typeof meta>, name: string) => of.peers.find(({ server }) => server === name);

/** A poll with each server's meta group report overridden. */
function saying(cluster: TestCluster, ms: number, change: (name: string) => Partial<MetaFacts> | null) {
  return cluster.poll(ms).map((observation): Observation => {
    if (observation.kind !== 'placement' && observation.kind !== 'statsz') return observation;
    const { reply } = observation;
    const own = change(reply.server.name);
    const next = own === null || reply.meta === null ? null : { ...reply.meta, ...own };
    return { ...observation, reply: { ...reply, meta: next } } as Observation;
  });
}

describe('the meta leader', () => {
  it('is the server that claims leadership, with its view of the followers', () => {
    const led = meta(three.poll(0));
    expect(led).toMatchObject({ leadership: { kind: 'led', by: 'n1' }, mark: 'ok', asOf: at(20) });
    expect(led.peers.map(({ server, role, contact, log }) => [server, role, contact.kind, log.kind])).toEqual([
      ['n1', 'leader', 'self', 'leader'],
      ['n2', 'follower', 'fresh', 'even'],
      ['n3', 'follower', 'fresh', 'even'],
    ]);
  });

  it('is the one with the later record when two claim leadership', () => {
    const late = three.withMetaLeader('n2').statszOf('n2', 50);
    expect(meta([...three.poll(0), late]).leadership).toMatchObject({ kind: 'led', by: 'n2' });
    const early = three.withMetaLeader('n2').statszOf('n2', -50);
    expect(
      meta([early, ...three.poll(0).filter((it) => it.kind !== 'statsz' || it.reply.server.name !== 'n2')], 100)
        .leadership,
    ).toMatchObject({ kind: 'led', by: 'n1' });
  });

  it('is missing from the time it was lost while no server claims leadership', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(2_100, three.kill('n1').poll(2_000));
    replay.then(4_100, three.kill('n1').poll(4_000));
    expect(metaOf(replay.model)).toMatchObject({
      leadership: { kind: 'electing', last: 'n1', since: at(20) },
      mark: 'busy',
    });
  });

  it('is missing since the last observed leader, not since an earlier leader died', () => {
    const after = three.kill('n1').withMetaLeader('n2');
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(1_200_100, after.poll(1_200_000));
    replay.then(1_202_100, after.withMetaLeader(null).poll(1_202_000));
    expect(metaOf(replay.model).leadership).toEqual({ kind: 'electing', last: 'n2', since: at(1_202_020) });
  });

  const off: Observation = { kind: 'link', at: at(2_500), link: 'reconnecting' };

  it('is missing at most since the connection returned, as there may have been an unseen leader until then', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(2_600, [off]);
    replay.then(1_200_100, [live(1_200_000)], three.kill('n1').poll(1_200_010));
    expect(metaOf(replay.model).leadership).toEqual({ kind: 'electing', last: 'n1', since: at(1_200_000) });
  });

  it('is also missing only since then if it was lost before the connection dropped', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    replay.then(2_100, three.kill('n1').poll(2_000));
    replay.then(2_600, [off]);
    replay.then(1_200_100, [live(1_200_000)], three.kill('n1').poll(1_200_010));
    expect(metaOf(replay.model).leadership).toEqual({ kind: 'electing', last: 'n1', since: at(1_200_000) });
  });

  it('is not leader after losing its followers, despite its claim, and its rows are ignored', () => {
    const alone = meta([...three.poll(0), ...three.kill('n2', 'n3').poll(2_000)], 2_100);
    expect(alone).toMatchObject({ leadership: { kind: 'noQuorum', last: 'n1' }, mark: 'crit' });
    expect(alone.peers.map(({ contact, role }) => [contact.kind, role])).toEqual([
      ['unknown', 'follower'],
      ['unknown', 'follower'],
      ['unknown', 'follower'],
    ]);
  });

  it('is unknown while our connection is down, and the last leader is remembered', () => {
    const off: Observation = { kind: 'link', at: at(50), link: 'reconnecting' };
    expect(meta([...three.poll(0), off])).toMatchObject({
      leadership: { kind: 'unknown', last: 'n1' },
      quorum: { have: null, need: 2, of: 3 },
      mark: 'unknown',
    });
  });
});

describe('the quorum of the meta group', () => {
  it.each<[readonly string[], object, string]>([
    [[], { have: 5, need: 3, of: 5 }, 'ok'],
    [['n5'], { have: 4, need: 3, of: 5 }, 'warn'],
    [['n4', 'n5'], { have: 3, need: 3, of: 5 }, 'warn'],
    [['n3', 'n4', 'n5'], { have: 2, need: 3, of: 5 }, 'crit'],
    [['n1'], { have: 4, need: 3, of: 5 }, 'busy'],
  ])('without %j is %j, marked %s', (dead, quorum, mark) => {
    expect(meta([...five.poll(0), ...five.kill(...dead).poll(2_000)], 2_100)).toMatchObject({ quorum, mark });
  });

  it('uses the size reported by the leader, not the number of servers seen', () => {
    const grown = three.withMembers(['n1', 'n2', 'n3', 'old1', 'old2']);
    expect(meta(grown.poll(0))).toMatchObject({ quorum: { have: 3, need: 3, of: 5 }, mark: 'warn' });
  });

  it('does not count responding servers that are not peers', () => {
    expect(meta(five.withMembers(['n1', 'n2', 'n3']).poll(0)).quorum).toEqual({ have: 3, need: 2, of: 3 });
  });

  it('does not count a peer with JetStream disabled', () => {
    const off = saying(three, 0, (name) => (name === 'n3' ? null : {}));
    expect(meta(off)).toMatchObject({ quorum: { have: 2, need: 2, of: 3 }, mark: 'warn' });
  });

  it('falls back to the reported names when a record has no size', () => {
    expect(meta(saying(three, 0, () => ({ size: 0 }))).quorum).toEqual({ have: 3, need: 2, of: 3 });
  });

  it('is the lowered value during a rescue', () => {
    const rescued = saying(five.kill('n2', 'n3', 'n4', 'n5'), 0, () => ({ quorumNeeded: 1, rescue: true }));
    expect(meta(rescued)).toMatchObject({ quorum: { have: 1, need: 1, of: 5 }, rescue: true, mark: 'warn' });
  });
});

describe('the peers of the meta group', () => {
  it("come from the last leader's list, even after that leader died", () => {
    const after = meta([...five.poll(0), ...five.kill('n1').poll(2_000)], 2_100);
    expect(after.peers.map(({ server }) => server)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
  });

  it('are those listed by other servers if no leader was ever seen', () => {
    const two = three.kill('n1');
    expect(meta(two.poll(0)).peers.map(({ server, presence, ghost }) => [server, presence.kind, ghost])).toEqual([
      ['n1', 'neverHeard', true],
      ['n2', 'answering', false],
      ['n3', 'answering', false],
    ]);
  });

  it('take their peer ID and name from any record that has both', () => {
    const known = meta(three.poll(0));
    expect(known.peers.map(({ peer: id }) => id)).toEqual([peerOf('n1'), peerOf('n2'), peerOf('n3')]);
    const nameless = three.withMetaRow('n3', { name: null });
    const replay = new Replay();
    replay.then(100, three.withMetaLeader('n2').poll(0));
    replay.then(2_100, nameless.poll(2_000));
    expect(peer(metaOf(replay.model), 'n3')).toMatchObject({ peer: peerOf('n3'), contact: { kind: 'fresh' } });
  });

  it('keep their vote under the peer ID when no name is known', () => {
    const ghost = { name: null, peer: peerId('x1y2z3a4'), active: null, current: false };
    const haunted = meta(three.withMembers(['n1', 'n2', 'n3', 'old']).withMetaRow('old', ghost).poll(0));
    expect(haunted.peers.at(-1)).toEqual({
      server: null,
      peer: 'x1y2z3a4',
      role: 'follower',
      presence: { kind: 'neverHeard' },
      contact: { kind: 'unknown' },
      log: { kind: 'unknown', lastEntries: null },
      mark: 'unknown',
      ghost: true,
      byId: true,
    });
  });

  it('that died before the leader started get the name that hashes to their ID', () => {
    const left = three.killAndForget('n3');
    const replay = new Replay();
    replay.then(100, three.poll(0));
    // No server reports the name any more. It is known from the server itself or, after a reload, from the replicas it
    // held.
    replay.then(60_100, left.restart('n1', 50_000).restart('n2', 50_000).poll(60_000));
    expect(peer(metaOf(replay.model), 'n3')).toMatchObject({ presence: { kind: 'silent' }, byId: true });
    const before = new Replay();
    before.then(100, three.withStream('S', ['n3']).poll(0));
    const reloaded = new Replay(before.picture.inventory);
    reloaded.then(60_100, left.poll(60_000));
    expect(peer(metaOf(reloaded.model), 'n3')).toMatchObject({ presence: { kind: 'neverHeard' }, byId: true });
    expect(reloaded.stream('S')).toMatchObject({ health: 'unreachable', replicas: [{ server: 'n3' }] });
    const fresh = new Replay();
    fresh.then(60_100, left.poll(60_000));
    expect(metaOf(fresh.model).peers.at(-1)).toMatchObject({ server: null, peer: peerOf('n3'), byId: true });
  });

  it('are marked when lagging, late or lost', () => {
    const marks = (row: Partial<PeerFacts>) => peer(meta(three.withMetaRow('n3', row).poll(0)), 'n3');
    expect(marks({ active: 4_000 })).toMatchObject({ mark: 'busy', contact: { kind: 'late' } });
    expect(marks({ active: 40_000 })).toMatchObject({ mark: 'warn', log: { kind: 'unknown' } });
  });

  it('count as lagging only from the second poll, since the first may have caught a write in flight', () => {
    const replay = new Replay();
    const poll = (ms: number, lag: number) => {
      replay.then(ms + 100, three.withMetaRow('n3', peerRow('n3', { lag, current: lag === 0 })).poll(ms));
      return peer(metaOf(replay.model), 'n3');
    };
    expect(poll(0, 2)).toMatchObject({ mark: 'ok', log: { kind: 'behind', entries: 2, lasting: false } });
    expect(poll(2_000, 1)).toMatchObject({ mark: 'busy', log: { lasting: true } });
    expect(poll(4_000, 0)).toMatchObject({ mark: 'ok', log: { kind: 'even' } });
    expect(poll(6_000, 3)).toMatchObject({ mark: 'ok', log: { lasting: false } });
  });

  it('come from the leader on 2.10, where followers list no peers', () => {
    const old = ['n1', 'n2', 'n3'].reduce((all, name) => all.changeServer(name, { version: '2.10.27' }), three);
    expect(meta(old.poll(0)).peers.map(({ server }) => server)).toEqual(['n1', 'n2', 'n3']);
  });
});

describe('meta group data that only JSZ reports', () => {
  const snapshot = { pendingEntries: 5, pendingBytes: 100, lastTime: null, lastDuration: 12 };
  const reported = { pendingRequests: 7, snapshot, rescue: true, quorumNeeded: 2 };
  const jsz = saying(three, 0, () => reported).filter(({ kind }) => kind === 'placement');
  const bare = three.statsz(50).map((observation): Observation => {
    if (observation.kind !== 'statsz' || !observation.reply.meta) return observation;
    const meta = { ...observation.reply.meta, pendingRequests: null, snapshot: null, rescue: false };
    return { ...observation, reply: { ...observation.reply, meta } };
  });

  it('survives newer STATSZ responses, which omit it', () => {
    expect(meta([live(), ...three.liveness(0), ...jsz, ...bare])).toMatchObject({
      pendingRequests: 7,
      snapshot,
      rescue: true,
      quorum: { need: 2 },
      asOf: at(50),
    });
  });

  it('is unknown from STATSZ alone', () => {
    expect(meta([...three.liveness(0), ...bare])).toMatchObject({
      pendingRequests: null,
      snapshot: null,
      rescue: false,
    });
  });
});

describe('an unchanged meta group', () => {
  it('is the same object', () => {
    const replay = new Replay();
    replay.then(100, three.poll(0));
    const before = metaOf(replay.model);
    replay.then(200);
    expect(metaOf(replay.model)).toBe(before);
  });
});

describe.each(['2.10.29', '2.15.4'])('a server that was removed from a group on %s', (version) => {
  const all = ['n1', 'n2', 'n3', 'n4', 'n5'].reduce((built, name) => built.withServer(name, { version }), aCluster());
  const removed = all.kill('n3').withMembers(['n1', 'n2', 'n4', 'n5']).withMetaLeader('n1');

  it.each(['n1', 'n3', 'n5'])('stays removed when the quorum is lost, if %s led before', (first) => {
    const replay = new Replay();
    replay.then(100, all.withMetaLeader(first).poll(0));
    replay.then(2100, all.withMetaLeader('n1').kill('n3', 'n5').poll(2000));
    replay.then(4100, removed.kill('n5').poll(4000));
    const outage = removed.kill('n4', 'n5').withMetaLeader(null);
    for (let ms = 6000; ms < 40_000; ms += 2000) replay.then(ms + 100, outage.poll(ms));
    const { leadership, quorum, peers } = metaOf(replay.model);
    expect([leadership.kind, quorum]).toEqual(['noQuorum', { have: 2, need: 3, of: 4 }]);
    expect(peers.map(({ server }) => server)).toEqual(['n1', 'n2', 'n4', 'n5']);
    expect([...replay.model.servers.keys()]).toEqual(['n1', 'n2', 'n4', 'n5']);
    expect(JSON.stringify(replay.findings.filter(({ phase }) => phase === 'open'))).not.toContain('n3');
  });
});
