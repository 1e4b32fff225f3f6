import { serverName, type ClusterName, type ServerName } from '#domain/base/ids.ts';
import type { RoutePeer } from '#domain/cluster/facts/link-reports.ts';
import { endStatus, freshReport, isCurrentRun, remoteOf, type TopologySource } from './link-status.ts';
import { linkOf, type LinkMeasurement } from './links.ts';
import type { TopologyLink } from './topology-model.ts';

/** Each server's reported routes, by peer; `null` without a fresh report. */
export type RouteTable = ReadonlyMap<ServerName, ReadonlyMap<ServerName, RouteEntry> | null>;

interface RouteEntry {
  readonly sighting: RoutePeer;
  /** `false`: the route is to a previous run of the peer. */
  readonly present: boolean;
}

export function routeTable(source: TopologySource): RouteTable {
  const tables = new Map<ServerName, ReadonlyMap<ServerName, RouteEntry> | null>();
  for (const name of source.servers.keys()) {
    const report = freshReport(source, source.reports.routes, name);
    tables.set(name, report && entriesOf(source, report.value));
  }
  return tables;
}

function entriesOf(source: TopologySource, routePeers: readonly RoutePeer[]): ReadonlyMap<ServerName, RouteEntry> {
  const entries = new Map<ServerName, RouteEntry>();
  for (const routePeer of routePeers) {
    const { remoteId, remote } = routePeer;
    // 2.9 reports no names, so an unknown id serves as the name.
    const name = remoteOf(source, remoteId, remote) ?? serverName(remoteId);
    const present = isCurrentRun(source, name, remoteId);
    if (present || !entries.has(name)) entries.set(name, { sighting: routePeer, present });
  }
  return entries;
}

/** Each cluster's full mesh: every pair of servers is a link, whether connected or not. */
export function routesOf(
  source: TopologySource,
  table: RouteTable,
  clusters: ReadonlyMap<ClusterName | null, readonly ServerName[]>,
): readonly TopologyLink[] {
  const links: TopologyLink[] = [];
  for (const [cluster, names] of clusters) {
    if (cluster === null) continue;
    for (const [index, from] of names.entries()) {
      for (const to of names.slice(index + 1)) links.push(routeOf(source, table, cluster, from, to));
    }
  }
  return links;
}

function routeOf(
  source: TopologySource,
  table: RouteTable,
  cluster: ClusterName,
  from: ServerName,
  to: ServerName,
): TopologyLink {
  const [there, back] = [reportedRoute(table, from, to), reportedRoute(table, to, from)];
  const endStatuses = [endStatus(source, from, there.lists), endStatus(source, to, back.lists)] as const;
  const readings = [...there.readings, ...back.readings];
  return linkOf({ kind: 'route', from, to, fromCluster: cluster, toCluster: cluster, endStatuses, readings });
}

function reportedRoute(table: RouteTable, name: ServerName, peer: ServerName) {
  const entries = table.get(name) ?? null;
  const entry = entries?.get(peer);
  const lists = entries === null ? null : entry === undefined ? false : entry.present ? true : null;
  return { lists, readings: lists === true && entry !== undefined ? [readingOf(entry.sighting)] : [] };
}

function readingOf({ pool, accounts, rtts, pendingBytes, compression }: RoutePeer): LinkMeasurement {
  return { connections: pool, accounts, rtts, pendingBytes, compression };
}
