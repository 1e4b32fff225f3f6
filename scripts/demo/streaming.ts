import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { endLeftOvers } from '#scripts/cluster/guardian.ts';
import { within } from '#scripts/cluster/wait.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import { startStreamingGroup, startStreamingPartitions, type StreamingServers } from '#scripts/streaming/system.ts';
import { alignColumns } from './control.ts';
import type { Action } from './options.ts';
import { startStreamingApps, type RunningSystem } from './streaming-apps.ts';
import { eventOf, streamingSystems, type DemoSystem } from './streaming-assets.ts';

/** Stands for all publishers and subscribers in `npm run cluster`. */
const appsName = 'apps';

interface StreamingOptions {
  binary: string;
  dir: string;
  allowedOrigins: string[];
  hasTraffic: boolean;
}

/** The NATS Streaming systems of `npm start -- --legacy`, with their applications. */
export class DemoStreaming {
  #systems: RunningSystem[] = [];
  #apps: Awaited<ReturnType<typeof startStreamingApps>> | undefined;
  #options: StreamingOptions;

  constructor(options: StreamingOptions) {
    this.#options = options;
  }

  map<T>(describe: (name: string, system: StreamingServers) => T): T[] {
    return this.#systems.map(({ demo, system }) => describe(demo.name, system));
  }

  async start(): Promise<void> {
    for (const demo of streamingSystems) await this.#open(demo);
    if (this.#options.hasTraffic) this.#apps = await startStreamingApps(this.#systems);
  }

  async stop(): Promise<void> {
    // A client cannot say goodbye to a server that is down.
    await within(this.#stopApps(), { what: 'the applications have stopped', timeoutMs: 2_000 }).catch(() => undefined);
    await Promise.all(this.#systems.splice(0).map(({ system }) => system.dispose()));
  }

  has(name: string): boolean {
    return name === appsName || this.#systemOf(name) !== undefined;
  }

  /** @param name for which `has` is true */
  async act(action: Action, name: string): Promise<unknown> {
    const system = this.#systemOf(name);
    if (system === undefined) return this.#actOnApps(action);
    if (action === 'thaw') return system.resume(name);
    if (action === 'kill' || action === 'stop' || action === 'freeze' || action === 'start')
      return system[action](name);
    throw new Error(`${name} is a NATS Streaming server: use kill, stop, freeze, thaw or start`);
  }

  /** @returns a summary line, then one line per server */
  async status(): Promise<string> {
    const rows = this.#systems.flatMap(({ demo, system }) =>
      system.servers.map(async ({ name, state, pid, wsUrl, monitorUrl }) => {
        const answer = state === 'running' ? await system.monitor(name, '/streaming/serverz').catch(() => ({})) : {};
        const { state: role = '-' } = answer as { state?: string };
        return [name, demo.name, state, String(pid ?? '-'), role, wsUrl, monitorUrl];
      }),
    );
    const summary = `NATS Streaming, ${appsName} ${this.#apps === undefined ? 'stopped' : 'running'}`;
    return [summary, ...alignColumns(await Promise.all(rows))].join('\n');
  }

  async #open(demo: DemoSystem) {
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

  async #actOnApps(action: Action) {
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

  /** @param name of a server */
  #systemOf(name: string) {
    return this.#systems.find(({ system }) => system.servers.some((server) => server.name === name))?.system;
  }
}
