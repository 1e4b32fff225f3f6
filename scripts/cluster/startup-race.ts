/**
 * About one start in a hundred leaves a server of 2.10.23 to 2.10.29 unable to send Raft messages until it is restarted:
 * its send loop reads the system account before that is stored.
 * https://github.com/nats-io/nats-server/blob/v2.10.27/server/sendq.go#L48
 */
import { metaPeers } from './membership.ts';
import type { Server } from './server.ts';
import { waitFor } from './wait.ts';

/** Followers respond to every heartbeat, once a second. */
const CONTACT_TIMEOUT_MS = 10_000;
/** A server can lose the race again when it is restarted, or be cut off for another reason. */
const MAX_RESTARTS = 2;

/** @param version such as `2.10.27` */
export function hasStartupRace(version: string): boolean {
  const [major, minor, patch = 0] = version.split('.').map(Number);
  return major === 2 && minor === 10 && patch >= 23;
}

/**
 * Restarts the servers that have lost the race.
 * @param servers all servers of the cluster
 * @param started the servers to check
 */
export async function recoverFromStartupRace(
  servers: readonly Server[],
  started: readonly Server[],
  launch: (server: Server) => Promise<void>,
): Promise<void> {
  let suspects = started.filter(({ state, place }) => state === 'running' && place.kind === 'member');
  for (let round = 0; round < MAX_RESTARTS && suspects.length > 0; round += 1) {
    suspects = await unseenSinceStart(servers, suspects);
    for (const server of suspects) {
      await server.signal('SIGTERM', 'stopped');
      await launch(server);
    }
  }
}

/**
 * The servers that the meta leader has not seen since they started. Without a meta leader there is no way to tell, and
 * none is returned.
 */
async function unseenSinceStart(servers: readonly Server[], started: readonly Server[]): Promise<Server[]> {
  const unseen = async () => {
    const askedAt = performance.now();
    const peers = await metaPeers(servers);
    if (peers === undefined) return [];
    const isSeen = ({ name, startedAt }: Server) =>
      peers.some((peer) => peer.name === name && peer.current && askedAt - peer.active / 1e6 > startedAt);
    return started.filter((server) => !isSeen(server));
  };
  const allSeen = waitFor(async () => (await unseen()).length === 0, {
    what: 'the meta leader sees every started server',
    timeoutMs: CONTACT_TIMEOUT_MS,
  });
  return allSeen.then(() => [], unseen);
}
