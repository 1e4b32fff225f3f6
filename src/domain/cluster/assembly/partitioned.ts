import { compare } from '#domain/base/count.ts';
import type { DomainName, ServerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { RouteTraffic } from '#domain/cluster/facts/link-reports.ts';
import type { MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import { isSeenByLeader } from '#domain/cluster/model/seen-by-leader.ts';
import type { AssemblyContext, ServerSnapshot } from './server-snapshots.ts';

/** A server may have lived for one more liveness poll after Conclave last saw it (ms). */
const margin: DurationMs = 2500;
/**
 * Even an idle server sends its statistics to all others every 10 s, so older traffic is no sign of life (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L101
 */
const maxQuiet: DurationMs = 20_000;
/** The longest interval between two polls of a route that is in doubt, with some slack (ms). */
const maxReportAge: DurationMs = 70_000;

/** Servers that do not respond to Conclave although they are running, each with a server that sees it. */
type PartitionedServers = ReadonlyMap<ServerName, ServerName>;

/**
 * Those from which a responding server still receives messages. That it lists the route proves nothing: the route to a
 * frozen server stays until its pings time out.
 */
export function seenOverRoutes({ facts, snapshots, now }: AssemblyContext): PartitionedServers {
  const seen = new Map<ServerName, ServerName>();
  for (const server of snapshots.values()) {
    const from = quietFrom(server);
    if (from === null) continue;
    const runs = [...facts.links.names].flatMap(([id, name]) => (name === server.name ? [id] : []));
    const witness = [...snapshots.values()].find(
      ({ name, responding }) =>
        responding && runs.some((id) => hasReceived(facts.links.traffic.get(name) ?? [], id, from, now)),
    );
    if (witness) seen.set(server.name, witness.name);
  }
  return seen;
}

/** Those that a meta leader sees. This also holds across gateways, and needs no poll of the routes. */
export function seenByMetaLeaders(metas: ReadonlyMap<DomainName, MetaGroup>): PartitionedServers {
  const seen = new Map<ServerName, ServerName>();
  for (const { leadership, peers, asOf } of metas.values())
    for (const peer of peers)
      if (leadership.kind === 'led' && peer.server !== null && isSeenByLeader(peer, asOf))
        seen.set(peer.server, leadership.by);
  return seen;
}

/** From when a server would have sent nothing if it were down. `null`: it responds, or has stopped. */
function quietFrom({ presence }: ServerSnapshot): number | null {
  if (presence.kind === 'neverHeard') return Number.NEGATIVE_INFINITY;
  return presence.kind === 'silent' && presence.announced === null ? presence.since + margin : null;
}

function hasReceived([latest, ...earlier]: readonly RouteTraffic[], id: ServerId, from: number, now: LocalMs): boolean {
  const received = latest?.received.get(id);
  if (latest === undefined || received === undefined || now - latest.stamp.at > maxReportAge) return false;
  return earlier.some(({ stamp, received: before }, index) => {
    const isRecent = latest.stamp.at - stamp.at <= (index === 0 ? maxReportAge : maxQuiet);
    return isRecent && stamp.at > from && compare(received, before.get(id) ?? received) > 0;
  });
}
