import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import type { Cluster } from '#scripts/cluster/cluster.ts';

export const floodRate = 100_000;
export const floodSeconds = 10;
const batchSize = 1000;

/**
 * Publishes JSON of about 100 bytes to the account of the login `app`, at an even pace. It writes to the socket itself,
 * because a client library would take a core.
 */
export async function flood(cluster: Cluster): Promise<void> {
  const { user, password: pass } = cluster.logins.app;
  const socket = connect(cluster.servers[0]!.clientPort, '127.0.0.1');
  await once(socket, 'data');
  socket.write(`CONNECT ${JSON.stringify({ user, pass, verbose: false })}\r\n`);
  const lines = Array.from({ length: batchSize }, (_, device) => {
    const body = JSON.stringify({ device, reading: device / 7, unit: 'celsius', note: 'x'.repeat(30) });
    return `PUB readings.${device} ${body.length}\r\n${body}\r\n`;
  });
  const batch = Buffer.from(lines.join(''));
  const start = performance.now();
  for (let sent = 0; sent < floodRate * floodSeconds; sent += batchSize) {
    const early = start + (sent / floodRate) * 1000 - performance.now();
    if (early > 0) await setTimeout(early);
    if (!socket.write(batch)) await once(socket, 'drain');
  }
  socket.write('PING\r\n');
  for await (const chunk of socket) if (String(chunk).includes('PONG')) break;
}

/** How many messages the servers have sent to each connection that subscribes to `readings.>`. */
export async function sentToWatches(cluster: Cluster): Promise<number[]> {
  const lists = await Promise.all(cluster.servers.map(({ name }) => cluster.monitor(name, '/connz?subs=true')));
  return (lists as { connections: { out_msgs: number; subscriptions_list?: string[] }[] }[])
    .flatMap(({ connections }) => connections)
    .filter(({ subscriptions_list: subjects }) => subjects?.includes('readings.>'))
    .map(({ out_msgs: sent }) => sent);
}
