import type { ClusterName, ServerId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterFingerprint } from './fingerprint.ts';

/** What is stored to recognise a cluster. Names, addresses and peer ids are not enough: two clusters may share them. */
export interface KnownCluster {
  /** The key for all data stored for this cluster. */
  readonly store: string;
  /** The cluster names seen in it; empty for a standalone server. */
  readonly clusters: readonly ClusterName[];
  /** Its server ids, latest first. A server gets a new id on each restart. */
  readonly runs: readonly ServerId[];
  /** When the latest of them were seen. */
  readonly seenAt: LocalMs;
  /** Legacy data, stored by name only, has been checked for this cluster. */
  readonly inherited: boolean;
  /** Set if only one account of it was seen. */
  readonly scope?: string | undefined;
  /** The user who last saw all of it. */
  readonly systemUser?: string | undefined;
}

/** Per cluster: enough for a hundred servers with ten restarts each. */
const maxServerIds = 1000;

/** Test clusters count as new after each reset. */
const maxKnownClusters = 50;

/** The clusters to evict when `latest` is stored: the least recently seen. */
export function clustersToEvict(known: readonly KnownCluster[], latest: KnownCluster): readonly KnownCluster[] {
  const others = known.filter(({ store }) => store !== latest.store);
  return others.sort((a, b) => b.seenAt - a.seenAt).slice(maxKnownClusters - 1);
}

export function latestCluster(known: readonly KnownCluster[]): KnownCluster | undefined {
  return known.toSorted((a, b) => b.seenAt - a.seenAt)[0];
}

/** Updates a known cluster with a new fingerprint. */
export function updateKnownCluster(known: KnownCluster, { clusters, runs, at }: ClusterFingerprint): KnownCluster {
  return {
    ...known,
    clusters: [...new Set([...clusters, ...known.clusters])].sort(),
    runs: [...new Set([...runs.keys(), ...known.runs])].slice(0, maxServerIds),
    seenAt: at,
  };
}

/** The record for a new cluster. Tabs that see the same servers at the same time derive the same key. */
export function newKnownCluster({ clusters, runs, at }: ClusterFingerprint): KnownCluster {
  const ids = [...runs.keys()];
  return { store: `~${[...ids].sort()[0] ?? ''}`, clusters, runs: ids, seenAt: at, inherited: false };
}
