import type { ClusterName, DomainName, ServerId } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import type { ClusterModel, ServerModel } from '../model/cluster-model';
import { deploymentClusters, deploymentServers } from '../model/deployment-name';

/** What a cluster can be known by, as one picture shows it. */
export interface ClusterFingerprint {
  readonly at: LocalMs;
  readonly clusters: readonly ClusterName[];
  /** Ids of the servers that answer, with when they started by this browser's clock. `null`: not told. */
  readonly runs: ReadonlyMap<ServerId, LocalMs | null>;
  /** Streams of other domains are those of leaf nodes, which may be joined with several clusters. */
  readonly domain: DomainName | null;
  readonly streams: ClusterModel['streams'];
  /** Streams that were told of before then may be of another cluster. */
  readonly since: LocalMs;
  /** Every server that answers has told of all its streams, or had the time to. */
  readonly streamsReported: boolean;
}

/** One connection is with one cluster. The next one need not be: an address may lead elsewhere by then. */
export interface ConnectionEpoch {
  readonly since: LocalMs;
  /** The first of a login: nothing in the picture is older. */
  readonly first: boolean;
}

/** Streams of the largest clusters are asked for every 30 s (ms). */
const maxReportWait: DurationMs = 60_000;

export function fingerprintOf(
  { servers, streams, now }: Pick<ClusterModel, 'servers' | 'streams' | 'now'>,
  { since, first }: ConnectionEpoch,
): ClusterFingerprint {
  const members = deploymentServers(servers.values());
  const answering = members.filter(({ presence }) => presence.kind === 'answering');
  const isSinceConnect = (at: LocalMs | null) => at !== null && at >= since;
  // Rounds of liveness name servers and not their ids.
  const seen = answering.filter(({ loadAt, totalsAt }) => isSinceConnect(loadAt) || isSinceConnect(totalsAt));
  return {
    at: now,
    clusters: deploymentClusters(members),
    runs: new Map(
      seen.flatMap(({ id, upSince, loadAt }) => (id === null ? [] : [[id, isSinceConnect(loadAt) ? upSince : null]])),
    ),
    domain: members[0]?.domain ?? null,
    streams,
    since,
    streamsReported:
      now - since > maxReportWait || (first && answering.length > 0 && answering.every(hasReportedAllStreams)),
  };
}

/** Large clusters are asked account by account: until the last one a server has named fewer copies than it counts. */
function hasReportedAllStreams({ jetstream, replicaCount, totals }: ServerModel): boolean {
  return jetstream === false || (replicaCount !== null && totals !== null && replicaCount >= totals.streams);
}
