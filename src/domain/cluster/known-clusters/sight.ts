import type { ClusterName, DomainName, ServerId } from '../../base/ids';
import type { DurationMs, LocalMs } from '../../base/time';
import type { ClusterModel, ServerModel } from '../model/model';
import { wholeClusters, wholeMembers } from '../model/whole-name';

/** What a cluster can be known by, as one picture shows it. */
export interface Sight {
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
  readonly told: boolean;
}

/** One connection is with one cluster. The next one need not be: an address may lead elsewhere by then. */
export interface Connection {
  readonly since: LocalMs;
  /** The first of a login: nothing in the picture is older. */
  readonly first: boolean;
}

/** Streams of the largest clusters are asked for every 30 s (ms). */
const patience: DurationMs = 60_000;

export function sightOf(
  { servers, streams, now }: Pick<ClusterModel, 'servers' | 'streams' | 'now'>,
  { since, first }: Connection,
): Sight {
  const members = wholeMembers(servers.values());
  const answering = members.filter(({ presence }) => presence.kind === 'answering');
  const isHeard = (at: LocalMs | null) => at !== null && at >= since;
  // Rounds of liveness name servers and not their ids.
  const heard = answering.filter(({ loadAt, totalsAt }) => isHeard(loadAt) || isHeard(totalsAt));
  return {
    at: now,
    clusters: wholeClusters(members),
    runs: new Map(
      heard.flatMap(({ id, upSince, loadAt }) => (id === null ? [] : [[id, isHeard(loadAt) ? upSince : null]])),
    ),
    domain: members[0]?.domain ?? null,
    streams,
    since,
    told: now - since > patience || (first && answering.length > 0 && answering.every(hasTold)),
  };
}

/** Large clusters are asked account by account: until the last one a server has named fewer copies than it counts. */
function hasTold({ jetstream, copies, totals }: ServerModel): boolean {
  return jetstream === false || (copies !== null && totals !== null && copies >= totals.streams);
}
