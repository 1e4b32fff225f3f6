import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Cluster } from '#scripts/cluster/cluster.ts';

const tickMs = 100;

/**
 * Adds a leaf node with the domain `slow` to a `single` topology. What its account APP sends to the hub is limited to
 * `bytesPerSecond`.
 */
export async function startSlowLeaf(cluster: Cluster, binary: string, bytesPerSecond: number) {
  const hub = readFileSync(cluster.servers[0]!.configPath, 'utf8');
  const port = Number(/leafnodes \{\s+listen: "127\.0\.0\.1:(\d+)"/.exec(hub)?.[1]);
  let allowance = (bytesPerSecond * tickMs) / 1000;
  const proxy = createServer((leaf) => {
    const toHub = connect(port, '127.0.0.1');
    const queue: Buffer[] = [];
    const timer = setInterval(() => {
      for (let left = allowance; left > 0 && queue.length > 0; left -= queue.shift()!.length) toHub.write(queue[0]!);
    }, tickMs);
    const end = () => {
      clearInterval(timer);
      for (const socket of [leaf, toHub]) socket.destroy();
    };
    leaf.on('data', (chunk: Buffer) => queue.push(chunk));
    toHub.pipe(leaf);
    for (const socket of [leaf, toHub]) socket.on('error', end).on('close', end);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const remote = (account: string, { user, password }: Cluster['logins']['app'], to: number) =>
    `{ url: "nats://${user}:${password}@127.0.0.1:${to}", account: "${account}", compression: off }`;
  const path = join(cluster.dir, 'slow.conf');
  const config = `server_name: slow
listen: "127.0.0.1:-1"
jetstream { domain: slow, store_dir: ${JSON.stringify(join(cluster.dir, 'slow'))} }
include "leaf-accounts.conf"
leafnodes { remotes: [
  ${remote('$SYS', cluster.logins.admin, port)}
  ${remote('APP', cluster.logins.app, (proxy.address() as AddressInfo).port)}
] }
`;
  writeFileSync(path, config, { mode: 0o600 });
  const server = spawn(binary, ['-c', path], { stdio: 'ignore' });
  const exited = once(server, 'exit');
  return {
    unthrottle: () => void (allowance = Infinity),
    stop: async () => {
      server.kill('SIGKILL');
      await exited;
      proxy.close();
    },
  };
}
