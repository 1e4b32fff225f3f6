import { describe, expect, it } from 'vitest';
import { anyScenario } from '#testing/arbitrary.ts';
import { aCluster, at, live, type TestCluster } from '#testing/builders.ts';
import { anyLargeCluster, rowsOf, smallestStoppingSets, subsetsUpTo } from '#testing/failure-impact.ts';
import { fc, test, tries } from '#testing/property.ts';
import { fold, modelOf, Replay } from '#testing/replay.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { advanceModel, initialModelState } from '#domain/cluster/assembly/model-state.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import { isReplicated } from '#domain/cluster/model/votes.ts';
import type { CriticalSet } from './critical-sets.ts';
import { failureImpactOf, type FailureImpactCluster } from './failure-impact.ts';

const all = 10_000;
const text = (names: readonly string[]) => names.join(' ');
const keys = (rows: CriticalSet['streams']) => rows.map(({ key }) => key).sort();

/** What a set of servers stops, according to the failure impact calculation. */
function stoppedBy(cluster: FailureImpactCluster, lost: readonly ServerName[]) {
  const { streams, metas } = failureImpactOf(cluster, lost);
  return {
    servers: text(lost.toSorted()),
    streams: keys(streams.stops.filter(isReplicated)),
    single: keys(streams.stops.filter((row) => !isReplicated(row))),
    metas: metas.filter(({ fate }) => fate === 'stops').map(({ domain }) => domain),
  };
}

/** Minimal sets of up to three servers that stop something, found by trying them all. */
function bruteForce(cluster: FailureImpactCluster) {
  const responding = cluster.servers.filter(({ presence }) => presence.kind === 'answering').map(({ name }) => name);
  const minimal: (readonly ServerName[])[] = [];
  for (const set of subsetsUpTo(responding, 3).toSorted((a, b) => a.length - b.length)) {
    if (minimal.some((known) => known.every((name) => set.includes(name)))) continue;
    const { streams, metas } = stoppedBy(cluster, set);
    if (streams.length + metas.length > 0) minimal.push(set);
  }
  return minimal.map((set) => stoppedBy(cluster, set));
}

const read = ({ servers, streams, single, metas }: CriticalSet) => ({
  servers: text(servers),
  streams: keys(streams),
  single: keys(single),
  metas,
});
const byName = (a: { readonly servers: string }, b: { readonly servers: string }) => (a.servers < b.servers ? -1 : 1);

function expectBruteForce(cluster: FailureImpactCluster) {
  const { sets, more } = smallestStoppingSets(cluster, all);
  expect(more).toBe(false);
  const small = sets.filter(({ servers }) => servers.length <= 3).map(read);
  expect(small.toSorted(byName)).toEqual(bruteForce(cluster).toSorted(byName));
}

/** All servers respond at first, so the streams of dead ones are remembered. */
function settled(cluster: TestCluster, whole: TestCluster): FailureImpactCluster {
  const first = fold([live(), ...whole.poll(0)]);
  const modelState = advanceModel(initialModelState(emptyInventory()), first, at(500));
  return rowsOf(advanceModel(modelState, fold(cluster.poll(2_000), first), at(2_500)).model);
}

describe('the smallest sets that stop something', () => {
  test.prop([anyScenario], tries(1_000))(
    'match a brute-force search of sets of up to three, for any history',
    ({ polls }) => {
      const replay = new Replay();
      polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
      expectBruteForce(rowsOf(replay.model));
    },
  );

  test.prop([anyLargeCluster], tries(1_000))(
    'match a brute-force search of sets of up to three, in clusters of up to eight',
    (cluster) => {
      const whole = cluster.up.length === 0 ? cluster : revived(cluster);
      expectBruteForce(settled(cluster, whole));
    },
  );

  test.prop([anyLargeCluster, fc.integer({ min: 1, max: 6 })])(
    'are a prefix of the full list, however few are requested',
    (cluster, maximum) => {
      const rows = rowsOf(modelOf(cluster.poll(0), 500));
      const everything = smallestStoppingSets(rows, all).sets;
      const few = smallestStoppingSets(rows, maximum);
      expect(few.sets).toEqual(everything.slice(0, maximum));
      expect(few.more).toBe(everything.length > maximum);
    },
  );

  test.prop([anyLargeCluster])('are sorted by size, then by how many streams they stop', (cluster) => {
    const { sets } = smallestStoppingSets(rowsOf(modelOf(cluster.poll(0), 500)), all);
    const order = sets.map(({ servers, streams }) => [servers.length, -streams.length] as const);
    expect(order).toEqual(order.toSorted((a, b) => a[0] - b[0] || a[1] - b[1]));
  });
});

function revived(cluster: TestCluster): TestCluster {
  return ['s1', 's2', 's3', 's4', 's5', 's6', 's7', 's8'].reduce<TestCluster>(
    (now, name) => now.changeServer(name, { up: true }),
    cluster,
  );
}

describe('a stopping set', () => {
  const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');
  const sets = (cluster: TestCluster, maximum = 3) =>
    smallestStoppingSets(rowsOf(modelOf(cluster.poll(0), 100)), maximum);

  it('lists what it stops, with R1 streams separate', () => {
    const cluster = five
      .withStream('A', ['n1', 'n4', 'n2'])
      .withStream('B', ['n4', 'n1', 'n3'])
      .withStream('LOCAL', ['n4'])
      .withStream('ELSEWHERE', ['n5']);
    const [first] = sets(cluster).sets;
    expect(first?.servers).toEqual(['n1', 'n4']);
    expect(first?.streams.map(({ name }) => name)).toEqual(['A', 'B']);
    expect(first?.single.map(({ name }) => name)).toEqual(['LOCAL']);
    expect(first?.metas).toEqual([]);
  });

  it('is any three of five for the meta group alone, with more than are shown', () => {
    const { sets: found, more } = sets(five, 2);
    expect(found.map(({ servers, metas }) => [text(servers), metas])).toEqual([
      ['n1 n2 n3', ['']],
      ['n1 n2 n4', ['']],
    ]);
    expect(more).toBe(true);
    expect(sets(five, 10)).toMatchObject({ more: false });
  });

  it('is a single server for R2 streams, whatever larger sets stop', () => {
    const cluster = five.withStream('TWO', ['n1', 'n2']).withStream('THREE', ['n1', 'n2', 'n3']);
    expect(
      sets(cluster, 9)
        .sets.slice(0, 2)
        .map(({ servers }) => text(servers)),
    ).toEqual(['n1', 'n2']);
  });

  it('does not exist without streams or peers', () => {
    expect(smallestStoppingSets({ servers: [], metas: [], streams: [] }, 5)).toEqual({ sets: [], more: false });
  });

  it('is found for a meta group of sixty without trying every half', () => {
    const servers = Array.from({ length: 60 }, (_, index) => `n${String(index + 10)}`);
    const { sets: found, more } = sets(aCluster().withServers(...servers), 5);
    expect(found).toHaveLength(5);
    expect(found.every(({ servers: lost }) => lost.length === 30)).toBe(true);
    expect(more).toBe(true);
  });
});
