import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Login } from '#scripts/cluster/accounts.ts';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { serveCluster, type ServedStreaming } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';

export interface TestServiceOptions {
  readonly urls: readonly string[];
  readonly login: Login;
  readonly accounts?: readonly Login[];
  readonly streaming?: readonly ServedStreaming[];
  /** The folder of the built pages. Defaults to the demo's. */
  readonly pages?: string;
  /** The content of its `config.json`. */
  readonly config?: object | undefined;
  /** Of a provisioned wall. */
  readonly wallCode?: string;
  /** Further arguments. */
  readonly args?: readonly string[];
  readonly env?: Record<string, string>;
}

/** The built program with a new state folder. It is stopped when the test ends. */
export interface TestService {
  /** Has no trailing slash. */
  readonly url: string;
  /** Opens in any number of browsers. */
  readonly address: string;
  /** As printed at the first start. */
  readonly oneTimeAddress: string;
  readonly stateFolder: string;
  pid(): number;
  /** Everything that the current process has printed. */
  output(): string;
  /** The text of one part of the history on disk. Empty until it is saved. */
  savedHistory(part: 'incidents' | 'evacuation'): string;
  /** Resolves with the exit code. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
  /** Starts it again, with the same port and state. */
  start(): Promise<void>;
}

const cleanUps: (() => unknown)[] = [];
const shared = new Map<string, Promise<TestService>>();

export async function startService({ config, ...options }: TestServiceOptions): Promise<TestService> {
  const folder = makeTemporaryFolder();
  // Not port 0: while the service is down, an outgoing connection could take such a port.
  const port = await choosePort();
  cleanUps.push(() => {
    releasePort(port);
    rmSync(folder, { recursive: true });
  });
  const configFile = join(folder, 'config.json');
  if (config !== undefined) writeFileSync(configFile, JSON.stringify(config));
  const args = [...(options.args ?? []), ...(config === undefined ? [] : ['--config', configFile])];
  const settings = { pages: demoBuild.directory, ...options, folder, port, args };
  let running = await serveCluster(settings);
  cleanUps.push(() => running.stop('SIGKILL'));
  const { url, address, oneTimeAddress, code } = running;
  return {
    ...{ url, address, oneTimeAddress, stateFolder: join(folder, 'state') },
    pid: () => running.pid,
    output: () => running.output(),
    savedHistory: (part) => {
      const history = join(folder, 'state', 'history');
      const name = existsSync(history) && readdirSync(history).find((file) => file.endsWith(`.${part}.json`));
      return name ? readFileSync(join(history, name), 'utf8') : '';
    },
    stop: (signal) => running.stop(signal),
    start: async () => {
      running = await serveCluster({ ...settings, code });
    },
  };
}

/** The service that all pages of this test share if they sign in alike. Like a new browser, it starts empty. */
export function sharedService(options: TestServiceOptions): Promise<TestService> {
  const key = JSON.stringify(options);
  const service = shared.get(key) ?? startService(options);
  shared.set(key, service);
  return service;
}

/** Runs once the services that are started after this call have stopped. */
export function afterServices(cleanUp: () => unknown) {
  cleanUps.push(cleanUp);
}

export async function stopServices() {
  shared.clear();
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
}

export const clientUrl = ({ clientPort }: Cluster['servers'][number]) => `nats://127.0.0.1:${String(clientPort)}`;
