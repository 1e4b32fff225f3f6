// @ts-check
import { ServerProcess } from './server-process.mjs';

/**
 * @typedef {object} ServerInfo
 * @property {string} name
 * @property {import('./server-process.mjs').ProcessState} state of the process
 * @property {number | undefined} pid
 * @property {number} clientPort
 * @property {string} wsUrl
 * @property {string} monitorUrl
 * @property {import('./topology.mjs').Place['kind']} kind
 * @property {string} cluster as reported by the server; a leaf node without a cluster reports its own name
 * @property {string | undefined} domain JetStream domain; leaf nodes only
 * @property {string[]} tags
 * @property {string} configPath
 * @property {string} logPath
 */

/** One server of a cluster. */
export class Server extends ServerProcess {
  /**
   * @param {string} dir of this server, absolute
   * @param {string} name
   * @param {import('./topology.mjs').Place} place
   * @param {import('./ports.mjs').ServerPorts} ports
   */
  constructor(dir, name, place, ports) {
    super(dir, name, ports);
    this.place = place;
  }

  /** @returns {ServerInfo} */
  get info() {
    const { name, place, ports, configPath, logPath, monitorUrl, state, pid } = this;
    return {
      name,
      state,
      pid,
      clientPort: ports.client,
      wsUrl: `ws://127.0.0.1:${ports.websocket}`,
      monitorUrl,
      kind: place.kind,
      cluster: place.cluster,
      domain: place.domain,
      tags: place.tags,
      configPath,
      logPath,
    };
  }
}
