import { criticalSetSteps, type CriticalSets } from '#domain/cluster/failure-impact/critical-sets.ts';
import type { FailureImpactCluster } from '#domain/cluster/failure-impact/failure-impact.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { aCluster, type TestCluster } from './builders.ts';
import { fc } from './property.ts';

/** The rows that a page receives for a model. */
export function rowsOf({ servers, metas, streams, consumers }: ClusterModel): FailureImpactCluster {
  return {
    servers: [...servers.values()],
    metas: [...metas.values()],
    streams: [...streams.values()],
    consumers: [...consumers.values()],
  };
}

/** Every subset with 1 to `maxSize` items. */
export function subsetsUpTo<T>(items: readonly T[], maxSize: number): readonly (readonly T[])[] {
  const all = items.reduce<readonly (readonly T[])[]>(
    (subsets, item) => [...subsets, ...subsets.filter(({ length }) => length < maxSize).map((set) => [...set, item])],
    [[]],
  );
  return all.filter(({ length }) => length > 0);
}

const names = ['s1', 's2', 's3', 's4', 's5', 's6', 's7', 's8'];

/** Up to eight servers, some not responding and some outside the meta group, with up to twelve streams. */
export const anyLargeCluster: fc.Arbitrary<TestCluster> = fc
  .integer({ min: 3, max: names.length })
  .chain((size) => {
    const servers = names.slice(0, size);
    const some = fc.shuffledSubarray(servers, { minLength: 1, maxLength: Math.min(size, 5) });
    return fc.record({
      servers: fc.constant(servers),
      streams: fc.array(some, { maxLength: 12 }),
      members: fc.subarray(servers, { minLength: 1 }),
      dead: fc.subarray(servers, { maxLength: 2 }),
    });
  })
  .map(({ servers, streams, members: peers, dead }) =>
    streams
      .reduce<TestCluster>(
        (cluster, on, index) => cluster.withStream(`S${String(index)}`, on),
        aCluster()
          .withServers(...servers)
          .withMembers(peers)
          .withMetaLeader(peers[0] ?? null),
      )
      .kill(...dead),
  );

/** Runs the incremental search to completion. */
export function smallestStoppingSets(cluster: FailureImpactCluster, maxSize: number): CriticalSets {
  const steps = criticalSetSteps(cluster, maxSize);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
