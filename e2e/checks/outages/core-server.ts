import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { Cluster } from '#e2e/support/world.ts';

/** Adds the server `core`, which has no JetStream. Returns a function that stops it. */
export async function startCoreServer(cluster: Cluster): Promise<() => Promise<unknown>> {
  const routes = /routes: .*/.exec(readFileSync(join(cluster.dir, 'n1', 'nats.conf'), 'utf8'))![0];
  const file = join(cluster.dir, 'core.conf');
  const routing = `cluster { name: ${cluster.clusterName}, listen: "127.0.0.1:-1", ${routes} }`;
  writeFileSync(file, `server_name: core\nlisten: "127.0.0.1:-1"\n${routing}\ninclude "accounts.conf"\n`);
  const server = spawn((await ensureNatsServer({ line: newestLine })).path, ['--config', file], { stdio: 'ignore' });
  const exited = once(server, 'exit');
  return () => {
    server.kill('SIGINT');
    return exited;
  };
}
