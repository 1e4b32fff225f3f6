import { serverName, type ClusterName, type ServerName } from '#domain/base/ids.ts';
import type { GatewayFacts } from '#domain/replies/servers.ts';
import type { GatewayReport } from '#domain/cluster/facts/link-reports.ts';
import { endStatus, freshReport, isCurrentRun, remoteOf, type TopologySource } from './link-status.ts';
import { linkOf, type LinkMeasurement } from './links.ts';
import type { LinkEndStatus, TopologyLink } from './topology-model.ts';

/** A gateway connection listed by either end, from the dialling server to one in another cluster. */
interface GatewayConnection {
  readonly from: ServerName;
  readonly to: ServerName;
  readonly fromCluster: ClusterName;
  readonly toCluster: ClusterName;
  /** From the dialling end and from the other; `null` for an end that does not list it. */
  readonly readings: readonly [LinkMeasurement | null, LinkMeasurement | null];
}

/** All servers' fresh gateway reports. */
export type GatewayTable = ReadonlyMap<ServerName, GatewayReport>;

export function gatewayTable(source: TopologySource): GatewayTable {
  const table = new Map<ServerName, GatewayReport>();
  for (const name of source.servers.keys()) {
    const report = freshReport(source, source.reports.gateways, name);
    if (report) table.set(name, report.value);
  }
  return table;
}

/** The clusters joined by gateways: those that report themselves and those that others name. */
export function joinedClusters(table: GatewayTable): ReadonlySet<ClusterName> {
  const joined = new Set<ClusterName>();
  for (const { own, outbound, inbound } of table.values()) {
    if (own !== null) joined.add(own);
    for (const { cluster } of [...outbound, ...inbound]) joined.add(cluster);
  }
  return joined;
}

/**
 * Every server in a super-cluster dials one server in each other cluster (they discover all by gossip). A connection
 * listed by either end is a link; a responding server with none to some cluster has a missing link.
 */
export function gatewaysOf(source: TopologySource, table: GatewayTable): readonly TopologyLink[] {
  const seen = [...seenIn(source, table).values()];
  const links = seen.map((connection) => seenLink(source, table, connection));
  return [...links, ...missingOf(source, table, seen)];
}

function seenIn(source: TopologySource, table: GatewayTable): ReadonlyMap<string, GatewayConnection> {
  const seen = new Map<string, GatewayConnection>();
  for (const [name, { own, outbound, inbound }] of table) {
    if (own === null) continue;
    for (const gateway of outbound) {
      const to = remoteIn(source, gateway);
      const ends = { fromCluster: own, toCluster: gateway.cluster };
      if (to) note(seen, { from: name, to, ...ends, readings: [readingOf(gateway), null] });
    }
    for (const gateway of inbound) {
      const from = remoteIn(source, gateway);
      const ends = { fromCluster: gateway.cluster, toCluster: own };
      if (from) note(seen, { from, to: name, ...ends, readings: [null, readingOf(gateway)] });
    }
  }
  return seen;
}

/** The remote server; `null` if the connection is to a previous run. */
function remoteIn(source: TopologySource, { remoteId }: GatewayFacts): ServerName | null {
  if (remoteId === null) return null;
  const name = remoteOf(source, remoteId, null) ?? serverName(remoteId);
  return isCurrentRun(source, name, remoteId) ? name : null;
}

function note(seen: Map<string, GatewayConnection>, next: GatewayConnection): void {
  const key = `${next.from}\n${next.to}`;
  const known = seen.get(key);
  const [there, back] = next.readings;
  seen.set(key, known ? { ...known, readings: [known.readings[0] ?? there, known.readings[1] ?? back] } : next);
}

function seenLink(source: TopologySource, table: GatewayTable, { readings, ...ends }: GatewayConnection): TopologyLink {
  const { from, to } = ends;
  const [there, back] = readings;
  const endStatuses = [
    endStatus(source, from, there !== null ? true : table.has(from) ? false : null),
    endStatus(source, to, back !== null ? true : table.has(to) ? false : null),
  ] as const;
  const listed = [there, back].filter((reading) => reading !== null);
  return linkOf({ kind: 'gateway', ...ends, endStatuses, readings: listed });
}

function missingOf(
  source: TopologySource,
  table: GatewayTable,
  seen: readonly GatewayConnection[],
): readonly TopologyLink[] {
  const dialled = new Set(seen.map(({ from, toCluster }) => `${from}\n${toCluster}`));
  const joined = [...joinedClusters(table)].sort();
  const links: TopologyLink[] = [];
  for (const [from, server] of source.servers) {
    const report = table.get(from);
    const fromCluster = report ? report.own : server.cluster;
    if (fromCluster === null || !joined.includes(fromCluster)) continue;
    for (const toCluster of joined) {
      if (toCluster === fromCluster || dialled.has(`${from}\n${toCluster}`)) continue;
      const endStatuses = [
        endStatus(source, from, report ? false : null),
        remoteClusterStatus(source, table, toCluster),
      ] as const;
      links.push(linkOf({ kind: 'gateway', from, to: null, fromCluster, toCluster, endStatuses, readings: [] }));
    }
  }
  return links;
}

/**
 * The status of a cluster in which no server lists the connection: all have reported, none responds, or some have no
 * report.
 */
function remoteClusterStatus(source: TopologySource, table: GatewayTable, cluster: ClusterName): LinkEndStatus {
  const peers = [...source.servers.values()].filter((server) => server.cluster === cluster);
  if (peers.length === 0) return 'outside';
  if (peers.every(({ name }) => table.has(name))) return 'absent';
  return peers.every(({ name }) => endStatus(source, name, null) === 'silent') ? 'silent' : 'untold';
}

function readingOf({ rtt, pendingBytes }: GatewayFacts): LinkMeasurement {
  return { connections: 1, accounts: [], rtts: rtt === null ? [] : [rtt], pendingBytes, compression: null };
}
