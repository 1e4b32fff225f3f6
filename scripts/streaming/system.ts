import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { endLeftOvers, startGuardian, type Guardian } from '#scripts/cluster/guardian.ts';
import type { Routez } from '#scripts/cluster/monitoring.ts';
import { choosePorts, countedUp, releasePort } from '#scripts/cluster/ports.ts';
import { stateFile, writeState } from '#scripts/cluster/state.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { streamingConfig, type StreamingOptions } from './config.ts';
import { StreamingServer, type StreamingRole, type StreamingServerInfo } from './server.ts';

/** `store` is relative to the system's folder. */
type Member = StreamingRole & { name: string };

const newPassword = () => `p${randomBytes(12).toString('hex')}`;

/** NATS Streaming servers on 127.0.0.1. Created by `startStreamingGroup` or `startStreamingPartitions`. */
export class StreamingServers {
  readonly clusterId: string;
  readonly discoverPrefix: string;
  readonly natsUrl: string | undefined;
  readonly dir: string;
  #guardian: Guardian | undefined;
  #servers: StreamingServer[] = [];
  #options;
  #passwords = { streaming: newPassword(), console: newPassword() };
  /** An ordinary user of the account that the streaming servers use. */
  user = 'console';
  password = this.#passwords.console;

  constructor(options: StreamingOptions) {
    this.#options = options;
    this.clusterId = options.clusterId ?? 'test-cluster';
    this.discoverPrefix = options.discoverPrefix ?? '_STAN.discover';
    this.natsUrl = options.natsUrl;
    this.dir = options.dir === undefined ? makeTemporaryFolder() : resolve(options.dir);
  }

  get servers(): StreamingServerInfo[] {
    return this.#servers.map((server) => server.info);
  }

  server(name: string): StreamingServerInfo {
    return this.#find(name).info;
  }

  /** Starts the first server of each store, and the standbys once those serve. */
  async open(members: readonly Member[]): Promise<void> {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    await endLeftOvers(this.dir);
    this.#guardian = startGuardian(this.dir, this.#options.dir === undefined ? 'remove' : 'keep');
    for (const { name, store, ...rest } of members) {
      const role = { ...rest, store: join(this.dir, store) };
      const ports = await choosePorts(countedUp(this.#options.ports, this.#servers.length));
      this.#servers.push(new StreamingServer(join(this.dir, name), name, ports, role, !this.natsUrl));
    }
    await Promise.all(this.#byStore().flatMap((group) => group.slice(0, 1).map(({ name }) => this.start(name))));
    await this.waitForActive();
    await Promise.all(this.#byStore().flatMap((group) => group.slice(1).map(({ name }) => this.start(name))));
    await this.waitForActive();
  }

  /**
   * Waits until the running servers are connected to each other, and each store that has one is served.
   * @returns the name of the active server; the first one if there are several stores
   */
  waitForActive(): Promise<string> {
    return waitFor(
      async () => {
        const running = this.#servers.filter(({ state }) => state === 'running');
        if (this.natsUrl === undefined && this.#options.routes !== false) {
          const routes = await Promise.all(
            running.map((server) => server.monitor('/routez', 2_000) as Promise<Routez>),
          );
          if (routes.some(({ num_routes: count }) => count < running.length - 1)) return undefined;
        }
        const serves = await Promise.all(running.map((server) => server.serves()));
        const active = running.filter((_, index) => serves[index]);
        const isServed = running.every(({ role }) => active.some((server) => server.role.store === role.store));
        return isServed ? active[0]?.name : undefined;
      },
      { what: `a server of ${this.clusterId} is active; see ${this.dir}` },
    );
  }

  /**
   * @param path such as `/streaming/channelsz?subs=1`
   * @returns the parsed response of the monitoring port
   */
  monitor(name: string, path: string): Promise<unknown> {
    return this.#find(name).monitor(path, 10_000);
  }

  /** SIGKILL. */
  async kill(name: string): Promise<void> {
    await this.#find(name).signal('SIGKILL', 'stopped');
  }

  /** SIGTERM, as an operator would send. */
  async stop(name: string): Promise<void> {
    if (this.#find(name).state === 'frozen') throw new Error(`${name} is frozen: thaw it first, or kill it`);
    await this.#find(name).signal('SIGTERM', 'stopped');
  }

  /** SIGSTOP: an active server keeps the lock of its store, so no standby takes over. */
  async freeze(name: string): Promise<void> {
    await this.#find(name).signal('SIGSTOP', 'frozen');
  }

  /** SIGCONT. */
  async resume(name: string): Promise<void> {
    await this.#find(name).signal('SIGCONT', 'running');
  }

  /** Starts a stopped or killed server with its existing store. */
  async start(name: string): Promise<void> {
    const server = this.#find(name);
    if (server.state !== 'stopped') throw new Error(`${name} is ${server.state} already`);
    const options = this.#options;
    const shared = { options, clusterId: this.clusterId, servers: this.#servers, passwords: this.#passwords };
    await server.start(options.binary, streamingConfig(server, shared), () => this.#saveState());
  }

  /** Stops every server. A temporary folder is removed; a folder given by the caller is kept. */
  async dispose(): Promise<void> {
    if (this.#options.dir !== undefined) {
      // Gracefully, because the stores are kept. The guardian kills whatever is left.
      const running = this.#servers.filter(({ state }) => state === 'running');
      await Promise.allSettled(running.map(({ name }) => this.stop(name)));
    }
    const guardian = this.#guardian;
    this.#guardian = undefined;
    await guardian?.end();
    for (const server of this.#servers) Object.values(server.ports).forEach(releasePort);
  }

  #byStore() {
    return [...Map.groupBy(this.#servers, ({ role }) => role.store).values()];
  }

  #find(name: string) {
    const server = this.#servers.find((other) => other.name === name);
    const known = this.#servers.map((other) => other.name).join(', ');
    if (server === undefined) throw new Error(`there is no server ${name}; there are ${known}`);
    return server;
  }

  #saveState() {
    const servers = this.#servers.map((server) => server.record);
    this.#guardian?.watch(servers.flatMap((server) => server.process ?? []));
    writeState(stateFile(this.dir), { clusterName: this.clusterId, servers });
  }
}

export interface GroupOptions {
  /** Defaults to 3. */
  size?: number;
  /** The group's name; defaults to `ft`. False: a standalone server, with `size: 1`. */
  group?: string | false;
  /** A store for each server. With `routes: false`, all of them become active. */
  separateStores?: boolean;
}

/**
 * Starts a fault-tolerant group named `stan-1`, `stan-2` and so on, and waits until `stan-1` is active. The servers stop
 * on `dispose`, or when this process exits for any reason.
 */
export function startStreamingGroup({
  size = 3,
  group = 'ft',
  separateStores = false,
  ...options
}: StreamingOptions & GroupOptions): Promise<StreamingServers> {
  const members = Array.from({ length: size }, (_, index) => ({
    name: `stan-${index + 1}`,
    store: separateStores ? `store-${index + 1}` : 'store',
    group: group === false ? undefined : group,
    patterns: undefined,
  }));
  return startMembers(options, members);
}

/**
 * Starts a server for each partition, under the partition's name, and waits until all serve. With a `size` above 1,
 * each partition is a fault-tolerant group of `<name>-1`, `<name>-2` and so on.
 */
export function startStreamingPartitions({
  partitions,
  size = 1,
  ...options
}: StreamingOptions & { partitions: Record<string, readonly string[]>; size?: number }): Promise<StreamingServers> {
  const members = Object.entries(partitions).flatMap(([name, patterns]) =>
    Array.from({ length: size }, (_, index) => ({
      name: size === 1 ? name : `${name}-${index + 1}`,
      store: `store-${name}`,
      group: size === 1 ? undefined : name,
      patterns,
    })),
  );
  return startMembers(options, members);
}

async function startMembers(options: StreamingOptions, members: readonly Member[]) {
  const system = new StreamingServers(options);
  try {
    await system.open(members);
    return system;
  } catch (error) {
    await system.dispose();
    throw error;
  }
}
