import { add, type Count } from '#domain/base/count.ts';
import type { AccountId, ClusterName, ServerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type {
  GatewayFacts,
  GatewayzReply,
  LeafFacts,
  LeafzReply,
  RouteFacts,
  RoutezReply,
} from '#domain/replies/servers.ts';
import { isNewer, newestFew, stampOf, type Stamp } from './stamp.ts';

/** Each server's latest report, by its own clock, on its connections to other servers. */
export interface LinkReports {
  readonly routes: ReadonlyMap<ServerName, StampedReport<readonly RoutePeer[]>>;
  readonly gateways: ReadonlyMap<ServerName, StampedReport<GatewayReport>>;
  readonly leafs: ReadonlyMap<ServerName, StampedReport<readonly LeafFacts[]>>;
  /** The latest few, newest first. */
  readonly traffic: ReadonlyMap<ServerName, readonly RouteTraffic[]>;
  /** Every id seen with a name. 2.9 identifies route peers only by id, and all versions do so for gateways. */
  readonly names: ReadonlyMap<ServerId, ServerName>;
}

export interface StampedReport<T> {
  readonly stamp: Stamp;
  readonly value: T;
}

/** How many messages a server had received from each of its route peers, and had sent to each. */
export interface RouteTraffic {
  readonly stamp: Stamp;
  readonly received: ReadonlyMap<ServerId, Count>;
  readonly sent: ReadonlyMap<ServerId, Count>;
}

/** Enough to span 10 s, also when the routes are polled every second for a while. */
const maxTrafficReports = 8;

export interface GatewayReport {
  readonly own: ClusterName | null;
  readonly outbound: readonly GatewayFacts[];
  readonly inbound: readonly GatewayFacts[];
}

/** All of one server's connections to one route peer, combined. */
export interface RoutePeer {
  readonly remoteId: ServerId;
  readonly remote: ServerName | null;
  /**
   * Connections shared by all accounts: one before 2.10, a pool of three by default since.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/const.go#L159
   */
  readonly pool: number;
  /** Accounts with a dedicated connection, by default the system account (2.10+). Sorted. */
  readonly accounts: readonly AccountId[];
  /** The round-trip time of each connection that has one, ascending (ms). */
  readonly rtts: readonly DurationMs[];
  /** Bytes waiting to be sent. */
  readonly pendingBytes: Count;
  /** From the first connection that reports it (2.10+). */
  readonly compression: string | null;
}

export const noLinks: LinkReports = {
  routes: new Map(),
  gateways: new Map(),
  leafs: new Map(),
  traffic: new Map(),
  names: new Map(),
};

export function foldRoutes(links: LinkReports, { server, routes }: RoutezReply, at: LocalMs): LinkReports {
  const known = withName(links, server.id, server.name);
  const named = routes.reduce(
    (next, { remoteId, remote }) => (remote === null ? next : withName(next, remoteId, remote)),
    known,
  );
  const stamp = stampOf(server, at);
  const traffic = { stamp, received: sumByPeer(routes, 'inMessages'), sent: sumByPeer(routes, 'outMessages') };
  const counted = withTraffic(named, server.name, traffic);
  const newest = put(links.routes, server.name, { stamp, value: routePeersOf(routes) });
  return newest === links.routes ? counted : { ...counted, routes: newest };
}

function sumByPeer(routes: readonly RouteFacts[], figure: 'inMessages' | 'outMessages'): ReadonlyMap<ServerId, Count> {
  const sums = new Map<ServerId, Count>();
  for (const route of routes) sums.set(route.remoteId, add(sums.get(route.remoteId) ?? 0, route[figure]));
  return sums;
}

function withTraffic(links: LinkReports, name: ServerName, report: RouteTraffic): LinkReports {
  const known = links.traffic.get(name) ?? [];
  const newest = newestFew(known, report, maxTrafficReports);
  return newest === known ? links : { ...links, traffic: new Map(links.traffic).set(name, newest) };
}

export function foldGateways(
  links: LinkReports,
  { server, own, outbound, inbound }: GatewayzReply,
  at: LocalMs,
): LinkReports {
  const known = withName(links, server.id, server.name);
  const newest = put(links.gateways, server.name, { stamp: stampOf(server, at), value: { own, outbound, inbound } });
  return newest === links.gateways ? known : { ...known, gateways: newest };
}

export function foldLeafs(links: LinkReports, { server, leafs }: LeafzReply, at: LocalMs): LinkReports {
  const known = withName(links, server.id, server.name);
  const newest = put(links.leafs, server.name, { stamp: stampOf(server, at), value: leafs });
  return newest === links.leafs ? known : { ...known, leafs: newest };
}

/** Groups routes by peer: ROUTEZ has a row for each pooled connection and each dedicated account connection. */
export function routePeersOf(routes: readonly RouteFacts[]): readonly RoutePeer[] {
  const peers = Map.groupBy(routes, ({ remoteId }) => remoteId);
  return [...peers].map(([id, same]) => mergeRoutes(id, same)).sort((a, b) => (a.remoteId < b.remoteId ? -1 : 1));
}

function mergeRoutes(remoteId: ServerId, routes: readonly RouteFacts[]): RoutePeer {
  const accounts = routes.flatMap(({ account }) => (account === null ? [] : [account]));
  return {
    remoteId,
    remote: routes.find(({ remote }) => remote !== null)?.remote ?? null,
    pool: routes.length - accounts.length,
    accounts: [...new Set(accounts)].sort(),
    rtts: routes.flatMap(({ rtt }) => (rtt === null ? [] : [rtt])).sort((a, b) => a - b),
    pendingBytes: routes.reduce<Count>((sum, { pendingBytes }) => add(sum, pendingBytes), 0),
    compression: routes.find(({ compression }) => compression !== null)?.compression ?? null,
  };
}

function put<T>(reports: ReadonlyMap<ServerName, StampedReport<T>>, name: ServerName, report: StampedReport<T>) {
  return isNewer(report.stamp, reports.get(name)?.stamp) ? new Map(reports).set(name, report) : reports;
}

/** An id always belongs to one server. Conflicting names resolve the same way in any order. */
function withName(links: LinkReports, id: ServerId, name: ServerName): LinkReports {
  const known = links.names.get(id);
  if (known !== undefined && known <= name) return links;
  return { ...links, names: new Map(links.names).set(id, name) };
}
