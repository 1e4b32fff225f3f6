import type { ServerPorts } from '#scripts/cluster/ports.ts';
import { ServerProcess, type ProcessState } from '#scripts/cluster/server-process.ts';

export interface StreamingRole {
  /** Folder of its file store. */
  store: string;
  /** Its fault-tolerant group, if any. */
  group: string | undefined;
  /** The channels of its partition, if any. */
  patterns: readonly string[] | undefined;
}

export interface StreamingServerInfo {
  name: string;
  /** Of the process. */
  state: ProcessState;
  pid: number | undefined;
  /** `nats://…`. */
  url: string;
  wsUrl: string;
  monitorUrl: string;
  storeDir: string;
  configPath: string;
  logPath: string;
}

interface Serverz {
  state: string;
  cluster_id: string;
}

/** One nats-streaming-server. */
export class StreamingServer extends ServerProcess {
  readonly role: StreamingRole;
  #embedsNats;

  /** @param dir of this server, absolute */
  constructor(dir: string, name: string, ports: ServerPorts, role: StreamingRole, embedsNats: boolean) {
    super(dir, name, ports);
    this.role = role;
    this.#embedsNats = embedsNats;
  }

  get info(): StreamingServerInfo {
    const { name, state, pid, ports, monitorUrl, configPath, logPath } = this;
    const urls = { url: `nats://127.0.0.1:${ports.client}`, wsUrl: `ws://127.0.0.1:${ports.websocket}`, monitorUrl };
    return { name, state, pid, ...urls, storeDir: this.role.store, configPath, logPath };
  }

  async serves(): Promise<boolean> {
    if (this.state !== 'running') return false;
    const { state, cluster_id: clusterId } = (await this.monitor('/streaming/serverz', 2_000)) as Serverz;
    // Until it has started, every server reports STANDALONE without a cluster id.
    return state === 'FT_ACTIVE' || (state === 'STANDALONE' && clusterId !== '');
  }

  protected override async answers(): Promise<boolean> {
    await this.monitor('/streaming/serverz', 2_000);
    return !this.#embedsNats || this.takesClients();
  }
}
