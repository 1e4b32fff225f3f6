// @ts-check
/** What `npm start` and `npm run example:embed` share. Imports no package, because it installs them. */
import { demoAccounts } from '../cluster/accounts.mjs';
import { ensureNatsServer } from '../nats-server/ensure.mjs';
import { demoBuild, ensureBuild } from '../setup/build.mjs';
import { ensureDependencies } from '../setup/dependencies.mjs';

/** Cleanup steps, run in this order when the demo ends. @type {(() => unknown)[]} */
const undo = [];
let ending = false;

/**
 * Runs a demo until a signal or an error ends it.
 * @template Options
 * @param {(words: readonly string[]) => Options | 'help'} read the arguments; throws with the problem
 * @param {string} usage
 * @param {(options: Options) => Promise<void>} start
 */
export async function runDemo(read, usage, start) {
  let options;
  try {
    options = read(process.argv.slice(2));
  } catch (error) {
    console.error(messageOf(error));
    process.exit(1);
  }
  if (options === 'help') return console.log(usage);
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) process.on(signal, () => void end(0));
  process.on('uncaughtException', (error) => void end(1, error));
  process.on('unhandledRejection', (error) => void end(1, error));
  await start(options).catch((error) => end(1, error));
}

/** @param {() => unknown} stop called when the demo ends, before those that were given earlier */
export function atEnd(stop) {
  undo.unshift(stop);
}

/** Installs the packages, finds a nats-server and builds the pages, unless their source is served. Resolves with that server. */
export async function setUp({ isDev = false } = {}) {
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
 * @param {string} version of the servers
 */
export const limitedAccounts = (version) => demoAccounts(version, {}, '{ max_streams: 25, max_consumers: 50 }');

/** @type {typeof import('./scenario.mjs').startScenario} */
export function scenarioStep(cluster, options) {
  return step(
    'streams',
    async () => (await import('./scenario.mjs')).startScenario(cluster, options),
    ({ streams, consumers }) => `${streams}, with ${consumers} consumers`,
  );
}

/**
 * @template T
 * @param {string} name
 * @param {() => Promise<T>} work
 * @param {(result: T) => string} describe
 * @returns {Promise<T>}
 */
export async function step(name, work, describe) {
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
async function end(code, reason) {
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

/** @param {unknown} error */
function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}
