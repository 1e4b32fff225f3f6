import { randomBytes } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService, type ServiceProcess } from '#scripts/service/process.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { createStream, publishAsApp } from '#testing/account-api.ts';
import { clientUrl } from './service.ts';

export type Label = 'eu' | 'us' | 'down';
export type Namesakes = Awaited<ReturnType<typeof startNamesakes>>;

/** Two clusters in which everything has the same name. ORDERS has one message in `eu`, and two in `us`. */
export async function startNamesakes() {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const start = async (...bodies: readonly string[]) => {
    const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], websocket: false });
    await cluster.waitUntilHealthy();
    await createStream(cluster, { name: 'ORDERS', subjects: ['orders'], num_replicas: 3 });
    await publishAsApp(cluster, 'orders', ...bodies);
    return cluster;
  };
  const [eu, us] = await Promise.all([start('from-eu'), start('from-us', 'from-us')]);
  return { eu, us, dispose: () => Promise.all([eu.dispose(), us.dispose()]) };
}

/** A service that keeps its port and state while its clusters change. Nothing listens at the address of `down`. */
export async function namesakeService({ eu, us }: Namesakes, webhookUrl?: string) {
  const folder = makeTemporaryFolder();
  const [port, closedPort] = [await choosePort(), await choosePort()];
  const code = randomBytes(16).toString('hex');
  const file = (name: string, content: string) => {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
  const contextsOf = (label: Label) => {
    if (label === 'down') return ['--context', file('down.json', `{"url": "127.0.0.1:${String(closedPort)}"}`)];
    const { servers, logins }: Cluster = { eu, us }[label];
    const context = (name: 'admin' | 'app') => {
      const { user, password } = logins[name];
      const url = servers.map(clientUrl).join(',');
      return `${label}=${file(`${label}/${name}.json`, JSON.stringify({ url, user, password }))}`;
    };
    return ['--context', context('admin'), '--account-context', context('app')];
  };
  const config = file('config.json', JSON.stringify({ labels: [{ cluster: 'us', text: 'Production' }] }));
  const own = ['--state', join(folder, 'state'), '--code-file', file('code', code), '--port', String(port)];
  const webhook = webhookUrl === undefined ? [] : ['--webhook-file', file('webhook', webhookUrl)];
  const url = `http://127.0.0.1:${String(port)}`;
  let running: ServiceProcess | undefined;
  return {
    url,
    address: `${url}/#code=${code}`,
    output: () => running?.output() ?? '',
    stop: () => running?.stop(),
    /** Starts or restarts it. */
    async serve(...labels: readonly Label[]) {
      await running?.stop();
      running = await launchService([
        ...labels.flatMap(contextsOf),
        ...own,
        ...(labels.includes('us') ? ['--config', config] : []),
        ...webhook,
        '--pages',
        demoBuild.directory,
      ]);
      return running;
    },
    async dispose() {
      await running?.stop('SIGKILL');
      for (const one of [port, closedPort]) releasePort(one);
      rmSync(folder, { recursive: true });
    },
  };
}
