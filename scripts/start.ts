/**
 * `npm start`: sets everything up, starts one or two real clusters with data and traffic, and serves the console in both
 * modes: as a page that connects by itself, and through the service. `npm run dev` does the same with hot reload.
 */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { startCluster, type Cluster } from './cluster/cluster.ts';
import { choosePort, isFree } from './cluster/ports.ts';
import { readState, stateFile } from './cluster/state.ts';
import { describeAddresses } from './demo/addresses.ts';
import { demoConfig } from './demo/config.ts';
import { actOn, takeDemo, type Perform } from './demo/control.ts';
import { describeFaults, switchFault } from './demo/faults/faults.ts';
import { startOptions, startUsage, type StartOptions } from './demo/options.ts';
import { offeredCommand, panelState } from './demo/panel.ts';
import { realisticOptions } from './demo/realistic.ts';
import { atEnd, limitedAccounts, runDemo, scenarioStep, setUp, step } from './demo/run-demo.ts';
import type { Scenario } from './demo/scenario.ts';
import { describeServers } from './demo/servers.ts';
import { DemoService } from './demo/service.ts';
import type { DemoStreaming } from './demo/streaming.ts';
import { pageCredentials } from './demo/users.ts';
import { demoBuild } from './setup/build.ts';
import { pageAccess, pageAddress, serviceAccess } from './streaming/access.ts';
import { ensureStreamingServer } from './streaming/ensure.ts';

/** Ports of the first server. The others count up from these. */
const preferred = { client: 4222, websocket: 8080, route: 6222, monitor: 8222, gateway: 7222, leaf: 7422 };

/** Topologies cannot share data. */
const dataFolders = { one: 'cluster', super: 'super-cluster', realistic: 'realistic-cluster', edge: 'hub-and-edges' };

await runDemo(startOptions, startUsage, startDemo);

async function startDemo(options: StartOptions) {
  const { topology } = options;
  let perform: Perform = () => Promise.reject(new Error('the demo is still starting'));
  const { folder, release, inTurn } = await takeDemo((command) => perform(command));
  atEnd(release);
  const data = `${folder}/${dataFolders[topology]}`;
  // Apart from the servers' data, so that browsers stay signed in after a `reset`.
  const serviceData = `${data}-service`;
  const streamingData = `${data}-streaming`;
  if (options.fresh) [data, serviceData, streamingData].forEach(discard);

  // First, so that a machine without Go fails at once.
  const streamingServer = options.hasStreaming ? await streamingServerStep() : undefined;
  const binary = await setUp(options);
  // One name for every build, because a page keeps running while the service is built again.
  if (options.isDev) Object.assign(process.env, { CONCLAVE_BUILD: 'dev', NODE_ENV: 'development' });
  // Packages can be imported only now that they are known to be installed.
  const { servePages } = await (options.isDev ? import('./dev/pages.ts') : import('./serve/page-server.ts'));

  const code = randomBytes(16).toString('hex');
  let cluster: Cluster;
  let streaming: DemoStreaming | undefined;
  let scenario: Scenario | undefined;
  const faults = () => scenario?.faults ?? {};
  const removed = new Set<string>();
  const state = () => panelState(cluster.servers, faults(), removed);
  const panel = async (asked: unknown) => {
    if (asked === undefined) return state();
    const command = offeredCommand(state(), asked);
    if (command === undefined) throw new Error('the panel does not offer this command now');
    await inTurn(command);
    return state();
  };
  const pages = await servePages({
    root: demoBuild.directory,
    port: (await isFree(options.port)) ? options.port : 0,
    wsOrigins: [],
    demo: { code, panel, credentials: () => ({ ...pageCredentials(cluster), streaming: streaming?.map(pageAccess) }) },
  });
  atEnd(pages.close);
  pages.setConfig(demoConfig);

  const allowedOrigins = [pages.url, pages.url.replace('127.0.0.1', 'localhost')];
  const open = () => {
    if (topology === 'one' || topology === 'super') markAsShop(data);
    return startCluster({
      binary: binary.path,
      ...(topology === 'realistic' ? realisticOptions() : { topology, accounts: limitedAccounts(binary.version) }),
      dir: data,
      ...recordedNames(data),
      allowedOrigins,
      ports: preferred,
    });
  };
  cluster = await step('servers', open, (started) => describeServers(started.servers));
  atEnd(() => cluster.dispose());
  pages.setWsOrigins(cluster.servers.map((server) => server.wsUrl));

  scenario = await scenarioStep(cluster, options);
  atEnd(() => scenario?.stop());
  const startStreaming = async () => {
    if (streamingServer === undefined) return [];
    const { DemoStreaming } = await import('./demo/streaming.ts');
    const { hasTraffic } = options;
    streaming = new DemoStreaming({ binary: streamingServer.path, dir: streamingData, allowedOrigins, hasTraffic });
    await streaming.start();
    pages.setConfig({ ...demoConfig, streaming: streaming.map(pageAddress) });
    return streaming.map((name, { servers }) => `${servers.map((server) => server.name).join(', ')} in ${name}`);
  };
  atEnd(() => streaming?.stop());
  if (options.hasStreaming) await step('NATS Streaming', startStreaming, (systems) => systems.join('; '));
  const prepare = options.isDev ? (await import('./dev/service.ts')).prepareService : undefined;
  const service = new DemoService(serviceData, await servicePort(pages.port, options.port), prepare);
  atEnd(() => service.stop());
  const startService = () => service.start(cluster, streaming?.map(serviceAccess));
  const serviceAddresses = await startService();

  const reset = async () => {
    await service.stop();
    await scenario?.stop();
    await cluster.dispose();
    await streaming?.stop();
    [data, streamingData].forEach(discard);
    cluster = await open();
    pages.setWsOrigins(cluster.servers.map((server) => server.wsUrl));
    removed.clear();
    scenario = await scenarioStep(cluster, options);
    await startStreaming();
    return `all servers were recreated; sign in again on the demo's page\n${await startService()}`;
  };
  perform = async ({ action, server, fault }) => {
    if (action === 'reset') return reset();
    if (fault !== undefined) await switchFault(faults(), action, fault);
    if (fault !== undefined || action === 'faults') return describeFaults(faults());
    if (server !== undefined && streaming?.has(server)) {
      await streaming.act(action, server);
      return streaming.status();
    }
    const text = await actOn(cluster, { action, ...(server === undefined ? {} : { server }) });
    if (action === 'remove' && server !== undefined) removed.add(server);
    pages.setWsOrigins(cluster.servers.map((other) => other.wsUrl));
    return action === 'status' && streaming !== undefined ? `${text}\n\n${await streaming.status()}` : text;
  };
  console.log(describeAddresses(`${pages.url}/#demo=${code}`, serviceAddresses));
}

function discard(folder: string) {
  rmSync(folder, { recursive: true, force: true });
}

/** Throws for the data of a demo without the shop, whose streams have some of the shop's names and subjects. */
function markAsShop(data: string) {
  const mark = `${data}/shop`;
  if (existsSync(stateFile(data)) && !existsSync(mark))
    throw new Error(
      `${data} holds the data of an older demo: copy what you need, then start with --fresh to discard it`,
    );
  mkdirSync(data, { recursive: true, mode: 0o700 });
  writeFileSync(mark, '');
}

function streamingServerStep() {
  return step(
    'nats-streaming-server',
    () => ensureStreamingServer({ say: (line) => process.stdout.write(`${line}; `) }),
    ({ version }) => version,
  );
}

/**
 * The port after the page's, unless the system chose that one: in its range, any connection could take the service's
 * port during a `reset`.
 * @param wanted for the page
 */
function servicePort(pagePort: number, wanted: number) {
  return choosePort(pagePort === wanted && pagePort < 65_535 ? pagePort + 1 : undefined);
}

/**
 * The servers of the previous run, after any `add` and `remove`. A peer that is not restarted would stay in the meta
 * group without responding.
 */
function recordedNames(directory: string): { names?: string[] } {
  const names = readState(stateFile(directory))?.servers.map((server) => server.name) ?? [];
  return names.length === 0 ? {} : { names };
}
