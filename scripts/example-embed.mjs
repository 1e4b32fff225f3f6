// @ts-check
/** `npm run example:embed`: the demo's cluster, and the reference host as a tenant of the account ORDERS. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { startHost } from '../examples/embed/server.mjs';
import { serviceTokens } from '../examples/embed/service-tokens.mjs';
import { startCluster } from './cluster/cluster.mjs';
import { choosePort } from './cluster/ports.mjs';
import { actOn, takeDemo } from './demo/control.mjs';
import { embedOptions, embedUsage } from './demo/options.mjs';
import { atEnd, limitedAccounts, runDemo, scenarioStep, setUp, step } from './demo/run-demo.mjs';
import { describeServers } from './demo/servers.mjs';
import { accountUsersOf } from './demo/users.mjs';
import { serveCluster } from './service/for-cluster.mjs';
import { runConclave } from './service/process.mjs';
import { demoBuild, ensureBuild, serviceBuild } from './setup/build.mjs';

/** @typedef {import('./cluster/cluster.mjs').Cluster} Cluster */
/** @typedef {Awaited<ReturnType<typeof setUp>>} Binary */
/** @typedef {{ cluster: Cluster, conclave: string, account: string, tokens: import('../examples/embed/server.mjs').Tokens }} Way */

const ada = {
  name: 'ada',
  project: 'Orders',
  role: /** @type {const} */ ('operator'),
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
  /** @type {Parameters<typeof takeDemo>[0]} */
  let perform = () => Promise.reject(new Error('the example is still starting'));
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

/**
 * @param {Binary} binary
 * @param {object} embed the setting
 * @returns {Promise<Way>}
 */
async function withService(binary, embed) {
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

/**
 * @param {Binary} binary
 * @param {object} embed the setting
 * @returns {Promise<Way>}
 */
async function withJwts(binary, embed) {
  const [{ servePages }, { operatorAccounts }, { natsJwts }] = await Promise.all([
    import('./serve/page-server.mjs'),
    import('./cluster/operator-accounts.mjs'),
    import('../examples/embed/nats-jwts.mjs'),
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

/**
 * The demo's servers, streams and traffic, in a temporary folder.
 * @param {import('./cluster/cluster.mjs').ClusterOptions} options
 */
async function busyCluster(options) {
  const cluster = await step(
    'servers',
    () => startCluster(options),
    ({ servers }) => describeServers(servers),
  );
  atEnd(() => cluster.dispose());
  atEnd((await scenarioStep(cluster, { topology: 'one', hasTraffic: true })).stop);
  return cluster;
}
