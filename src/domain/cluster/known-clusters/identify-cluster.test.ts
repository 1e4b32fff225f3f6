import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { localMs } from '#domain/base/time.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import { fingerprintOf, type ConnectionEpoch } from './fingerprint.ts';
import { identifyCluster } from './identify-cluster.ts';
import { clustersToEvict, newKnownCluster, updateKnownCluster, type KnownCluster } from './known-cluster.ts';

const login: ConnectionEpoch = { since: at(-1), first: true };
const hour = 3_600_000;

/** The first cluster as an earlier visit saw it: three servers, one R3 stream and one R1 stream. */
const first = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).withStream('L', ['n3']);
const restarted = (cluster: TestCluster, ms = 0) =>
  ['n1', 'n2', 'n3'].reduce((all, name) => all.restart(name, ms), cluster);
/** A second cluster with identical names, whose servers started an hour after the first was seen. */
const second = restarted(first).changeStreams(() => ({ created: 4711 }));

const sight = (cluster: TestCluster, connection = login) => fingerprintOf(modelOf(cluster.poll(0), 100), connection);
const visited = (cluster: TestCluster, msAgo = 2 * hour): KnownCluster => ({
  ...newKnownCluster(sight(cluster)),
  seenAt: localMs(at(0) - msAgo),
});
const inventoryOf = (cluster: TestCluster): Inventory => {
  const replay = new Replay();
  replay.then(100, cluster.poll(0));
  return replay.picture.inventory;
};

function recognised(known: KnownCluster, now: ReturnType<typeof sight>, kept = first, followed: string | null = null) {
  return identifyCluster([known], now, { inventories: new Map([[known.store, inventoryOf(kept)]]), followed });
}

describe('a previously seen cluster', () => {
  const known = visited(first);

  it('is recognized by a server that is still running', () => {
    const partly = first.restart('n1', 0).restart('n2', 0).withoutStream('S').withoutStream('L');
    expect(recognised(known, sight(partly))).toEqual({ kind: 'known', cluster: known });
  });

  it('is recognized by a stream after all servers restarted, even if one is dead', () => {
    expect(recognised(known, sight(restarted(first)))).toEqual({ kind: 'known', cluster: known });
    expect(recognised(known, sight(restarted(first).kill('n3')))).toEqual({ kind: 'known', cluster: known });
  });

  it('is a different cluster if its same-named streams have different creation times', () => {
    expect(recognised(known, sight(second))).toEqual({ kind: 'new' });
  });

  it('is a different cluster after a reset', () => {
    expect(recognised(known, sight(restarted(aCluster().withServers('n1', 'n2', 'n3'))))).toEqual({ kind: 'new' });
  });

  it('is not recognized by a stream on a leaf node, which may connect to several clusters', () => {
    const leaf = (cluster: TestCluster) =>
      cluster.withServer('leaf', { domain: 'EDGE', cluster: 'EDGE' }).withStream('E', ['leaf'], { created: 1 });
    const bare = leaf(aCluster().withServers('n1', 'n2', 'n3'));
    expect(recognised(visited(bare), sight(leaf(second)), bare)).toEqual({ kind: 'new' });
  });

  it('is a different cluster, regardless of its streams, if all its servers were already running when the first was last seen', () => {
    const copied = restarted(first, -3 * hour);
    expect(recognised(known, sight(copied))).toEqual({ kind: 'new' });
    expect(identifyCluster([known], sight(copied), { inventories: new Map(), followed: null })).toEqual({
      kind: 'new',
    });
  });

  it('is new if it was empty and all servers restarted, unless we were connected to it', () => {
    const empty = aCluster().withServers('n1', 'n2', 'n3');
    const fresh = sight(restarted(empty));
    expect(recognised(known, fresh, empty)).toEqual({ kind: 'new' });
    expect(recognised(known, fresh, empty, known.store)).toEqual({ kind: 'known', cluster: known });
    expect(recognised(known, fresh, first, known.store)).toEqual({ kind: 'new' });
  });

  it('is undecided while the reported or remembered streams are not available yet', () => {
    const unreported = fingerprintOf(modelOf([...second.liveness(0), ...second.statsz(10)], 100), login);
    expect(recognised(known, unreported)).toEqual({ kind: 'open', unread: [] });
    const unread = { inventories: new Map<string, Inventory>(), followed: null };
    expect(identifyCluster([known], sight(second), unread)).toEqual({ kind: 'open', unread: [known.store] });
  });

  it('stays undecided for at most a minute', () => {
    const unresponsive = fingerprintOf(modelOf([...second.liveness(60_000), ...second.statsz(60_010)], 60_100), login);
    expect(recognised(known, unresponsive)).toEqual({ kind: 'new' });
  });
});

describe('the cluster name', () => {
  const named = (cluster: TestCluster, name: string, ...servers: string[]) =>
    servers.reduce((all, server) => all.withServer(server, { cluster: name }), cluster);
  const east = named(aCluster(), 'EAST', 'e1', 'e2');
  const both = named(east, 'WEST', 'w1', 'w2');

  it('must match, so the first visit to another cluster does not wait', () => {
    expect(identifyCluster([visited(first)], sight(east), { inventories: new Map(), followed: null }).kind).toBe('new');
  });

  it('may grow and shrink: a cluster joined by another keeps its identity, even while part of it is not responding', () => {
    const known = visited(east);
    expect(recognised(known, sight(both))).toEqual({ kind: 'known', cluster: known });
    const grown = updateKnownCluster(known, sight(both));
    expect(grown.clusters).toEqual(['EAST', 'WEST']);
    const west = named(aCluster(), 'WEST', 'w1', 'w2');
    expect(recognised(grown, sight(west))).toEqual({ kind: 'known', cluster: grown });
  });
});

describe('a later connection in the same session', () => {
  const known = visited(first);
  const later: ConnectionEpoch = { since: at(1_000), first: false };
  const seenOn = (next: TestCluster, ...more: readonly (readonly ReturnType<TestCluster['poll']>[number][])[]) => {
    const replay = new Replay();
    replay.then(100, first.poll(0));
    replay.then(2_100, next.liveness(2_000), ...more);
    return fingerprintOf(replay.model, later);
  };

  it('ignores servers and streams seen before it', () => {
    const now = seenOn(second);
    expect([...now.runs]).toEqual([]);
    expect(recognised(known, seenOn(second, second.statsz(2_010)))).toEqual({ kind: 'open', unread: [] });
  });

  it('is to the same cluster once its servers or streams are seen again', () => {
    expect(recognised(known, seenOn(first, first.statsz(2_010))).kind).toBe('known');
    const fresh = restarted(first, 1_500).changeStreams(() => ({ lastSeq: 101 }));
    expect(recognised(known, seenOn(fresh, fresh.statsz(2_010), fresh.placement(2_020))).kind).toBe('known');
  });
});

describe('the record of known clusters', () => {
  it('keeps the 50 most recently seen clusters, including the one being written', () => {
    const known = Array.from({ length: 52 }, (_, age) => ({ ...visited(first, age * hour), store: String(age) }));
    const surplusBeside = (latest: KnownCluster) => clustersToEvict(known, latest).map(({ store }) => store);
    expect(surplusBeside(newKnownCluster(sight(second)))).toEqual(['49', '50', '51']);
    expect(surplusBeside({ ...visited(first), store: '51' })).toEqual(['49', '50']);
  });

  it('uses the same key for the same servers, and a new key for different ones', () => {
    const [one, other] = [newKnownCluster(sight(first)), newKnownCluster(sight(second))];
    expect(newKnownCluster(sight(first.withStream('NEW', ['n1']))).store).toBe(one.store);
    expect(other.store).not.toBe(one.store);
  });

  it('keeps the server ids from the latest visits', () => {
    const again = updateKnownCluster(visited(first), sight(first.restart('n1', 0)));
    expect(again.runs).toEqual(['n1-run2', 'n2-run1', 'n3-run1', 'n1-run1']);
    expect(again.seenAt).toBe(at(100));
  });
});
