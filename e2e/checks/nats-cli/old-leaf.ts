import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { choosePorts, releasePort } from '#scripts/cluster/ports.ts';
import { ServerProcess } from '#scripts/cluster/server-process.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';

/** Joins a server of the line 2.10 to the first one, as a leaf node that shares only the account `APP`, with a subscriber. */
export async function startOldLeaf(cluster: Cluster, name: string, subject: string) {
  const hub = cluster.servers[0]!.name;
  const { leaf: listener } = (await cluster.monitor(hub, '/varz')) as { leaf: { port: number } };
  const { user, password } = cluster.logins.app;
  const ports = await choosePorts({});
  const server = new ServerProcess(join(cluster.dir, name), name, ports);
  const config = `server_name: ${name}
listen: "127.0.0.1:${ports.client}"
http: "127.0.0.1:${ports.monitor}"
leafnodes { remotes: [{ url: "nats://${user}:${password}@127.0.0.1:${listener.port}" }] }
`;
  await server.start((await ensureNatsServer({ line: '2.10' })).path, config, () => undefined);
  await waitFor(async () => JSON.stringify(await cluster.monitor(hub, '/leafz')).includes(name), { what: name });
  const client = await connect({ servers: `127.0.0.1:${ports.client}` });
  const subscription = client.subscribe(subject, { callback: () => undefined });
  return {
    received: () => client.flush().then(() => subscription.getReceived()),
    stop: async () => {
      await client.close();
      await server.signal('SIGKILL', 'stopped');
      Object.values(ports).forEach(releasePort);
    },
  };
}
