import { expect, it } from 'vitest';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import type { ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { evacuationClusterOf, type EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { leaderOf } from '#domain/actions/preconditions/group.ts';
import { planSpread, type SpreadPlan } from './spread.ts';

const old = ['n1', 'n2', 'n3'];
const four = aCluster().withServers(...old, 'n4');

function withStreams(cluster: TestCluster, prefix: string, count: number, on: readonly string[], spec = {}) {
  return Array.from({ length: count }).reduce<TestCluster>((all, _, at) => {
    const first = at % on.length;
    return all.withStream(`${prefix}${at}`, [...on.slice(first), ...on.slice(0, first)], { config: true, ...spec });
  }, cluster);
}

function seen(cluster: TestCluster): EvacuationCluster {
  const rows = evacuationClusterOf(modelOf(cluster.poll(0), 200));
  const servers = rows.servers.map((one) => ({
    ...one,
    totals: one.totals && { ...one.totals, haAssets: one.replicaCount ?? 0 },
  }));
  return { ...rows, servers };
}

const counts = (loads: SpreadPlan['before']) => [...loads.values()].map(({ replicas }) => replicas);
const changed = (cluster: EvacuationCluster, change: (stream: StreamModel, at: number) => object) => ({
  ...cluster,
  streams: cluster.streams.map((stream, at) => ({ ...stream, ...change(stream, at) })),
});

it('goes from 40, 38, 39 and 1 replicas to within one, with the fewest moves and no election', () => {
  const singles = ['n1', 'n1', 'n3', 'n4'].reduce((all, on, at) => withStreams(all, `ONE${at}`, 1, [on]), four);
  const { before, after, moves, isEven } = planSpread(seen(withStreams(singles, 'S', 38, old)));
  expect(counts(before)).toEqual([40, 38, 39, 1]);
  expect(counts(after).sort()).toEqual([29, 29, 30, 30]);
  expect([moves.length, isEven]).toEqual([28, true]);
  expect(moves.filter(({ stream, from }) => leaderOf(stream) === from)).toEqual([]);
});

it('moves two replicas of a stream where the cluster has doubled', () => {
  const { after, moves } = planSpread(seen(withStreams(four.withServers('n5', 'n6'), 'S', 12, old)));
  expect([counts(after), moves.length]).toEqual([[6, 6, 6, 6, 6, 6], 18]);
});

it('evens out the bytes too', () => {
  const cluster = changed(seen(withStreams(four, 'S', 40, old)), ({ state }, at) => ({
    state: { ...state, bytes: (at + 1) * 1000 },
  }));
  const bytes = [...planSpread(cluster).after.values()].map((load) => load.bytes);
  expect(Math.max(...bytes) / Math.min(...bytes)).toBeLessThan(1.15);
});

it('keeps to placement tags, and says that this leaves it uneven', () => {
  const cluster = changed(seen(withStreams(four, 'S', 8, old)), ({ config }, at) => ({
    config: { ...config, placementTags: at === 0 ? [] : ['ssd'] },
  }));
  expect(planSpread(cluster)).toMatchObject({ moves: [{ stream: { name: 'S0' } }], isEven: false });
});

it('takes replicas only from the zone of the new server', () => {
  const cluster = seen(withStreams(four, 'S', 8, old));
  const servers = cluster.servers.map((one, at) => ({
    ...one,
    tags: [`az:${at % 3}`],
    totals: { ...one.totals!, uniqueTag: 'az:' },
  }));
  expect(counts(planSpread({ ...cluster, servers }).after)).toEqual([4, 8, 8, 4]);
});

it('stops when the new server is full', () => {
  const cluster = changed(seen(withStreams(four, 'S', 8, old)), ({ state }) => ({ state: { ...state, bytes: 100 } }));
  const small = (one: ServerModel) => ({
    ...one,
    totals: { ...one.totals!, storage: 0, reservedStorage: 0, maxStorage: 250 },
  });
  const servers = cluster.servers.map((one) => (one.name === 'n4' ? small(one) : one));
  expect(planSpread({ ...cluster, servers }).moves).toHaveLength(2);
});

it('leaves out streams that lack a replica', () => {
  expect(planSpread(seen(withStreams(four, 'S', 8, old).kill('n3')))).toMatchObject({ moves: [], unfit: 8 });
});
