import { deepEqual } from '#domain/base/equality.ts';
import type { ClusterName, ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { HealthMark, Presence } from '#domain/cluster/model/cluster-model.ts';
import { clusterByServerOf, compareNaturally, serversByCluster, type ClusterByServer } from './cluster-by-server.ts';
import { gatewaysOf, gatewayTable, type GatewayTable } from './gateways.ts';
import { leafsOf, leafTable, type LeafTable } from './leafs.ts';
import type { TopologySource } from './link-status.ts';
import { markOutliers } from './outliers.ts';
import { routesOf, routeTable, type RouteTable } from './routes.ts';
import type { TopologyCluster, TopologyLink, TopologyModel, TopologyServer } from './topology-model.ts';

/** The fresh reports of all servers. */
interface Tables {
  readonly routes: RouteTable;
  readonly gateways: GatewayTable;
  readonly leafs: LeafTable;
}

/**
 * Builds the topology from the servers' latest reports at `now`. Pure; `previous` preserves the identity of unchanged
 * objects.
 */
export function assembleTopology(source: TopologySource, previous: TopologyModel | null): TopologyModel {
  const tables = { routes: routeTable(source), gateways: gatewayTable(source), leafs: leafTable(source) };
  const gateways = gatewaysOf(source, tables.gateways).toSorted(byEnds);
  const leafs = leafsOf(source, tables.leafs).toSorted(byEnds);
  const clusterByServer = clusterByServerOf(source, tables.routes, [...gateways, ...leafs]);
  const peers = serversByCluster(clusterByServer, tables.gateways);
  const links = [...routesOf(source, tables.routes, peers), ...gateways, ...leafs];
  const fresh: TopologyModel = {
    clusters: [...peers].map(([name, servers]) => clusterOf(source, tables.gateways, leafs, name, servers)),
    servers: [...peers.values()].flat().map((name) => serverOf(source, tables, clusterByServer, name)),
    links: markOutliers(links, comparisonGroup),
  };
  return previous === null ? fresh : kept(previous, fresh);
}

/** Links are compared with those in the same cluster, or between the same two clusters. */
function comparisonGroup({ kind, fromCluster, toCluster }: TopologyLink): string | null {
  return kind === 'leaf' ? null : [kind, ...[fromCluster ?? '', toCluster ?? ''].sort()].join('\n');
}

function byEnds(a: TopologyLink, b: TopologyLink): number {
  return compareNaturally(a.from, b.from) || compareNaturally(a.to ?? a.toCluster ?? '', b.to ?? b.toCluster ?? '');
}

function clusterOf(
  { servers }: TopologySource,
  gateways: GatewayTable,
  leafs: readonly TopologyLink[],
  name: ClusterName | null,
  names: readonly ServerName[],
): TopologyCluster {
  if (name !== null && !names.some((server) => servers.has(server))) return { name, kind: 'outside', servers: names };
  const isJoined = names.some((server) => (gateways.get(server)?.own ?? null) !== null);
  const isLeafCluster = leafs.some(({ from, to }) => to !== null && names.includes(from));
  return { name, kind: isLeafCluster && !isJoined ? 'leaf' : 'core', servers: names };
}

function serverOf(
  source: TopologySource,
  tables: Tables,
  clusterByServer: ClusterByServer,
  name: ServerName,
): TopologyServer {
  const known = source.servers.get(name);
  const presence: Presence | null = known?.presence ?? null;
  const mark: HealthMark = known?.mark ?? 'unknown';
  return { name, cluster: clusterByServer.get(name) ?? null, presence, mark, asOf: asOfOf(source, tables, name) };
}

/** The time of the oldest of its three reports, if all are fresh. */
function asOfOf({ reports }: TopologySource, tables: Tables, name: ServerName): LocalMs | null {
  const routes = (tables.routes.get(name) ?? null) !== null ? reports.routes.get(name) : undefined;
  const gateways = tables.gateways.has(name) ? reports.gateways.get(name) : undefined;
  const leafs = tables.leafs.has(name) ? reports.leafs.get(name) : undefined;
  if (!routes || !gateways || !leafs) return null;
  return [routes, gateways, leafs].map(({ stamp }) => stamp.at).reduce((a, b) => (a < b ? a : b));
}

/** Reuses the unchanged parts of the previous model. */
function kept(previous: TopologyModel, fresh: TopologyModel): TopologyModel {
  const before = new Map(previous.links.map((link) => [link.key, link]));
  const links = keepList(previous.links, fresh.links, ({ key }) => before.get(key));
  const servers = keepList(previous.servers, fresh.servers, (_, index) => previous.servers[index]);
  const clusters = keepList(previous.clusters, fresh.clusters, (_, index) => previous.clusters[index]);
  const same = links === previous.links && servers === previous.servers && clusters === previous.clusters;
  return same ? previous : { clusters, servers, links };
}

function keepList<T>(
  old: readonly T[],
  fresh: readonly T[],
  knownOf: (item: T, index: number) => T | undefined,
): readonly T[] {
  const items = fresh.map((item, index) => {
    const known = knownOf(item, index);
    return known !== undefined && deepEqual(known, item) ? known : item;
  });
  return old.length === items.length && items.every((item, index) => item === old[index]) ? old : items;
}
