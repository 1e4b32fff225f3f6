/** The meta group as its servers report it over HTTP. A leaf node with its own JetStream domain is not part of it. */
import type { Login } from './accounts.ts';
import type { Jsz, Peer } from './monitoring.ts';
import { request, type ApiReply } from './request.ts';
import type { Server } from './server.ts';
import { waitFor } from './wait.ts';

const running = (servers: readonly Server[]) =>
  servers.filter(({ state, place }) => state === 'running' && place.kind === 'member');

const askMeta = async (server: Server) => ((await server.monitor('/jsz', 2_000)) as Jsz).meta_cluster ?? {};

/** @returns the meta leader, if it is running and all running servers agree on it */
export async function agreedMetaLeader(servers: readonly Server[]): Promise<Server | undefined> {
  const asked = running(servers);
  const replies = await Promise.all(asked.map(askMeta));
  const leaders = new Set(replies.map((reply) => reply.leader ?? ''));
  return leaders.size === 1 ? asked.find(({ name }) => leaders.has(name)) : undefined;
}

export function waitForMetaLeader(servers: () => readonly Server[], timeoutMs: number): Promise<Server> {
  return waitFor(() => agreedMetaLeader(servers()), { what: 'all running servers agree on a meta leader', timeoutMs });
}

/**
 * Waits until every running server reports healthy and the meta leader reports each as a current peer. A new cluster
 * has a leader before that, and a server killed in between never becomes a peer.
 */
export async function waitUntilHealthy(servers: readonly Server[], timeoutMs: number): Promise<void> {
  const isHealthy = async (server: Server) =>
    ((await server.monitor('/healthz', 2_000)) as { status: string }).status === 'ok';
  const asked = servers.filter((server) => server.state === 'running');
  await Promise.all([
    ...asked.map((server) => waitFor(() => isHealthy(server), { what: `${server.name} is healthy`, timeoutMs })),
    ...(running(servers).length === 0
      ? []
      : [
          waitFor(() => areMembers(servers, running(servers)), {
            what: 'all running servers are current peers',
            timeoutMs,
          }),
        ]),
  ]);
}

/**
 * @param leader of the meta group
 * @returns the peers and their `current` flags as reported by the leader, including itself
 */
async function membersOf(leader: Server): Promise<Peer[]> {
  const { leader: name, replicas = [] } = await askMeta(leader);
  if (name !== leader.name) throw new Error(`${leader.name} is no longer the meta leader`);
  return [{ name, current: true, active: 0 }, ...replicas.filter((replica) => replica.name !== name)];
}

/**
 * Waits until the meta leader reports a started server as a current peer. Until then it cannot be assigned replicas or
 * be removed: the request fails with "server is not a member of the cluster".
 */
export async function waitUntilMember(servers: () => readonly Server[], name: string): Promise<void> {
  const started = () => servers().filter((server) => server.name === name);
  await waitFor(() => areMembers(servers(), started()), {
    what: `running server ${name} is a current peer of the meta group`,
  });
}

/** @param some the servers to check */
async function areMembers(servers: readonly Server[], some: readonly Server[]) {
  const leader = await agreedMetaLeader(servers);
  if (leader === undefined) return false;
  const current = new Set((await membersOf(leader)).filter((member) => member.current).map(({ name }) => name));
  return some.length > 0 && some.every(({ name }) => current.has(name));
}

/** @returns the peers as reported by the server that considers itself the meta leader */
export function metaPeers(servers: readonly Server[]): Promise<Peer[] | undefined> {
  return Promise.any(running(servers).map(membersOf)).catch(() => undefined);
}

/**
 * Removes a stopped server from the meta group, retrying until the leader no longer lists it. Does nothing if it is not
 * a peer.
 */
export async function removeMember(servers: () => readonly Server[], name: string, admin: Login): Promise<void> {
  const isOut = async () => {
    const leader = await waitForMetaLeader(servers, 30_000);
    const isMember = async () => (await membersOf(leader)).some((member) => member.name === name);
    if (!(await isMember())) return true;
    const reply = (await request(leader.ports.client, admin, '$JS.API.SERVER.REMOVE', { peer: name })) as ApiReply;
    if (reply.error) throw new Error(reply.error.description);
    return !(await isMember());
  };
  // The leader may change between two requests, and responses can be lost.
  await waitFor(isOut, { what: `${name} has left the meta group` });
}
