// @ts-check
import { randomBytes } from 'node:crypto';
import { serveCluster } from '../service/for-cluster.mjs';
import { demoBuild, ensureBuild, serviceBuild } from '../setup/build.mjs';
import { accountUsersOf, membersOf } from './users.mjs';

/** The Conclave service on the demo's cluster. It keeps its addresses when it is started again for a new cluster. */
export class DemoService {
  #code = randomBytes(16).toString('hex');
  #wallCode = randomBytes(16).toString('hex');
  #folder;
  #port;
  /** @type {Promise<unknown> | undefined} */
  #built;
  /** @type {import('../service/for-cluster.mjs').ClusterService | undefined} */
  #running;

  /**
   * @param {string} folder for its contexts and state
   * @param {number} port
   */
  constructor(folder, port) {
    this.#folder = folder;
    this.#port = port;
  }

  /**
   * Never rejects, because the demo's own page works without the service.
   * @param {import('../cluster/cluster.mjs').Cluster} cluster
   * @param {readonly import('../service/for-cluster.mjs').ServedStreaming[]} [streaming]
   * @returns {Promise<string>} what to print: the addresses, or why there are none
   */
  async start(cluster, streaming = []) {
    try {
      // Only once: a program built later might not match the pages.
      await (this.#built ??= ensureBuild(serviceBuild));
      this.#running = await serveCluster({
        folder: this.#folder,
        urls: membersOf(cluster).map((server) => `nats://127.0.0.1:${server.clientPort}`),
        login: cluster.logins.admin,
        accounts: accountUsersOf(cluster),
        streaming,
        pages: demoBuild.directory,
        port: this.#port,
        code: this.#code,
        wallCode: this.#wallCode,
      });
      const wall = `${this.#running.url}/wall.html?wall=provisioned#code=${this.#wallCode}`;
      return `Wall: ${wall}\nService: ${this.#running.address}`;
    } catch (error) {
      return `The demo runs without the service. ${error instanceof Error ? error.message : String(error)}`;
    }
  }

  async stop() {
    await this.#running?.stop();
  }
}
