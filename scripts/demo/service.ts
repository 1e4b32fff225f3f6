import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { serveCluster, type ClusterService, type ServedStreaming } from '#scripts/service/for-cluster.ts';
import { demoBuild, ensureBuild, serviceBuild } from '#scripts/setup/build.ts';
import { demoConfig } from './config.ts';
import { accountUsersOf, membersOf } from './users.ts';

export interface ServiceProgram {
  pages: string;
  port: number;
  program?: string;
  args?: readonly string[];
}

type PrepareService = (folder: string, port: number, onRebuilt: () => void) => Promise<ServiceProgram>;

const prepareBuilt: PrepareService = (_, port) =>
  ensureBuild(serviceBuild).then(() => ({ pages: demoBuild.directory, port }));

/** The Conclave service on the demo's cluster. It keeps its addresses when it is started again for a new cluster. */
export class DemoService {
  #code = randomBytes(16).toString('hex');
  #wallCode = randomBytes(16).toString('hex');
  #folder: string;
  #prepare: () => Promise<ServiceProgram>;
  #prepared: Promise<ServiceProgram> | undefined;
  /** Starts it as it was last started. */
  #startAgain: (() => Promise<string>) | undefined;
  #restarts = Promise.resolve();
  #running: ClusterService | undefined;

  /** @param folder for its contexts and state */
  constructor(folder: string, port: number, prepare: PrepareService = prepareBuilt) {
    this.#folder = folder;
    this.#prepare = () =>
      prepare(folder, port, () => void (this.#restarts = this.#restarts.then(() => this.#restart())));
  }

  /**
   * Never rejects, because the demo's own page works without the service.
   * @returns what to print: the addresses, or why there are none
   */
  async start(cluster: Cluster, streaming: readonly ServedStreaming[] = []): Promise<string> {
    this.#startAgain = () => this.start(cluster, streaming);
    try {
      // Only once: a program built later might not match the pages.
      const program = await (this.#prepared ??= this.#prepare());
      const config = `${this.#folder}/config.json`;
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
      writeFileSync(config, JSON.stringify(demoConfig));
      this.#running = await serveCluster({
        folder: this.#folder,
        urls: membersOf(cluster).map((server) => `nats://127.0.0.1:${server.clientPort}`),
        login: cluster.logins.admin,
        accounts: accountUsersOf(cluster),
        streaming,
        ...program,
        args: [...(program.args ?? []), '--config', config],
        code: this.#code,
        wallCode: this.#wallCode,
      });
      const wall = `${this.#running.url}/wall.html?wall=provisioned#code=${this.#wallCode}`;
      return `Wall: ${wall}\nService: ${this.#running.address}`;
    } catch (error) {
      return `The demo runs without the service. ${error instanceof Error ? error.message : String(error)}`;
    }
  }

  async stop(): Promise<void> {
    this.#startAgain = undefined;
    await this.#restarts;
    await this.#stopProcess();
  }

  async #stopProcess() {
    await this.#running?.stop();
    this.#running = undefined;
  }

  async #restart() {
    await this.#stopProcess();
    const report = await this.#startAgain?.();
    if (report !== undefined)
      console.log(this.#running === undefined ? report : 'The service was built and started again.');
  }
}
