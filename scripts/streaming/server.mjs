// @ts-check
import { ServerProcess } from '../cluster/server-process.mjs';

/**
 * @typedef {object} StreamingRole
 * @property {string} store folder of its file store
 * @property {string | undefined} group its fault-tolerant group, if any
 * @property {readonly string[] | undefined} patterns the channels of its partition, if any
 */

/**
 * @typedef {object} StreamingServerInfo
 * @property {string} name
 * @property {import('../cluster/server-process.mjs').ProcessState} state of the process
 * @property {number | undefined} pid
 * @property {string} url `nats://…`
 * @property {string} wsUrl
 * @property {string} monitorUrl
 * @property {string} storeDir
 * @property {string} configPath
 * @property {string} logPath
 */

/** One nats-streaming-server. */
export class StreamingServer extends ServerProcess {
  #embedsNats;

  /**
   * @param {string} dir of this server, absolute
   * @param {string} name
   * @param {import('../cluster/ports.mjs').ServerPorts} ports
   * @param {StreamingRole} role
   * @param {boolean} embedsNats
   */
  constructor(dir, name, ports, role, embedsNats) {
    super(dir, name, ports);
    this.role = role;
    this.#embedsNats = embedsNats;
  }

  /** @returns {StreamingServerInfo} */
  get info() {
    const { name, state, pid, ports, monitorUrl, configPath, logPath } = this;
    const urls = { url: `nats://127.0.0.1:${ports.client}`, wsUrl: `ws://127.0.0.1:${ports.websocket}`, monitorUrl };
    return { name, state, pid, ...urls, storeDir: this.role.store, configPath, logPath };
  }

  async serves() {
    if (this.state !== 'running') return false;
    const { state, cluster_id: clusterId } = await this.monitor('/streaming/serverz', 2_000);
    // Until it has started, every server reports STANDALONE without a cluster id.
    return state === 'FT_ACTIVE' || (state === 'STANDALONE' && clusterId !== '');
  }

  /**
   * @protected
   * @override
   */
  async answers() {
    await this.monitor('/streaming/serverz', 2_000);
    return !this.#embedsNats || this.takesClients();
  }
}
