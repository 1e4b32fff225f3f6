/**
 * The connections between the servers. A server reports healthy as soon as the system account reaches the meta leader,
 * and a leaf node does not wait for its hub at all. The connections that carry other accounts can follow a second
 * later. Until then, a request in such an account finds no responders on the other side.
 */
import type { Gatewayz, Leafz, Routez } from './monitoring.ts';
import type { Server } from './server.ts';
import { isAtLeast } from './version.ts';
import { waitFor } from './wait.ts';

export interface ExpectedLinks {
  /** Of the servers, such as `2.15.1`. */
  version: string;
  /** The cluster to which leaf nodes connect; none if they connect through a relay. */
  hub: string | undefined;
  /** Whether the connection between two servers is blocked on purpose. */
  isCut: (a: string, b: string) => boolean;
}

/** A leaf node connects once for the system account and once for `APP`. */
const CONNECTIONS_PER_LEAF = 2;

/** Waits until the running servers have all their routes, gateways and leaf node connections to each other. */
export async function waitUntilLinked(
  servers: readonly Server[],
  expected: ExpectedLinks,
  timeoutMs: number,
): Promise<void> {
  const isLinked = async () => {
    const running = servers.filter(({ state }) => state === 'running');
    const missing = (await Promise.all(running.map((server) => missingLinks(server, running, expected)))).flat();
    if (missing.length > 0) throw new Error(`missing: ${missing.join(', ')}`);
    return true;
  };
  await waitFor(isLinked, { what: 'all running servers are connected to each other', timeoutMs });
}

/** @returns a description of each link that the server lacks */
async function missingLinks(
  server: Server,
  running: readonly Server[],
  { version, hub, isCut }: ExpectedLinks,
): Promise<string[]> {
  const { name, place } = server;
  if (place.kind === 'leaf')
    return running.some((other) => other.place.cluster === hub && !isCut(name, other.name)) ? missingHub(server) : [];
  const others = running.filter((other) => other !== server && other.place.kind === 'member');
  const peers = others.filter((other) => other.place.cluster === place.cluster && !isCut(name, other.name));
  const clusters = new Set(others.map((other) => other.place.cluster).filter((cluster) => cluster !== place.cluster));
  return [...(await missingRoutes(server, peers, version)), ...(await missingGateways(server, [...clusters]))];
}

async function missingRoutes(server: Server, peers: readonly Server[], version: string) {
  if (peers.length === 0) return [];
  // From 2.10, a route consists of three pooled connections and one for the system account.
  const connections = isAtLeast(version, 2, 10) ? 4 : 1;
  const routez = (of: Server) => of.monitor('/routez', 2_000) as Promise<Routez>;
  const { routes } = await routez(server);
  // Matched by id, because 2.9 reports no names, and a restarted server's old connections may still be listed.
  const ids = await Promise.all(peers.map(async (peer) => (await routez(peer)).server_id));
  return peers
    .filter((_, index) => routes.filter(({ remote_id: id }) => id === ids[index]).length < connections)
    .map((peer) => `the route from ${server.name} to ${peer.name}`);
}

async function missingGateways(server: Server, clusters: readonly string[]) {
  if (clusters.length === 0) return [];
  const { outbound_gateways: gateways = {} } = (await server.monitor('/gatewayz', 2_000)) as Gatewayz;
  return clusters.filter((name) => !(name in gateways)).map((name) => `the gateway from ${server.name} to ${name}`);
}

async function missingHub(leaf: Server) {
  const { leafnodes } = (await leaf.monitor('/leafz', 2_000)) as Leafz;
  return leafnodes < CONNECTIONS_PER_LEAF ? [`a connection from ${leaf.name} to its hub`] : [];
}
