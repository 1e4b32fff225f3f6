// @ts-check
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { followLog } from './kept-logs.mjs';
import { ForeignProcessError, identify, isRunning, readProcess, signalProcess } from './process.mjs';
import { waitFor } from './wait.mjs';

/** @typedef {'running' | 'frozen' | 'stopped'} ProcessState */

/** The process, files and ports of a server that takes its configuration with `-c`. */
export class ServerProcess {
  /** @type {import('./process.mjs').ProcessIdentity | undefined} */
  #process;
  /** When the process was last started, in ms of the monotonic clock. */
  startedAt = 0;

  /**
   * @param {string} dir of this server, absolute
   * @param {string} name
   * @param {import('./ports.mjs').ServerPorts} ports
   */
  constructor(dir, name, ports) {
    this.dir = dir;
    this.name = name;
    this.ports = ports;
    this.configPath = join(dir, 'nats.conf');
    this.logPath = join(dir, 'nats.log');
    this.monitorUrl = `http://127.0.0.1:${ports.monitor}`;
  }

  /** @returns {import('./state.mjs').ServerRecord} the state needed to recover after a crash */
  get record() {
    const { name, ports } = this;
    return this.#process === undefined ? { name, ports } : { name, ports, process: this.#process };
  }

  /** @returns {ProcessState} */
  get state() {
    if (this.#process === undefined || !isRunning(this.#process)) return 'stopped';
    return readProcess(this.#process.pid)?.state.startsWith('T') ? 'frozen' : 'running';
  }

  /** @returns {number | undefined} */
  get pid() {
    return this.state === 'stopped' ? undefined : this.#process?.pid;
  }

  /**
   * Starts the process and waits until it responds.
   * @param {string} binary
   * @param {string} config
   * @param {() => void} onSpawned called as soon as there is a process, so that it is recorded before anything can fail
   */
  async start(binary, config, onSpawned) {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    writeFileSync(this.configPath, config, { mode: 0o600 });
    followLog(this.logPath);
    const log = openSync(this.logPath, 'a', 0o600);
    this.startedAt = performance.now();
    // In its own session, so that Ctrl-C reaches only the parent, which then shuts the servers down cleanly.
    const child = spawn(binary, ['-c', this.configPath], { detached: true, stdio: ['ignore', log, log] });
    closeSync(log);
    /** @type {Error | undefined} */
    let failure;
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

  /**
   * Signals the process and waits until it reaches the expected state.
   * @param {NodeJS.Signals} signal
   * @param {ProcessState} next
   */
  async signal(signal, next) {
    const identity = this.#runningProcess();
    signalProcess(identity, signal);
    await waitFor(() => this.state === next, { what: `${this.name} is ${next}`, intervalMs: 10 });
  }

  /**
   * @param {string} path
   * @param {number} timeoutMs
   * @returns {Promise<any>} the parsed response from the HTTP monitoring endpoint
   */
  async monitor(path, timeoutMs) {
    const url = new URL(path, this.monitorUrl);
    const response = await fetch(url, { signal: AbortSignal.timeout(timeoutMs) });
    if (!response.ok) throw new Error(`${this.name} answers ${path} with ${response.status}`);
    return response.json();
  }

  /**
   * Whether the server has finished starting. May reject until it has.
   * @protected
   */
  async answers() {
    // The name is compared because another cluster's server could hold the port.
    return (await this.monitor('/varz', 2_000)).server_name === this.name && (await this.takesClients());
  }

  /**
   * The client listener opens last. Rejects until it does.
   * @protected
   */
  async takesClients() {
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
