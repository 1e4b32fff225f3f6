/** What `npm start` and `npm run example:embed` share. Imports no package, because it installs them. */
import { demoAccounts, type Accounts } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer, type NatsServer } from '#scripts/nats-server/ensure.ts';
import { demoBuild, ensureBuild } from '#scripts/setup/build.ts';
import { ensureDependencies } from '#scripts/setup/dependencies.ts';
import type { Scenario, ScenarioOptions } from './scenario.ts';

/** Cleanup steps, run in this order when the demo ends. */
const undo: (() => unknown)[] = [];
let ending = false;

/**
 * Runs a demo until a signal or an error ends it.
 * @param read the arguments; throws with the problem
 */
export async function runDemo<Options>(
  read: (words: readonly string[]) => Options | 'help',
  usage: string,
  start: (options: Options) => Promise<void>,
): Promise<void> {
  let options;
  try {
    options = read(process.argv.slice(2));
  } catch (error) {
    console.error(messageOf(error));
    process.exit(1);
  }
  if (options === 'help') {
    console.log(usage);
    return;
  }
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => void end(0));
  process.on('uncaughtException', (error) => void end(1, error));
  process.on('unhandledRejection', (error) => void end(1, error));
  await start(options).catch((error: unknown) => end(1, error));
}

/** @param stop called when the demo ends, before those that were given earlier */
export function atEnd(stop: () => unknown): void {
  undo.unshift(stop);
}

/** Installs the packages, finds a nats-server and builds the pages, unless their source is served. Resolves with that server. */
export async function setUp({ isDev = false } = {}): Promise<NatsServer> {
  await step('packages', ensureDependencies, (installed) => (installed ? 'installed' : 'up to date'));
  const binary = await step(
    'nats-server',
    () => ensureNatsServer({ say: (line) => process.stdout.write(`${line}; `) }),
    (server) => `${server.version} from ${server.origin}`,
  );
  if (isDev) return binary;
  await step(
    'console',
    () => ensureBuild(demoBuild),
    (built) => (built ? 'built' : 'unchanged'),
  );
  return binary;
}

/**
 * With no limit on bytes, which the servers would reserve on a disk that may not have them.
 * @param version of the servers
 */
export const limitedAccounts = (version: string): Accounts =>
  demoAccounts(version, {}, '{ max_streams: 25, max_consumers: 50 }');

export function scenarioStep(cluster: Cluster, options: ScenarioOptions): Promise<Scenario> {
  return step(
    'streams',
    async () => (await import('./scenario.ts')).startScenario(cluster, options),
    ({ streams, consumers }) => `${streams}, with ${consumers} consumers`,
  );
}

export async function step<T>(name: string, work: () => Promise<T>, describe: (result: T) => string): Promise<T> {
  const started = Date.now();
  process.stdout.write(`${name} ... `);
  const result = await work();
  console.log(`${describe(result)} (${((Date.now() - started) / 1000).toFixed(1)} s)`);
  return result;
}

/**
 * Stops everything that this script started, and nothing else.
 * @param code exit code
 */
async function end(code: number, reason?: unknown) {
  if (ending) return;
  ending = true;
  if (reason !== undefined) console.error(`\n${messageOf(reason)}`);
  for (let stop = undo.shift(); stop !== undefined; stop = undo.shift()) {
    try {
      await stop();
    } catch (error) {
      console.error(messageOf(error));
    }
  }
  process.exit(code);
}

function messageOf(error: unknown) {
  return error instanceof Error ? error.message : String(error);
}
