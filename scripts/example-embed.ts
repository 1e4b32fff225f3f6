/** `npm run example:embed`: the demo's cluster, and the reference host as a tenant of the account ORDERS. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { startHost, type Tokens } from '#examples/embed/server.ts';
import { serviceTokens } from '#examples/embed/service-tokens.ts';
import { startCluster, type Cluster, type ClusterOptions } from './cluster/cluster.ts';
import { choosePort } from './cluster/ports.ts';
import { actOn, takeDemo, type Perform } from './demo/control.ts';
import { embedOptions, embedUsage } from './demo/options.ts';
import { atEnd, limitedAccounts, runDemo, scenarioStep, setUp, step } from './demo/run-demo.ts';
import { describeServers } from './demo/servers.ts';
import { accountUsersOf } from './demo/users.ts';
import type { NatsServer } from './nats-server/ensure.ts';
import { serveCluster } from './service/for-cluster.ts';
import { runConclave } from './service/process.ts';
import { demoBuild, ensureBuild, serviceBuild } from './setup/build.ts';

interface Way {
  cluster: Cluster;
  conclave: string;
  account: string;
  tokens: Tokens;
}

const ada = {
  name: 'ada',
  project: 'Orders',
  role: 'operator' as const,
  scopes: [
    'read',
    'messages',
    'publish',
    'subscribe',
    'request',
    'stepdown',
    'peer-remove',
    'stream-create',
    'stream-edit',
    'stream-delete',
  ],
  // This includes the account's whole API, so it is only for someone who has all scopes.
  subjects: ['>'],
};

await runDemo(embedOptions, embedUsage, async (options) => {
  let perform: Perform = () => Promise.reject(new Error('the example is still starting'));
  atEnd((await takeDemo((command) => perform(command))).release);
  const binary = await setUp();

  // The host is on localhost and Conclave on 127.0.0.1, which browsers take for two sites.
  const port = await choosePort(options.port === 0 ? undefined : options.port);
  const embed = { origins: [`http://localhost:${port}`] };
  const { cluster, conclave, account, tokens } = await (options.isStatic ? withJwts : withService)(binary, embed);
  const host = await startHost({ port, conclave, tokens, person: { ...ada, account } });
  atEnd(() => host.close());
  perform = async ({ action, server }) => {
    // The example's data and its list of servers last for one run.
    if (action === 'reset' || action === 'add' || action === 'faults' || action === 'cause' || action === 'mend')
      throw new Error(`${action} is only for the demo of: npm start`);
    return actOn(cluster, { action, ...(server === undefined ? {} : { server }) });
  };
  console.log(`Host page: ${host.address}`);
});

async function withService(binary: NatsServer, embed: object): Promise<Way> {
  const cluster = await busyCluster({ binary: binary.path, accounts: limitedAccounts(binary.version) });
  const folder = `${cluster.dir}/service`;
  mkdirSync(folder, { mode: 0o700 });
  writeFileSync(`${folder}/config.json`, JSON.stringify({ embed }));
  const tokensFile = ['--auth-tokens', `${folder}/tokens`];
  const start = async () => {
    await ensureBuild(serviceBuild);
    const added = await runConclave(['token', 'add', 'host', '--role', 'administrator', ...tokensFile]);
    if (added.code !== 0) throw new Error(added.stderr);
    const started = await serveCluster({
      folder,
      urls: cluster.servers.map((server) => `nats://127.0.0.1:${server.clientPort}`),
      login: cluster.logins.admin,
      accounts: accountUsersOf(cluster),
      pages: demoBuild.directory,
      args: [...tokensFile, '--config', `${folder}/config.json`],
    });
    return { ...started, adminToken: added.stdout.trim() };
  };
  const { adminToken, ...service } = await step('service', start, ({ url }) => url);
  atEnd(() => service.stop());
  const tokens = serviceTokens({ service: service.url, adminToken });
  return { cluster, conclave: service.url, account: 'ORDERS', tokens };
}

async function withJwts(binary: NatsServer, embed: object): Promise<Way> {
  const [{ servePages }, { operatorAccounts }, { natsJwts }] = await Promise.all([
    import('./serve/page-server.ts'),
    import('./cluster/operator-accounts.ts'),
    import('#examples/embed/nats-jwts.ts'),
  ]);
  const pages = await servePages({ root: demoBuild.directory, wsOrigins: [] });
  atEnd(pages.close);
  const { accounts, orders } = await operatorAccounts();
  const cluster = await busyCluster({ binary: binary.path, accounts, allowedOrigins: [pages.url] });
  const urls = cluster.servers.map((server) => server.wsUrl);
  pages.setWsOrigins(urls);
  pages.setConfig({ servers: [{ name: cluster.clusterName, urls }], embed });
  const tokens = natsJwts({ signingKeyOf: () => orders.signingKey });
  return { cluster, conclave: pages.url, account: orders.account, tokens };
}

/** The demo's servers, streams and traffic, in a temporary folder. */
async function busyCluster(options: ClusterOptions) {
  const cluster = await step(
    'servers',
    () => startCluster(options),
    ({ servers }) => describeServers(servers),
  );
  atEnd(() => cluster.dispose());
  atEnd((await scenarioStep(cluster, { topology: 'one', hasTraffic: true })).stop);
  return cluster;
}
