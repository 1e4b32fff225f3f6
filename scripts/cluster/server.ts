import type { ServerPorts } from './ports.ts';
import { ServerProcess, type ProcessState } from './server-process.ts';
import type { Place } from './topology.ts';

export interface ServerInfo {
  name: string;
  /** Of the process. */
  state: ProcessState;
  pid: number | undefined;
  clientPort: number;
  wsUrl: string;
  monitorUrl: string;
  kind: Place['kind'];
  /** As reported by the server; a leaf node without a cluster reports its own name. */
  cluster: string;
  /** JetStream domain; leaf nodes only. */
  domain: string | undefined;
  tags: string[];
  configPath: string;
  logPath: string;
}

/** One server of a cluster. */
export class Server extends ServerProcess {
  readonly place: Place;

  /** @param dir of this server, absolute */
  constructor(dir: string, name: string, place: Place, ports: ServerPorts) {
    super(dir, name, ports);
    this.place = place;
  }

  get info(): ServerInfo {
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
