import type { ClusterName, ServerId } from '../../base/ids';
import type { LocalMs } from '../../base/time';
import type { ClusterFingerprint } from './fingerprint';

/** What is written down of a cluster to know it again. Names, addresses and peer ids tell nothing: two may share them. */
export interface KnownCluster {
  /** Key of everything that is kept of it. */
  readonly store: string;
  /** Names of the clusters that it was seen to be made of; none: a server that is in no cluster. */
  readonly clusters: readonly ClusterName[];
  /** Ids of its servers, the latest first: a server has another one after each restart. */
  readonly runs: readonly ServerId[];
  /** When the latest of them were heard. */
  readonly seenAt: LocalMs;
  /** What was kept by name alone, before clusters were told apart, has been looked through for it. */
  readonly inherited: boolean;
}

/** Ids kept of one cluster: of a hundred servers after ten restarts each. */
const maxServerIds = 1000;

/** Clusters of which something is kept. Those of tests are new ones after each reset. */
const maxKnownClusters = 50;

/** Those that have to go when `latest` is written down: what was not seen for the longest time. */
export function clustersToEvict(known: readonly KnownCluster[], latest: KnownCluster): readonly KnownCluster[] {
  const others = known.filter(({ store }) => store !== latest.store);
  return others.sort((a, b) => b.seenAt - a.seenAt).slice(maxKnownClusters - 1);
}

/** The same cluster as it is written down after another look at it. */
export function updateKnownCluster(known: KnownCluster, { clusters, runs, at }: ClusterFingerprint): KnownCluster {
  return {
    ...known,
    clusters: [...new Set([...clusters, ...known.clusters])].sort(),
    runs: [...new Set([...runs.keys(), ...known.runs])].slice(0, maxServerIds),
    seenAt: at,
  };
}

/** A cluster that was never seen. Whoever sees the same servers at the same moment gives it the same key. */
export function newKnownCluster({ clusters, runs, at }: ClusterFingerprint): KnownCluster {
  const ids = [...runs.keys()];
  return { store: `~${[...ids].sort()[0] ?? ''}`, clusters, runs: ids, seenAt: at, inherited: false };
}
