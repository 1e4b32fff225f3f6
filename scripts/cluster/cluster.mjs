// @ts-check
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { demoAccounts } from './accounts.mjs';
import { serverConfig } from './config.mjs';
import { makeTemporaryFolder } from './folder.mjs';
import { endLeftOvers, startGuardian } from './guardian.mjs';
import { keepLogsIn } from './kept-logs.mjs';
import { waitUntilLinked } from './links.mjs';
import { agreedMetaLeader, removeMember, waitForMetaLeader, waitUntilHealthy, waitUntilMember } from './membership.mjs';
import { choosePorts, countedUp, releasePort } from './ports.mjs';
import { SeparateRoutes } from './routes.mjs';
import { Server } from './server.mjs';
import { hasStartupRace, unseenSinceStart } from './startup-race.mjs';
import { stateFile, writeState } from './state.mjs';
import { hubAndEdges, oneCluster, singleServers, superCluster } from './topology.mjs';
import { Uplinks } from './uplinks.mjs';
import { isAtLeast, serverVersion } from './version.mjs';

/** @typedef {import('./accounts.mjs').Accounts} Accounts */
/** @typedef {import('./server.mjs').ServerInfo} ServerInfo */

/**
 * @typedef {object} ClusterOptions
 * @property {string} binary path of the nats-server
 * @property {'one' | 'super' | 'edge' | 'single'} [topology] one cluster, a super-cluster with a leaf node, a hub with two edges,
 *   or standalone servers: see `topology.mjs`
 * @property {string[]} [names] server names; defaults to those of the topology
 * @property {string} [clusterName] for the `one` topology; defaults to `C1`
 * @property {string} [dir] for data, configuration and logs; kept afterwards. Defaults to a temporary folder, in memory if there is room
 * @property {string[]} [allowedOrigins] origins from which a page may connect, such as `http://127.0.0.1:4173`
 * @property {'demo' | Accounts} [accounts] defaults to the demo accounts
 * @property {Partial<Record<import('./accounts.mjs').LoginName, string>>} [passwords] random by default
 * @property {boolean} [separateRoutes] sends each route through its own relay, for `cutRoute`; off by default
 * @property {import('./config.mjs').Certificate} [certificate] for the WebSocket listeners, which then use `wss:`
 * @property {boolean} [websocket] false: the servers have no `websocket` block, and nothing listens at their `wsUrl`
 * @property {import('./config.mjs').ClientTls} [clientTls] for the client ports; `remove` and `request` then do not work
 * @property {string} [hubDomain] the JetStream domain of the servers that are not leaf nodes; none by default
 * @property {boolean} [separateUplinks] sends each leaf node's connections through its own relays, for `uplinks`; on for `edge`
 * @property {number} [leafRelayPort] where leaf nodes connect instead of to the hub
 * @property {string} [extraConfig] lines added to every server's configuration
 * @property {string} [jetstream] lines added to every server's `jetstream` block, such as `limits { max_ack_pending: 500 }`
 * @property {boolean} [hasZones] false: servers have no tags by default
 * @property {Record<string, string[]>} [tags] by server name; defaults to `az:a`, `az:b`, `az:c` in turn
 * @property {Partial<import('./ports.mjs').ServerPorts>} [ports] of the first server, incremented for the others. A port
 *   that is in use or omitted is replaced by a random one
 */

const REMOVED_NAME_IS_REFUSED_MS = 5 * 60_000;
/** A server can lose the race again when it is restarted, or be cut off for another reason. */
const MAX_RESTARTS_AFTER_RACE = 2;

/** A cluster or super-cluster running on 127.0.0.1. Created by `startCluster`. */
export class Cluster {
  /** @type {ReturnType<typeof startGuardian> | undefined} */
  #guardian;
  /** @type {Server[]} */
  #servers = [];
  /** @type {Map<string, number>} server name to the time of its removal, in ms of the monotonic clock */
  #removedAt = new Map();
  #accounts;
  #options;
  /** @type {SeparateRoutes | undefined} */
  #routes;
  #temporary;
  #topology;

  /** @param {ClusterOptions} options */
  constructor(options) {
    this.#options = options;
    /** Version of the servers, such as `2.15.1`. */
    this.version = serverVersion(options.binary);
    const { clusterName = 'C1', names } = options;
    const topologies = {
      one: () => oneCluster(clusterName, names),
      super: () => superCluster(names),
      edge: () => hubAndEdges(names),
      single: () => singleServers(names),
    };
    this.#topology = topologies[options.topology ?? 'one']();
    /** Name of the single cluster, or of the whole super-cluster. */
    this.clusterName = this.#topology.name;
    /** Cluster names. Multiple clusters are connected by gateways. */
    this.clusters = this.#topology.clusters;
    this.hasWebSocket = options.websocket ?? true;
    this.clientTls = options.clientTls;
    this.#temporary = options.dir === undefined;
    this.dir = options.dir === undefined ? makeTemporaryFolder() : resolve(options.dir);
    const { accounts = 'demo', passwords } = options;
    this.#accounts = accounts === 'demo' ? demoAccounts(this.version, passwords) : accounts;
    if (options.separateRoutes) this.#routes = new SeparateRoutes();
    /** Cuts, holds and joins a leaf node's connections to its hub. Requires `separateUplinks`. */
    this.uplinks = (options.separateUplinks ?? options.topology === 'edge') ? new Uplinks() : undefined;
    /** The users. Passwords are regenerated on every start unless provided. */
    this.logins = this.#accounts.logins;
  }

  /** @returns {ServerInfo[]} */
  get servers() {
    return this.#servers.map((server) => server.info);
  }

  /** Starts all servers. Called once, by `startCluster`. */
  async open() {
    mkdirSync(this.dir, { recursive: true, mode: 0o700 });
    await endLeftOvers(this.dir);
    const { text, leafText = text } = this.#accounts;
    writeFileSync(join(this.dir, 'accounts.conf'), text, { mode: 0o600 });
    writeFileSync(join(this.dir, 'leaf-accounts.conf'), leafText, { mode: 0o600 });
    for (const name of this.#topology.names) await this.#enlist(name);
    this.#guardian = startGuardian(this.dir, this.#temporary ? 'remove' : 'keep');
    await Promise.all(this.#servers.map((server) => this.#launch(server)));
  }

  /**
   * SIGKILL: the server exits immediately, without notifying its peers.
   * @param {string} name
   */
  async kill(name) {
    await this.#find(name).signal('SIGKILL', 'stopped');
  }

  /**
   * SIGTERM, as an operator would send. Waits for the server to exit.
   * @param {string} name
   */
  async stop(name) {
    const server = this.#find(name);
    if (server.state === 'frozen') throw new Error(`${name} is frozen: thaw it first, or kill it`);
    await server.signal('SIGTERM', 'stopped');
  }

  /**
   * Lame duck mode: the server transfers its leaderships, accepts no new clients and exits once it has drained the
   * existing ones. Does not wait for the exit.
   * @param {string} name
   */
  async lameDuck(name) {
    await this.#find(name).signal('SIGUSR2', 'running');
  }

  /**
   * Deletes a stopped server's data, so that it restarts with an empty disk.
   * @param {string} name
   */
  wipe(name) {
    const server = this.#find(name);
    if (server.state !== 'stopped') throw new Error(`${name} is ${server.state}: stop it first`);
    rmSync(join(server.dir, 'jetstream'), { recursive: true, force: true });
  }

  /**
   * SIGSTOP: the server keeps its connections open but stops responding.
   * @param {string} name
   */
  async freeze(name) {
    await this.#find(name).signal('SIGSTOP', 'frozen');
  }

  /**
   * SIGCONT: resumes a frozen server.
   * @param {string} name
   */
  async thaw(name) {
    await this.#find(name).signal('SIGCONT', 'running');
  }

  /**
   * Closes the route between two servers immediately and blocks reconnection from both sides. Requires
   * `separateRoutes`.
   * @param {string} a
   * @param {string} b
   */
  cutRoute(a, b) {
    this.#routesBetween(a, b).cut(a, b);
  }

  /**
   * Unblocks the route between two servers. They reconnect within about 2 s.
   * @param {string} a
   * @param {string} b
   */
  joinRoute(a, b) {
    this.#routesBetween(a, b).join(a, b);
  }

  /**
   * Holds back what one server sends to another over their route, until `releaseRoute`. The other direction keeps
   * working. Requires `separateRoutes`.
   * @param {string} from
   * @param {string} to
   */
  holdRoute(from, to) {
    this.#routesBetween(from, to).hold(from, to, true);
  }

  /**
   * @param {string} from
   * @param {string} to
   */
  releaseRoute(from, to) {
    this.#routesBetween(from, to).hold(from, to, false);
  }

  /**
   * Starts a stopped or killed server with its existing data.
   * @param {string} name
   */
  async start(name) {
    const server = this.#find(name);
    if (server.state !== 'stopped') throw new Error(`${name} is ${server.state} already`);
    await this.#launch(server);
    await this.#recoverFromStartupRace([server]);
  }

  /**
   * Stops and starts a server.
   * @param {string} name
   */
  async restart(name) {
    await this.stop(name);
    await this.start(name);
  }

  /**
   * Adds a server and waits until it is connected to the others and, unless it is a leaf node, is a current peer of the
   * meta group.
   * @param {string} name in a super-cluster, determines which cluster the server joins: see `superCluster`
   */
  async add(name) {
    await this.launchNew(name);
    if (this.#find(name).place.kind === 'member') {
      await this.#recoverFromStartupRace([this.#find(name)]);
      await waitUntilMember(() => this.#servers, name);
    }
    await this.#waitUntilLinked();
  }

  /**
   * Like `add`, but does not wait for the server to join.
   * @param {string} name
   */
  async launchNew(name) {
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
   * @param {string} name
   */
  async remove(name) {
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

  /**
   * @param {string} name
   * @returns {ServerInfo}
   */
  server(name) {
    return this.#find(name).info;
  }

  /**
   * Queries a server's HTTP monitoring endpoint.
   * @param {string} name
   * @param {string} path such as `/jsz?streams=true`
   * @param {number} [timeoutMs] defaults to 10,000, so that a busy machine is not mistaken for a dead server
   * @returns {Promise<any>} the parsed response; rejects if the server does not respond
   */
  async monitor(name, path, timeoutMs = 10_000) {
    return this.#find(name).monitor(path, timeoutMs);
  }

  /**
   * Waits until all running servers agree on a meta leader that is itself running.
   * @param {number} [timeoutMs] defaults to 30,000
   * @returns {Promise<string>} the leader's name, or the first server's if there is no meta group
   */
  async waitForMetaLeader(timeoutMs = 30_000) {
    const [first] = this.#servers;
    if (first?.place.kind === 'single') return first.name;
    return (await waitForMetaLeader(() => this.#servers, timeoutMs)).name;
  }

  /**
   * Waits until every running server reports healthy (it follows the meta leader and has recovered all its streams and
   * consumers), is a peer of the meta group and is connected to the others. Until then requests may find no responders,
   * or be dropped without an error, especially after a start with existing data.
   * @param {number} [timeoutMs] defaults to 30,000
   */
  async waitUntilHealthy(timeoutMs = 30_000) {
    if (this.#servers.some(({ place }) => place.kind === 'member')) await this.waitForMetaLeader(timeoutMs);
    await this.#recoverFromStartupRace(this.#servers);
    await waitUntilHealthy(this.#servers, timeoutMs);
    await this.#waitUntilLinked(timeoutMs);
  }

  /** Every server with its process state, and the meta leader if the servers agree on one. */
  async status() {
    const metaLeader = await agreedMetaLeader(this.#servers).catch(() => undefined);
    const { clusterName, version, dir, servers } = this;
    return { clusterName, version, dir, metaLeader: metaLeader?.name, servers };
  }

  /** Stops every server. A temporary folder is removed; a folder given by the caller is kept. */
  async dispose() {
    const alive = this.#servers.filter((server) => server.state !== 'stopped');
    await Promise.all(alive.map((server) => this.#endForGood(server)));
    for (const server of this.#servers) Object.values(server.ports).forEach(releasePort);
    await Promise.all([this.#routes?.close(), this.uplinks?.close()]);
    if (this.#temporary) keepLogsIn(this.dir);
    const guardian = this.#guardian;
    this.#guardian = undefined;
    await guardian?.end();
  }

  /** @param {string} name */
  async #enlist(name) {
    if (!/^[A-Za-z0-9_-]+$/.test(name)) throw new Error(`${JSON.stringify(name)} cannot be the name of a server`);
    const place = this.#topology.placeOf(name);
    const tags = this.#options.tags?.[name] ?? (this.#options.hasZones === false ? [] : place.tags);
    const ports = await choosePorts(countedUp(this.#options.ports, this.#servers.length));
    const domain = place.domain ?? this.#options.hubDomain;
    const server = new Server(join(this.dir, name), name, { ...place, tags, ...(domain && { domain }) }, ports);
    this.#servers.push(server);
    return server;
  }

  /** @param {Server} server */
  async #forget(server) {
    this.#servers = this.#servers.filter((other) => other !== server);
    await this.#routes?.forget(server.name);
    Object.values(server.ports).forEach(releasePort);
    this.#saveState();
  }

  /** @param {Server} server */
  async #launch(server) {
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

  /** @param {Server} server */
  async #leafRelayPorts(server) {
    const { leafRelayPort } = this.#options;
    if (this.uplinks === undefined) return leafRelayPort === undefined ? undefined : [leafRelayPort];
    const hubs = this.#servers.filter(({ place }) => place.cluster === this.clusters[0]);
    return server.place.kind === 'leaf' ? this.uplinks.portsOf(server, hubs) : [];
  }

  async #waitUntilLinked(timeoutMs = 30_000) {
    const hub = this.#options.leafRelayPort === undefined ? this.clusters[0] : undefined;
    /** @type {(a: string, b: string) => boolean} */
    const isCut = (a, b) => (this.#routes?.isCut(a, b) ?? false) || (this.uplinks?.isCut(a) ?? false);
    await waitUntilLinked(this.#servers, { version: this.version, hub, isCut }, timeoutMs);
  }

  /** @param {readonly Server[]} started */
  async #recoverFromStartupRace(started) {
    if (!hasStartupRace(this.version)) return;
    let suspects = started.filter(({ state, place }) => state === 'running' && place.kind === 'member');
    for (let round = 0; round < MAX_RESTARTS_AFTER_RACE && suspects.length > 0; round += 1) {
      suspects = await unseenSinceStart(this.#servers, suspects);
      for (const server of suspects) {
        await server.signal('SIGTERM', 'stopped');
        await this.#launch(server);
      }
    }
  }

  /** @param {Server} server */
  async #endForGood(server) {
    // Shut down gracefully if the data is kept. A server that hangs is killed anyway.
    const polite = !this.#temporary && server.state === 'running';
    if (polite) await server.signal('SIGTERM', 'stopped').catch(() => undefined);
    if (server.state !== 'stopped') await server.signal('SIGKILL', 'stopped');
  }

  /**
   * @param {string} a
   * @param {string} b
   */
  #routesBetween(a, b) {
    const [from, to] = [this.#find(a), this.#find(b)];
    if (this.#routes === undefined) throw new Error('cutting a route requires `separateRoutes`');
    if (from === to || from.place.cluster !== to.place.cluster) throw new Error(`no route joins ${a} and ${b}`);
    return this.#routes;
  }

  /** @param {string} name */
  #find(name) {
    const server = this.#servers.find((other) => other.name === name);
    const known = this.#servers.map((other) => other.name).join(', ');
    if (server === undefined) throw new Error(`there is no server ${name}; there are ${known}`);
    return server;
  }

  /** @param {string} name */
  #refuseRemovedName(name) {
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
 * @param {ClusterOptions} options
 * @returns {Promise<Cluster>}
 */
export async function startCluster(options) {
  const cluster = new Cluster(options);
  try {
    await cluster.open();
    return cluster;
  } catch (error) {
    await cluster.dispose();
    throw error;
  }
}
