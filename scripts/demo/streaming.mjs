// @ts-check
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { endLeftOvers } from '../cluster/guardian.mjs';
import { within } from '../cluster/wait.mjs';
import { leaveDurable, publishMany } from '../streaming/fill.mjs';
import { startStreamingGroup, startStreamingPartitions } from '../streaming/system.mjs';
import { alignColumns } from './control.mjs';
import { startStreamingApps } from './streaming-apps.mjs';
import { eventOf, streamingSystems } from './streaming-assets.mjs';

/** Stands for all publishers and subscribers in `npm run cluster`. */
const appsName = 'apps';

/** The NATS Streaming systems of `npm start -- --legacy`, with their applications. */
export class DemoStreaming {
  /** @type {import('./streaming-apps.mjs').RunningSystem[]} */
  #systems = [];
  /** @type {Awaited<ReturnType<typeof startStreamingApps>> | undefined} */
  #apps;
  #options;

  /** @param {{ binary: string, dir: string, allowedOrigins: string[], hasTraffic: boolean }} options */
  constructor(options) {
    this.#options = options;
  }

  /**
   * @template T
   * @param {(name: string, system: import('../streaming/system.mjs').StreamingServers) => T} describe
   */
  map(describe) {
    return this.#systems.map(({ demo, system }) => describe(demo.name, system));
  }

  async start() {
    for (const demo of streamingSystems) await this.#open(demo);
    if (this.#options.hasTraffic) this.#apps = await startStreamingApps(this.#systems);
  }

  async stop() {
    // A client cannot say goodbye to a server that is down.
    await within(this.#stopApps(), { what: 'the applications have stopped', timeoutMs: 2_000 }).catch(() => undefined);
    await Promise.all(this.#systems.splice(0).map(({ system }) => system.dispose()));
  }

  /** @param {string | undefined} name */
  has(name) {
    return name === appsName || this.#systemOf(name) !== undefined;
  }

  /**
   * @param {import('./options.mjs').Action} action
   * @param {string} name for which `has` is true
   */
  async act(action, name) {
    const system = this.#systemOf(name);
    if (system === undefined) return this.#actOnApps(action);
    if (action === 'thaw') return system.resume(name);
    if (action === 'kill' || action === 'stop' || action === 'freeze' || action === 'start')
      return system[action](name);
    throw new Error(`${name} is a NATS Streaming server: use kill, stop, freeze, thaw or start`);
  }

  /** @returns {Promise<string>} a summary line, then one line per server */
  async status() {
    const rows = this.#systems.flatMap(({ demo, system }) =>
      system.servers.map(async ({ name, state, pid, wsUrl, monitorUrl }) => {
        const answer = state === 'running' ? await system.monitor(name, '/streaming/serverz').catch(() => ({})) : {};
        return [name, demo.name, state, String(pid ?? '-'), String(answer.state ?? '-'), wsUrl, monitorUrl];
      }),
    );
    const summary = `NATS Streaming, ${appsName} ${this.#apps === undefined ? 'stopped' : 'running'}`;
    return [summary, ...alignColumns(await Promise.all(rows))].join('\n');
  }

  /** @param {import('./streaming-assets.mjs').DemoSystem} demo */
  async #open(demo) {
    const { name, partitions, storeLimits, ports } = demo;
    const { binary, allowedOrigins } = this.#options;
    const dir = `${this.#options.dir}/${name}`;
    const filledMark = `${dir}/filled`;
    const isFilled = existsSync(filledMark);
    if (!isFilled) {
      await endLeftOvers(dir);
      rmSync(dir, { recursive: true, force: true });
    }
    const options = { binary, clusterId: name, dir, allowedOrigins, storeLimits, ports };
    const system = await (partitions
      ? startStreamingPartitions({ ...options, partitions })
      : startStreamingGroup(options));
    this.#systems.push({ demo, system });
    if (isFilled) return;
    for (const { name: channel, messages } of demo.channels)
      await publishMany(system, channel, messages, (number) => eventOf(channel, number));
    for (const position of demo.offline) await leaveDurable(system, position);
    writeFileSync(filledMark, '');
  }

  /** @param {import('./options.mjs').Action} action */
  async #actOnApps(action) {
    if (action === 'stop') return this.#stopApps();
    if (action !== 'start') throw new Error(`the applications take "stop ${appsName}" and "start ${appsName}"`);
    const down = this.#systems.find(({ system }) => system.servers.every(({ state }) => state !== 'running'));
    if (down !== undefined) throw new Error(`no server of ${down.demo.name} is running: start one first`);
    this.#apps ??= await startStreamingApps(this.#systems);
  }

  async #stopApps() {
    const apps = this.#apps;
    this.#apps = undefined;
    await apps?.stop();
  }

  /** @param {string | undefined} name of a server */
  #systemOf(name) {
    return this.#systems.find(({ system }) => system.servers.some((server) => server.name === name))?.system;
  }
}
