import { compareNames } from '#lib/compare-names.ts';
import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import { joinedClusters, type GatewayTable } from './gateways.ts';
import type { TopologySource } from './link-status.ts';
import type { RouteTable } from './routes.ts';
import type { TopologyLink } from './topology-model.ts';

/** The cluster of every server that is known, or named by another server's link. */
export type ClusterByServer = ReadonlyMap<ServerName, ClusterName | null>;

export function clusterByServerOf(
  source: TopologySource,
  routes: RouteTable,
  links: readonly TopologyLink[],
): ClusterByServer {
  const clusterByServer = new Map<ServerName, ClusterName | null>();
  const settle = (name: ServerName | null, cluster: ClusterName | null) => {
    if (name !== null && (clusterByServer.get(name) ?? null) === null) clusterByServer.set(name, cluster);
  };
  for (const [name, { cluster }] of source.servers) settle(name, cluster);
  // Routes connect servers of the same cluster.
  for (const [name, peers] of routes)
    for (const peer of peers?.keys() ?? []) settle(peer, clusterByServer.get(name) ?? null);
  for (const { from, to, fromCluster, toCluster } of links) {
    settle(from, fromCluster);
    settle(to, toCluster);
  }
  return clusterByServer;
}

/**
 * Each cluster's servers, both sorted by name, with servers without a cluster last. Includes gateway clusters without
 * known servers.
 */
export function serversByCluster(
  clusterByServer: ClusterByServer,
  gateways: GatewayTable,
): ReadonlyMap<ClusterName | null, readonly ServerName[]> {
  const peers = new Map<ClusterName | null, ServerName[]>();
  for (const cluster of joinedClusters(gateways)) peers.set(cluster, []);
  for (const [name, cluster] of clusterByServer) peers.set(cluster, [...(peers.get(cluster) ?? []), name]);
  const sorted = [...peers].sort(([a], [b]) => (a === null ? 1 : b === null ? -1 : compareNaturally(a, b)));
  return new Map(sorted.map(([cluster, names]) => [cluster, names.sort(compareNaturally)]));
}

/** `n2` before `n10`; returns 0 only for identical strings. */
export function compareNaturally(a: string, b: string): number {
  return compareNames(a, b) || (a < b ? -1 : a > b ? 1 : 0);
}
