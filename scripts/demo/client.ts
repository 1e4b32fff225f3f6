/** The client for the demo and tests. It runs after `npm ci`, so it may import packages. */
import * as nats from 'nats.ws';
import type { NatsConnection, ConnectionOptions } from 'nats.ws';
import { WebSocket } from 'ws';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ServerInfo } from '#scripts/cluster/server.ts';
import { within } from '#scripts/cluster/wait.ts';
import { ClientPortSocket } from './client-port.ts';

/**
 * Compression is off, because frames are inflated one at a time on another thread, and a client falls ever further behind
 * on a busy machine. Node's own WebSocket cannot turn it off.
 */
const transport = ({ hasWebSocket, clientTls }: Cluster) => ({
  wsFactory: (url: string) =>
    Promise.resolve({
      socket: hasWebSocket
        ? new WebSocket(url, { perMessageDeflate: false })
        : new ClientPortSocket(Number(new URL(url).port), clientTls),
      encrypted: url.startsWith('wss:'),
    }),
});

/**
 * Connects to any available server of a cluster as one of its users, and reconnects when that server goes down.
 * @param servers defaults to all except leaf nodes, where a client would see the streams of the leaf node's domain
 * @param name of the application, as the servers report it
 * @param options of the client library
 */
export function connectAs(
  cluster: Cluster,
  login: LoginName,
  servers: readonly ServerInfo[] = cluster.servers.filter(({ kind }) => kind !== 'leaf'),
  name?: string,
  options?: ConnectionOptions,
): Promise<NatsConnection> {
  const { user, password, inboxPrefix, jwt, seed } = cluster.logins[login];
  const connecting = nats.connect({
    ...transport(cluster),
    servers: servers.map((server) => (cluster.hasWebSocket ? server.wsUrl : `nats://127.0.0.1:${server.clientPort}`)),
    ...(jwt === undefined
      ? { user, pass: password }
      : { authenticator: nats.jwtAuthenticator(jwt, new TextEncoder().encode(seed)) }),
    ...(inboxPrefix === undefined ? {} : { inboxPrefix }),
    ...(name === undefined ? {} : { name }),
    ignoreClusterUpdates: true,
    maxReconnectAttempts: -1,
    reconnectTimeWait: 500,
    waitOnFirstConnect: true,
    timeout: 3_000,
    ...options,
  });
  return within(connecting, { what: `a server accepts a connection of ${login}` });
}
