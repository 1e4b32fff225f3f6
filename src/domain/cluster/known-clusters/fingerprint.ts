import type { ClusterName, DomainName, ServerId } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import {
  deploymentClusters,
  deploymentServers,
  serversOfLargestDomain,
} from '#domain/cluster/model/deployment-name.ts';

/** What identifies a cluster, taken from one model. */
export interface ClusterFingerprint {
  readonly at: LocalMs;
  readonly clusters: readonly ClusterName[];
  /** The ids of the responding servers, with their start times by the browser's clock; `null` if not reported. */
  readonly runs: ReadonlyMap<ServerId, LocalMs | null>;
  /** Streams in other domains belong to leaf nodes, which may be connected to several clusters. */
  readonly domain: DomainName | null;
  readonly streams: ClusterModel['streams'];
  /** Streams reported before this time may belong to another cluster. */
  readonly since: LocalMs;
  /** Every responding server has reported all its streams, or has had time to. */
  readonly streamsReported: boolean;
}

/** One connection reaches one cluster. The next may not: the address may point elsewhere by then. */
export interface ConnectionEpoch {
  readonly since: LocalMs;
  /** The first connection since sign-in: nothing in the model is older. */
  readonly first: boolean;
}

/** The largest clusters' streams are polled every 30 s (ms). */
const maxReportWait: DurationMs = 60_000;

export function fingerprintOf(
  {
    servers,
    streams,
    now,
    summary: { listing, unknown },
  }: Pick<ClusterModel, 'servers' | 'streams' | 'now' | 'summary'>,
  { since, first }: ConnectionEpoch,
): ClusterFingerprint {
  const reporting = [...servers.values()].filter(({ isByLeaders }) => !isByLeaders);
  // The largest domain may be a leaf node that is cut off the next time.
  const peers = [...new Set([...serversOfLargestDomain(reporting), ...deploymentServers(reporting)])];
  const responding = peers.filter(({ presence }) => presence.kind === 'answering');
  const isSinceConnect = (at: LocalMs | null) => at !== null && at >= since;
  // Liveness polls record server names, not ids, except for a tenant's own user, who gets neither load nor totals.
  const seen = responding.filter(
    ({ loadAt, totalsAt, lastSeen }) => isSinceConnect(loadAt) || isSinceConnect(totalsAt ?? loadAt ?? lastSeen),
  );
  const isAllReported = listing
    ? listing.isListed && unknown === 0
    : first && responding.length > 0 && responding.every(hasReportedAllStreams);
  return {
    at: now,
    clusters: deploymentClusters(peers),
    runs: new Map(
      seen.flatMap(({ id, upSince, loadAt }) => (id === null ? [] : [[id, isSinceConnect(loadAt) ? upSince : null]])),
    ),
    domain: listing?.domain ?? peers[0]?.domain ?? null,
    streams,
    since,
    streamsReported: now - since > maxReportWait || isAllReported,
  };
}

/**
 * Large clusters are polled account by account. Until the last one, a server has listed fewer replicas than it counts.
 */
function hasReportedAllStreams({ jetstream, replicaCount, totals }: ServerModel): boolean {
  return jetstream === false || (replicaCount !== null && totals !== null && replicaCount >= totals.streams);
}
