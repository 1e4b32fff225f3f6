import { expect, it, onTestFinished, vi } from 'vitest';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { natsHome, valueOf } from '#testing/nats-home.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { newContentTotal } from '#service/guard/content-ledger.ts';
import { lockStateFolder } from '#service/state/state-folder.ts';
import type { Terminal } from '#service/terminal.ts';
import { openCluster } from './open-cluster.ts';
import { readClusters } from './read-clusters.ts';

const { path: binary } = await ensureNatsServer({ line: newestLine });

async function start(options: Partial<ClusterOptions> = {}) {
  const cluster = await startCluster({ binary, names: ['hub'], websocket: false, ...options });
  onTestFinished(() => cluster.dispose());
  return cluster;
}

const urlOf = ({ servers }: Cluster) => servers.map(({ clientPort }) => `127.0.0.1:${String(clientPort)}`).join();

/** Serves `main` with an account context for `other`. */
async function serve(main: Cluster, other: Cluster) {
  const { env, context } = natsHome();
  context('main', { url: urlOf(main), ...main.logins.admin });
  context('app', { url: urlOf(other), ...other.logins.app });
  const terminal = { say: vi.fn(), warn: vi.fn(), explain: vi.fn<Terminal['explain']>() };
  const [setup] = valueOf(readClusters({ context: ['main'], 'account-context': ['app'] }, env, terminal));
  const state = valueOf(await lockStateFolder(temporaryFolder(), terminal.warn));
  const deps = { state, label: null, build: 'test', webhook: null, contentTotal: newContentTotal(), terminal };
  const cluster = await openCluster(setup, deps);
  valueOf(await cluster.start(''));
  const accounts = (await cluster.holder.session?.modules?.get(ActionsModule).commands())?.accounts
    .connections()
    .map(({ name }) => name);
  await cluster.stop();
  await state.close();
  const explained = terminal.explain.mock.calls.filter(([, facts]) => facts?.event === 'connection');
  return { accounts, explained: JSON.stringify(explained) };
}

it('an account context is used with its own cluster, and not with a namesake', async () => {
  const [own, other] = await Promise.all([start(), start()]);
  expect(await serve(own, own)).toEqual({ accounts: ['APP'], explained: '[]' });
  const { accounts, explained } = await serve(own, other);
  expect(accounts).toEqual([]);
  expect(explained).toContain('does not belong to this cluster');
}, 90_000);

it('an account context is used with a leaf node that does not share the system account', async () => {
  const port = await choosePort();
  onTestFinished(() => releasePort(port));
  const listener = `127.0.0.1:${String(port)}`;
  const hub = await start({ extraConfig: `leafnodes { listen: "${listener}" }` });
  const { user, password } = hub.logins.app;
  const extraConfig = `leafnodes { remotes: [{ url: "nats://${user}:${password}@${listener}", account: APP }] }`;
  const leaf = await start({ clusterName: 'EDGE', names: ['edge'], extraConfig });
  await expect
    .poll(() => hub.monitor('hub', '/leafz'), { timeout: 30_000 })
    .toHaveProperty('leafs.0.subscriptions', expect.toSatisfy(Boolean));
  expect(await serve(hub, leaf)).toEqual({ accounts: ['APP'], explained: '[]' });
}, 90_000);
