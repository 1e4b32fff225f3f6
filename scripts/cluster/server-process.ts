import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { followLog } from './kept-logs.ts';
import type { Varz } from './monitoring.ts';
import type { ServerPorts } from './ports.ts';
import {
  ForeignProcessError,
  identify,
  isRunning,
  readProcess,
  signalProcess,
  type ProcessIdentity,
} from './process.ts';
import type { ServerRecord } from './state.ts';
import { waitFor } from './wait.ts';

export type ProcessState = 'running' | 'frozen' | 'stopped';

/** The process, files and ports of a server that takes its configuration with `-c`. */
export class ServerProcess {
  readonly dir: string;
  readonly name: string;
  readonly ports: ServerPorts;
  readonly configPath: string;
  readonly logPath: string;
  readonly monitorUrl: string;
  #process: ProcessIdentity | undefined;
  /** When the process was last started, in ms of the monotonic clock. */
  startedAt = 0;

  /** @param dir of this server, absolute */
  constructor(dir: string, name: string, ports: ServerPorts) {
    this.dir = dir;
    this.name = name;
    this.ports = ports;
    this.configPath = join(dir, 'nats.conf');
    this.logPath = join(dir, 'nats.log');
    this.monitorUrl = `http://127.0.0.1:${ports.monitor}`;
  }

  /** @returns the state needed to recover after a crash */
  get record(): ServerRecord {
    const { name, ports } = this;
    return this.#process === undefined ? { name, ports } : { name, ports, process: this.#process };
  }

  get state(): ProcessState {
    if (this.#process === undefined || !isRunning(this.#process)) return 'stopped';
    return readProcess(this.#process.pid)?.state.startsWith('T') ? 'frozen' : 'running';
  }

  get pid(): number | undefined {
    return this.state === 'stopped' ? undefined : this.#process?.pid;
  }

  /**
   * Starts the process and waits until it responds.
   * @param onSpawned called as soon as there is a process, so that it is recorded before anything can fail
   */
  async start(binary: string, config: string, onSpawned: () => void): Promise<void> {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    writeFileSync(this.configPath, config, { mode: 0o600 });
    followLog(this.logPath);
    const log = openSync(this.logPath, 'a', 0o600);
    this.startedAt = performance.now();
    // In its own session, so that Ctrl-C reaches only the parent, which then shuts the servers down cleanly.
    const child = spawn(binary, ['-c', this.configPath], { detached: true, stdio: ['ignore', log, log] });
    closeSync(log);
    let failure: Error | undefined;
    child.once('error', (error) => (failure = error));
    child.unref();
    if (child.pid !== undefined) this.#process = identify(child.pid);
    onSpawned();
    const hasFailed = () => failure !== undefined || child.exitCode !== null || child.signalCode !== null;
    await waitFor(async () => hasFailed() || (await this.answers()), {
      what: `${this.name} answers; see ${this.logPath}`,
    });
    if (!hasFailed()) return;
    const end = failure?.message ?? `it exited with ${child.signalCode ?? child.exitCode}: ${this.#lastWords()}`;
    throw new Error(`${this.name} did not start: ${end}`);
  }

  /** Signals the process and waits until it reaches the expected state. */
  async signal(signal: NodeJS.Signals, next: ProcessState): Promise<void> {
    const identity = this.#runningProcess();
    signalProcess(identity, signal);
    await waitFor(() => this.state === next, { what: `${this.name} is ${next}`, intervalMs: 10 });
  }

  /** @returns the parsed response from the HTTP monitoring endpoint */
  async monitor(path: string, timeoutMs: number): Promise<unknown> {
    const url = new URL(path, this.monitorUrl);
    const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) });
    if (!response.ok) throw new Error(`${this.name} answers ${path} with ${response.status}`);
    return response.json();
  }

  /** Whether the server has finished starting. May reject until it has. */
  protected async answers(): Promise<boolean> {
    // The name is compared because another cluster's server could hold the port.
    const varz = (await this.monitor('/varz', 2_000)) as Varz;
    return varz.server_name === this.name && (await this.takesClients());
  }

  /** The client listener opens last. Rejects until it does. */
  protected async takesClients(): Promise<boolean> {
    const socket = connect(this.ports.client, '127.0.0.1');
    try {
      await once(socket, 'connect', { signal: AbortSignal.timeout(2_000) });
      return true;
    } finally {
      socket.destroy();
    }
  }

  #runningProcess() {
    if (this.#process !== undefined && this.state !== 'stopped') return this.#process;
    const other = this.#process && readProcess(this.#process.pid);
    if (other !== undefined) throw new ForeignProcessError(other.pid);
    throw new Error(`${this.name} is not running`);
  }

  #lastWords() {
    return readFileSync(this.logPath, 'utf8').trim().split('\n').slice(-3).join('\n');
  }
}
