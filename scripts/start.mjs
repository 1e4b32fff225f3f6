// @ts-check
/**
 * `npm start`: sets everything up, starts one or two real clusters with data and traffic, and serves the console in both
 * modes: as a page that connects by itself, and through the service.
 */
import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { demoAccounts } from './cluster/accounts.mjs';
import { startCluster } from './cluster/cluster.mjs';
import { choosePort, isFree } from './cluster/ports.mjs';
import { readState, stateFile } from './cluster/state.mjs';
import { actOn, takeDemo } from './demo/control.mjs';
import { startOptions, startUsage } from './demo/options.mjs';
import { describeServers } from './demo/servers.mjs';
import { DemoService } from './demo/service.mjs';
import { pageCredentials } from './demo/users.mjs';
import { ensureNatsServer } from './nats-server/ensure.mjs';
import { servePages } from './serve/page-server.mjs';
import { demoBuild, ensureBuild } from './setup/build.mjs';
import { ensureDependencies } from './setup/dependencies.mjs';
import { requireNode } from './setup/node-version.mjs';

/** Ports of the first server. The others count up from these. */
const preferred = { client: 4222, websocket: 8080, route: 6222, monitor: 8222, gateway: 7222, leaf: 7422 };

requireNode();
const options = understood(process.argv.slice(2));

/** Cleanup steps, run in this order when the demo ends. @type {(() => unknown)[]} */
const undo = [];
let ending = false;
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) process.on(signal, () => void endDemo(0));
process.on('uncaughtException', (error) => void endDemo(1, error));
process.on('unhandledRejection', (error) => void endDemo(1, error));

try {
  await startDemo();
} catch (error) {
  await endDemo(1, error);
}

async function startDemo() {
  const { topology } = options;
  /** @type {Parameters<typeof takeDemo>[0]} */
  let perform = () => Promise.reject(new Error('the demo is still starting'));
  const { folder, release } = await takeDemo((command) => perform(command));
  undo.unshift(release);
  // The two topologies cannot share data.
  const data = `${folder}/${topology === 'super' ? 'super-cluster' : 'cluster'}`;
  // Apart from the servers' data, so that browsers stay signed in after a `reset`.
  const serviceData = `${data}-service`;
  if (options.fresh) for (const kept of [data, serviceData]) rmSync(kept, { recursive: true, force: true });

  await step('packages', ensureDependencies, (installed) => (installed ? 'installed' : 'up to date'));
  const binary = await step(
    'nats-server',
    () => ensureNatsServer({ say: (line) => process.stdout.write(`${line}; `) }),
    (server) => `${server.version} from ${server.origin}`,
  );
  await step(
    'console',
    () => ensureBuild(demoBuild),
    (built) => (built ? 'built' : 'unchanged'),
  );

  const code = randomBytes(16).toString('hex');
  /** @type {import('./cluster/cluster.mjs').Cluster} */
  let cluster;
  const pages = await servePages({
    root: demoBuild.directory,
    port: (await isFree(options.port)) ? options.port : 0,
    wsOrigins: [],
    demo: { code, credentials: () => pageCredentials(cluster) },
  });
  undo.unshift(pages.close);

  const open = () =>
    startCluster({
      binary: binary.path,
      topology,
      // No limit on bytes, which the servers would reserve on a disk that may not have them.
      accounts: demoAccounts(binary.version, {}, '{ max_streams: 25, max_consumers: 50 }'),
      dir: data,
      ...recordedNames(data),
      allowedOrigins: [pages.url, pages.url.replace('127.0.0.1', 'localhost')],
      ports: preferred,
    });
  cluster = await step('servers', open, (started) => describeServers(started.servers));
  undo.unshift(() => cluster.dispose());
  pages.setWsOrigins(cluster.servers.map((server) => server.wsUrl));

  // Packages can be imported only now that they are known to be installed.
  const [{ fillDemo }, { startTraffic }] = await Promise.all([import('./demo/fill.mjs'), import('./demo/traffic.mjs')]);
  const traffic = options.hasTraffic ? startTraffic : undefined;
  await step(
    'streams',
    () => fillDemo(cluster),
    ({ streams, consumers }) => `${streams}, with ${consumers} consumers`,
  );
  let running = await traffic?.(cluster, { varies: true });
  undo.unshift(() => running?.stop());
  const service = new DemoService(serviceData, await servicePort(pages.port));
  undo.unshift(() => service.stop());
  console.log(await service.start(cluster));

  const reset = async () => {
    await service.stop();
    await running?.stop();
    await cluster.dispose();
    rmSync(cluster.dir, { recursive: true, force: true });
    cluster = await open();
    pages.setWsOrigins(cluster.servers.map((server) => server.wsUrl));
    await fillDemo(cluster);
    running = await traffic?.(cluster, { varies: true });
    return `all servers were recreated; sign in again on the demo's page\n${await service.start(cluster)}`;
  };
  perform = async ({ action, server }) => {
    if (action === 'reset') return reset();
    const text = await actOn(cluster, { action, ...(server === undefined ? {} : { server }) });
    pages.setWsOrigins(cluster.servers.map((other) => other.wsUrl));
    return text;
  };
  console.log(`Conclave is ready: ${pages.url}/#demo=${code}`);
}

/**
 * The port after the page's, unless the system chose that one: in its range, any connection could take the service's
 * port during a `reset`.
 * @param {number} pagePort
 */
function servicePort(pagePort) {
  return choosePort(pagePort === options.port && pagePort < 65_535 ? pagePort + 1 : undefined);
}

/**
 * The servers of the previous run, after any `add` and `remove`. A peer that is not restarted would stay in the meta
 * group without responding.
 * @param {string} directory
 * @returns {{ names?: string[] }}
 */
function recordedNames(directory) {
  const names = readState(stateFile(directory))?.servers.map((server) => server.name) ?? [];
  return names.length === 0 ? {} : { names };
}

/**
 * @param {readonly string[]} words
 * @returns {import('./demo/options.mjs').StartOptions}
 */
function understood(words) {
  try {
    const told = startOptions(words);
    if (told !== 'help') return told;
    console.log(startUsage);
    return process.exit(0);
  } catch (error) {
    console.error(error instanceof Error ? error.message : String(error));
    return process.exit(1);
  }
}

/**
 * @template T
 * @param {string} name
 * @param {() => Promise<T>} work
 * @param {(result: T) => string} describe
 * @returns {Promise<T>}
 */
async function step(name, work, describe) {
  const started = Date.now();
  process.stdout.write(`${name} ... `);
  const result = await work();
  console.log(`${describe(result)} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
  return result;
}

/**
 * Stops everything that this script started, and nothing else.
 * @param {number} code exit code
 * @param {unknown} [reason]
 */
async function endDemo(code, reason) {
  if (ending) return;
  ending = true;
  if (reason !== undefined) console.error(`\n${reason instanceof Error ? reason.message : String(reason)}`);
  for (const step of undo) {
    try {
      await step();
    } catch (error) {
      console.error(error instanceof Error ? error.message : String(error));
    }
  }
  process.exit(code);
}
