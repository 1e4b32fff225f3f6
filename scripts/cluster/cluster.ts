import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { demoAccounts, type Accounts, type LoginName, type Logins } from './accounts.ts';
import { serverConfig, type Certificate, type ClientTls } from './config.ts';
import { makeTemporaryFolder } from './folder.ts';
import { endLeftOvers, startGuardian, type Guardian } from './guardian.ts';
import { keepLogsIn } from './kept-logs.ts';
import { waitUntilLinked } from './links.ts';
import { agreedMetaLeader, removeMember, waitForMetaLeader, waitUntilHealthy, waitUntilMember } from './membership.ts';
import { choosePorts, countedUp, releasePort, type ServerPorts } from './ports.ts';
import { SeparateRoutes } from './routes.ts';
import { Server, type ServerInfo } from './server.ts';
import { hasStartupRace, recoverFromStartupRace } from './startup-race.ts';
import { stateFile, writeState } from './state.ts';
import { hubAndEdges, oneCluster, singleServers, superCluster } from './topology.ts';
import { Uplinks } from './uplinks.ts';
import { isAtLeast, serverVersion } from './version.ts';

export interface ClusterOptions {
  /** Path of the nats-server. */
  binary: string;
  /** One cluster, a super-cluster with a leaf node, a hub with two edges, or standalone servers. */
  topology?: 'one' | 'super' | 'edge' | 'single';
  /** Server names; defaults to those of the topology. */
  names?: string[];
  /** For the `one` topology; defaults to `C1`. */
  clusterName?: string;
  /** For data, configuration and logs; kept afterwards. Defaults to a temporary folder, in memory if there is room. */
  dir?: string;
  /** Origins from which a page may connect, such as `http://127.0.0.1:4173`. */
  allowedOrigins?: string[];
  /** Defaults to the demo accounts. */
  accounts?: 'demo' | Accounts;
  /** Random by default. */
  passwords?: Partial<Record<LoginName, string>>;
  /** Sends each route through its own relay, for `cutRoute`; off by default. */
  separateRoutes?: boolean;
  /** For the WebSocket listeners, which then use `wss:`. */
  certificate?: Certificate;
  /** False: the servers have no `websocket` block, and nothing listens at their `wsUrl`. */
  websocket?: boolean;
  /** For the client ports; `remove` and `request` then do not work. */
  clientTls?: ClientTls;
  /** The JetStream domain of the servers that are not leaf nodes; none by default. */
  hubDomain?: string;
  /** Sends each leaf node's connections through its own relays, for `uplinks`; on for `edge`. */
  separateUplinks?: boolean;
  /** Where leaf nodes connect instead of to the hub. */
  leafRelayPort?: number;
  /** Lines added to every server's configuration. */
  extraConfig?: string;
  /** Lines added to every server's `jetstream` block, such as `limits { max_ack_pending: 500 }`. */
  jetstream?: string;
  /** False: servers have no tags by default. */
  hasZones?: boolean;
  /** By server name; defaults to `az:a`, `az:b`, `az:c` in turn. */
  tags?: Record<string, string[]>;
  /** Of the first server, incremented for the others. A port that is in use or omitted is replaced by a random one. */
  ports?: Partial<ServerPorts>;
}

export interface ClusterStatus {
  clusterName: string;
  version: string;
  dir: string;
  metaLeader: string | undefined;
  servers: ServerInfo[];
}

const REMOVED_NAME_IS_REFUSED_MS = 5 * 60_000;

/** A cluster or super-cluster running on 127.0.0.1. Created by `startCluster`. */
export class Cluster {
  /** Version of the servers, such as `2.15.1`. */
  readonly version: string;
  /** Name of the single cluster, or of the whole super-cluster. */
  readonly clusterName: string;
  /** Cluster names. Multiple clusters are connected by gateways. */
  readonly clusters: string[];
  readonly hasWebSocket: boolean;
  readonly clientTls: ClientTls | undefined;
  readonly dir: string;
  /** Cuts, holds and joins a leaf node's connections to its hub. Requires `separateUplinks`. */
  readonly uplinks: Uplinks | undefined;
  /** The users. Passwords are regenerated on every start unless provided. */
  readonly logins: Logins;
  #guardian: Guardian | undefined;
  #servers: Server[] = [];
  /** Server name to the time of its removal, in ms of the monotonic clock. */
  #removedAt = new Map<string, number>();
  #accounts;
  #options;
  #routes: SeparateRoutes | undefined;
  #temporary;
  #topology;

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.version = serverVersion(options.binary);
    const { clusterName = 'C1', names } = options;
    const topologies = {
      one: () => oneCluster(clusterName, names),
      super: () => superCluster(names),
      edge: () => hubAndEdges(names),
      single: () => singleServers(names),
    };
    this.#topology = topologies[options.topology ?? 'one']();
    this.clusterName = this.#topology.name;
    this.clusters = this.#topology.clusters;
    this.hasWebSocket = options.websocket ?? true;
    this.clientTls = options.clientTls;
    this.#temporary = options.dir === undefined;
    this.dir = options.dir === undefined ? makeTemporaryFolder() : resolve(options.dir);
    const { accounts = 'demo', passwords } = options;
    this.#accounts = accounts === 'demo' ? demoAccounts(this.version, passwords) : accounts;
    if (options.separateRoutes) this.#routes = new SeparateRoutes();
    this.uplinks = (options.separateUplinks ?? options.topology === 'edge') ? new Uplinks() : undefined;
    this.logins = this.#accounts.logins;
  }

  get servers(): ServerInfo[] {
    return this.#servers.map((server) => server.info);
  }

  /** Starts all servers. Called once, by `startCluster`. */
  async open(): Promise<void> {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    await endLeftOvers(this.dir);
    const { text, leafText = text } = this.#accounts;
    writeFileSync(join(this.dir, 'accounts.conf'), text, { mode: 0o600 });
    writeFileSync(join(this.dir, 'leaf-accounts.conf'), leafText, { mode: 0o600 });
    for (const name of this.#topology.names) await this.#enlist(name);
    this.#guardian = startGuardian(this.dir, this.#temporary ? 'remove' : 'keep');
    await Promise.all(this.#servers.map((server) => this.#launch(server)));
  }

  /** SIGKILL: the server exits immediately, without notifying its peers. */
  async kill(name: string): Promise<void> {
    await this.#find(name).signal('SIGKILL', 'stopped');
  }

  /** SIGTERM, as an operator would send. Waits for the server to exit. */
  async stop(name: string): Promise<void> {
    const server = this.#find(name);
    if (server.state === 'frozen') throw new Error(`${name} is frozen: thaw it first, or kill it`);
    await server.signal('SIGTERM', 'stopped');
  }

  /**
   * Lame duck mode: the server transfers its leaderships, accepts no new clients and exits once it has drained the
   * existing ones. Does not wait for the exit.
   */
  async lameDuck(name: string): Promise<void> {
    await this.#find(name).signal('SIGUSR2', 'running');
  }

  /** Deletes a stopped server's data, so that it restarts with an empty disk. */
  wipe(name: string): void {
    const server = this.#find(name);
    if (server.state !== 'stopped') throw new Error(`${name} is ${server.state}: stop it first`);
    rmSync(join(server.dir, 'jetstream'), { recursive: true, force: true });
  }

  /** SIGSTOP: the server keeps its connections open but stops responding. */
  async freeze(name: string): Promise<void> {
    await this.#find(name).signal('SIGSTOP', 'frozen');
  }

  /** SIGCONT: resumes a frozen server. */
  async thaw(name: string): Promise<void> {
    await this.#find(name).signal('SIGCONT', 'running');
  }

  /**
   * Closes the route between two servers immediately and blocks reconnection from both sides. Requires
   * `separateRoutes`.
   */
  cutRoute(a: string, b: string): void {
    this.#routesBetween(a, b).cut(a, b);
  }

  /** Unblocks the route between two servers. They reconnect within about 2 s. */
  joinRoute(a: string, b: string): void {
    this.#routesBetween(a, b).join(a, b);
  }

  /**
   * Holds back what one server sends to another over their route, until `releaseRoute`. The other direction keeps
   * working. Requires `separateRoutes`.
   */
  holdRoute(from: string, to: string): void {
    this.#routesBetween(from, to).hold(from, to, true);
  }

  releaseRoute(from: string, to: string): void {
    this.#routesBetween(from, to).hold(from, to, false);
  }

  /** Starts a stopped or killed server with its existing data. */
  async start(name: string): Promise<void> {
    const server = this.#find(name);
    if (server.state !== 'stopped') throw new Error(`${name} is ${server.state} already`);
    await this.#launch(server);
    await this.#recoverFromStartupRace([server]);
  }

  /** Stops and starts a server. */
  async restart(name: string): Promise<void> {
    await this.stop(name);
    await this.start(name);
  }

  /**
   * Adds a server and waits until it is connected to the others and, unless it is a leaf node, is a current peer of the
   * meta group.
   * @param name in a super-cluster, determines which cluster the server joins: see `superCluster`
   */
  async add(name: string): Promise<void> {
    await this.launchNew(name);
    if (this.#find(name).place.kind === 'member') {
      await this.#recoverFromStartupRace([this.#find(name)]);
      await waitUntilMember(() => this.#servers, name);
    }
    await this.#waitUntilLinked();
  }

  /** Like `add`, but does not wait for the server to join. */
  async launchNew(name: string): Promise<void> {
    if (this.#servers.some((server) => server.name === name)) throw new Error(`server ${name} already exists`);
    this.#refuseRemovedName(name);
    const server = await this.#enlist(name);
    try {
      await this.#launch(server);
    } catch (error) {
      await this.#forget(server);
      throw error;
    }
  }

  /**
   * Removes a server permanently: stops it if it is running, removes it from the meta group and deletes its data. Data
   * stored only on that server is lost.
   */
  async remove(name: string): Promise<void> {
    const server = this.#find(name);
    if (server.state === 'frozen') await this.thaw(name);
    if (server.state === 'running') await this.stop(name);
    if (server.place.kind === 'member') {
      await removeMember(() => this.#servers, name, this.logins.admin);
      this.#removedAt.set(name, performance.now());
    }
    await this.#forget(server);
    keepLogsIn(server.dir);
    rmSync(server.dir, { recursive: true, force: true });
  }

  server(name: string): ServerInfo {
    return this.#find(name).info;
  }

  /**
   * Queries a server's HTTP monitoring endpoint.
   * @param path such as `/jsz?streams=true`
   * @param timeoutMs long by default, so that a busy machine is not mistaken for a dead server
   * @returns the parsed response; rejects if the server does not respond
   */
  async monitor(name: string, path: string, timeoutMs = 10_000): Promise<unknown> {
    return this.#find(name).monitor(path, timeoutMs);
  }

  /**
   * Waits until all running servers agree on a meta leader that is itself running.
   * @returns the leader's name, or the first server's if there is no meta group
   */
  async waitForMetaLeader(timeoutMs = 30_000): Promise<string> {
    const [first] = this.#servers;
    if (first?.place.kind === 'single') return first.name;
    return (await waitForMetaLeader(() => this.#servers, timeoutMs)).name;
  }

  /**
   * Waits until every running server reports healthy (it follows the meta leader and has recovered all its streams and
   * consumers), is a peer of the meta group and is connected to the others. Until then requests may find no responders,
   * or be dropped without an error, especially after a start with existing data.
   */
  async waitUntilHealthy(timeoutMs = 30_000): Promise<void> {
    if (this.#servers.some(({ place }) => place.kind === 'member')) await this.waitForMetaLeader(timeoutMs);
    await this.#recoverFromStartupRace(this.#servers);
    await waitUntilHealthy(this.#servers, timeoutMs);
    await this.#waitUntilLinked(timeoutMs);
  }

  /** Every server with its process state, and the meta leader if the servers agree on one. */
  async status(): Promise<ClusterStatus> {
    const metaLeader = await agreedMetaLeader(this.#servers).catch(() => undefined);
    const { clusterName, version, dir, servers } = this;
    return { clusterName, version, dir, metaLeader: metaLeader?.name, servers };
  }

  /** Stops every server. A temporary folder is removed; a folder given by the caller is kept. */
  async dispose(): Promise<void> {
    const alive = this.#servers.filter((server) => server.state !== 'stopped');
    await Promise.all(alive.map((server) => this.#endForGood(server)));
    for (const server of this.#servers) Object.values(server.ports).forEach(releasePort);
    await Promise.all([this.#routes?.close(), this.uplinks?.close()]);
    if (this.#temporary) keepLogsIn(this.dir);
    const guardian = this.#guardian;
    this.#guardian = undefined;
    await guardian?.end();
  }

  async #enlist(name: string) {
    if (!/^[A-Za-z0-9_-]+$/.test(name)) throw new Error(`${JSON.stringify(name)} cannot be the name of a server`);
    const place = this.#topology.placeOf(name);
    const tags = this.#options.tags?.[name] ?? (this.#options.hasZones === false ? [] : place.tags);
    const ports = await choosePorts(countedUp(this.#options.ports, this.#servers.length));
    const domain = place.domain ?? this.#options.hubDomain;
    const server = new Server(join(this.dir, name), name, { ...place, tags, ...(domain && { domain }) }, ports);
    this.#servers.push(server);
    return server;
  }

  async #forget(server: Server) {
    this.#servers = this.#servers.filter((other) => other !== server);
    await this.#routes?.forget(server.name);
    Object.values(server.ports).forEach(releasePort);
    this.#saveState();
  }

  async #launch(server: Server) {
    const { cluster } = server.place;
    const config = serverConfig({
      server,
      others: this.#servers,
      clusters: this.#topology.clusters,
      logins: this.logins,
      allowedOrigins: this.#options.allowedOrigins ?? [],
      routes: await this.#routes?.of(
        server,
        this.#servers.filter((other) => other.place.cluster === cluster),
      ),
      certificate: this.#options.certificate,
      websocket: this.hasWebSocket,
      clientTls: this.clientTls,
      leafRelayPorts: await this.#leafRelayPorts(server),
      extra: this.#options.extraConfig,
      jetstream: this.#options.jetstream,
    });
    await server.start(this.#options.binary, config, () => this.#saveState());
  }

  async #leafRelayPorts(server: Server) {
    const { leafRelayPort } = this.#options;
    if (this.uplinks === undefined) return leafRelayPort === undefined ? undefined : [leafRelayPort];
    const hubs = this.#servers.filter(({ place }) => place.cluster === this.clusters[0]);
    return server.place.kind === 'leaf' ? this.uplinks.portsOf(server, hubs) : [];
  }

  async #waitUntilLinked(timeoutMs = 30_000) {
    const hub = this.#options.leafRelayPort === undefined ? this.clusters[0] : undefined;
    const isCut = (a: string, b: string) => (this.#routes?.isCut(a, b) ?? false) || (this.uplinks?.isCut(a) ?? false);
    await waitUntilLinked(this.#servers, { version: this.version, hub, isCut }, timeoutMs);
  }

  async #recoverFromStartupRace(started: readonly Server[]) {
    if (!hasStartupRace(this.version)) return;
    await recoverFromStartupRace(this.#servers, started, (server) => this.#launch(server));
  }

  async #endForGood(server: Server) {
    // Shut down gracefully if the data is kept. A server that hangs is killed anyway.
    const polite = !this.#temporary && server.state === 'running';
    if (polite) await server.signal('SIGTERM', 'stopped').catch(() => undefined);
    if (server.state !== 'stopped') await server.signal('SIGKILL', 'stopped');
  }

  #routesBetween(a: string, b: string) {
    const [from, to] = [this.#find(a), this.#find(b)];
    if (this.#routes === undefined) throw new Error('cutting a route requires `separateRoutes`');
    if (from === to || from.place.cluster !== to.place.cluster) throw new Error(`no route joins ${a} and ${b}`);
    return this.#routes;
  }

  #find(name: string) {
    const server = this.#servers.find((other) => other.name === name);
    const known = this.#servers.map((other) => other.name).join(', ');
    if (server === undefined) throw new Error(`there is no server ${name}; there are ${known}`);
    return server;
  }

  #refuseRemovedName(name: string) {
    const left = REMOVED_NAME_IS_REFUSED_MS - (performance.now() - (this.#removedAt.get(name) ?? -Infinity));
    if (left <= 0 || !isAtLeast(this.version, 2, 12)) return;
    throw new Error(`${name} cannot rejoin the meta group for another ${Math.ceil(left / 1000)} s: use another name`);
  }

  #saveState() {
    const servers = this.#servers.map((server) => server.record);
    // Notify the guardian first: any process it does not know about would survive a crash.
    this.#guardian?.watch(servers.flatMap((server) => server.process ?? []));
    writeState(stateFile(this.dir), { clusterName: this.clusterName, servers });
  }
}

/**
 * Starts a cluster or super-cluster. There is no meta leader yet: see `waitForMetaLeader`. The servers stop on
 * `dispose`, or when this process exits for any reason.
 */
export async function startCluster(options: ClusterOptions): Promise<Cluster> {
  const cluster = new Cluster(options);
  try {
    await cluster.open();
    return cluster;
  } catch (error) {
    await cluster.dispose();
    throw error;
  }
}
