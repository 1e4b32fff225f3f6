import { createHash } from 'node:crypto';
import { fullyConnectedLinks, type ScriptedLinks } from './links.ts';

/** A server of a simulated cluster. Mutable, so that a test can make it stop responding, restart and come back. */
export interface ScriptedNode {
  readonly name: string;
  id: string;
  readonly peer: string;
  /** Whether it responds to requests. The other servers still list one that does not, as after a crash. */
  up: boolean;
  /** Unix time in milliseconds. */
  started: number;
  seq: number;
  /** Default: the cluster's. */
  version?: string;
  /** `server_tags`. Default: none. */
  tags?: readonly string[];
  /** Set if the server is in a different cluster from the rest. */
  cluster?: string;
  /** Makes it a leaf node with this JetStream domain, which is in no meta group. */
  domain?: string;
  /** When its configuration was loaded, as Unix time in milliseconds. Default: its start time. */
  loaded?: number;
  clients?: readonly ScriptedClient[];
  /** JetStream is disabled, as after a full disk. */
  disabled?: boolean;
  /** The errors that it reports in HEALTHZ. */
  unwell?: readonly Readonly<Record<string, string>>[];
}

/** A connection, open unless it has a `reason`. */
export interface ScriptedClient {
  readonly cid: number;
  /** Unix time in milliseconds. */
  readonly started: number;
  readonly account?: string;
  readonly subjects?: readonly string[];
  readonly reason?: string;
  readonly pending?: number;
  /** Additional fields of the reply. */
  readonly more?: Readonly<Record<string, unknown>>;
}

/** A stream of a simulated cluster, with the servers that hold a replica. */
export interface ScriptedStream {
  readonly account: string;
  readonly name: string;
  readonly copies: string[];
  leader: string | null;
  leaderSince: number;
  lastSeq: number;
  /** Each replica's lag in messages, by server name. */
  readonly behind: Map<string, number>;
  consumers: readonly string[];
  /** Overrides of the default consumer state, by consumer name. */
  readonly consumerStates?: Map<string, ScriptedConsumer>;
  /** The sequence up to which JSZ reports all its consumers to have acknowledged. Default: 0. */
  consumedSeq?: number;
  /** Overrides of the default configuration, using the API's field names. */
  config?: Readonly<Record<string, unknown>>;
  /** Unix time in milliseconds. */
  created?: number;
  firstSeq?: number;
  /** The time of the last message, as Unix time in milliseconds. Not reported unless set. */
  lastTime?: number;
  /** Sequences whose messages were deleted. */
  readonly gone?: Set<number>;
  /** The configured replica count. Default: the actual number of replicas. */
  replicas?: number;
  readonly description?: string;
  /** Its upstreams as it reports them, using the API's field names. */
  sources?: readonly Readonly<Record<string, unknown>>[];
  /** The reason the stream is offline. Its servers then report only its name. */
  offline?: string;
}

/** A consumer that has made progress or has a non-default configuration. */
export interface ScriptedConsumer {
  readonly config?: Readonly<Record<string, unknown>>;
  readonly created?: number;
  readonly delivered?: number;
  readonly floor?: number;
  /** Additional fields of the reply. */
  readonly more?: Readonly<Record<string, unknown>>;
}

export interface ClusterShape {
  /** A count (giving `n1`, `n2`, ...) or a list of names. */
  readonly servers: number | readonly string[];
  readonly streams: number;
  readonly accounts: number | readonly string[];
  /** Fraction of streams that are R3, from 0 to 1. */
  readonly r3Share?: number;
  readonly consumersPerStream?: number;
  /** By index. Default: `stream-00000` and `consumer-0`. */
  readonly streamName?: (index: number) => string;
  readonly consumerName?: (index: number, stream: string) => string;
  readonly version?: string;
  readonly name?: string;
  /** Accounts whose `$JS.API` the system account imports as `<account>.$JS.API`. Default: none. */
  readonly imports?: readonly string[];
  /** The servers' clock, as Unix time in milliseconds. */
  readonly now?: () => number;
}

/** The state from which a scripted server generates all its replies. */
export interface ScriptedCluster {
  readonly name: string;
  version: string;
  readonly systemAccount: string;
  readonly nodes: Map<string, ScriptedNode>;
  readonly accounts: readonly string[];
  readonly imports: Set<string>;
  readonly streams: Map<string, ScriptedStream>;
  metaLeader: string | null;
  metaMembers: string[];
  /** Limits that the API of every account reports, using its field names. Default: none. */
  limits?: Readonly<Record<string, number>>;
  /** The reduced quorum after a rescue. */
  rescuedTo?: number;
  readonly now: () => number;
  jetstream: boolean;
  readonly links: ScriptedLinks;
}

/** Builds a cluster with evenly spread streams; the same shape gives the same cluster. */
export function generateCluster(shape: ClusterShape): ScriptedCluster {
  const now = shape.now ?? (() => Date.now());
  const names = list(shape.servers, 'n');
  const accounts = list(shape.accounts, 'ACC');
  const nodes = new Map(names.map((name) => [name, node(name, now() - 3_600_000)]));
  const streams = new Map<string, ScriptedStream>();
  for (let i = 0; i < shape.streams; i += 1) {
    const stream = generateStream(i, names, accounts, shape, now());
    streams.set(streamId(stream.account, stream.name), stream);
  }
  return {
    name: shape.name ?? 'C1',
    version: shape.version ?? '2.15.1',
    systemAccount: '$SYS',
    nodes,
    accounts,
    imports: new Set(shape.imports ?? []),
    streams,
    metaLeader: names[0] ?? null,
    metaMembers: [...names],
    now,
    jetstream: true,
    links: fullyConnectedLinks(),
  };
}

/** Key of {@link ScriptedCluster.streams}. */
export function streamId(account: string, name: string): string {
  return `${account} ${name}`;
}

/** Adds a stream, or replaces the one of that name. */
export function addStream(
  cluster: ScriptedCluster,
  account: string,
  name: string,
  replicas: readonly string[],
  more: Pick<Partial<ScriptedStream>, 'consumers' | 'consumerStates' | 'description' | 'config'> = {},
): ScriptedStream {
  const stream: ScriptedStream = {
    account,
    name,
    copies: [...replicas],
    leader: replicas[0] ?? null,
    leaderSince: cluster.now(),
    lastSeq: 100,
    behind: new Map(),
    consumers: [],
    consumerStates: new Map(),
    gone: new Set(),
    ...more,
  };
  cluster.streams.set(streamId(account, name), stream);
  return stream;
}

/** A restart: same name and peer id, new server id. */
export function restart(cluster: ScriptedCluster, name: string): void {
  const known = nodeOf(cluster, name);
  known.id = serverIdOf(`${name} ${cluster.now()}`);
  known.started = cluster.now();
  known.seq = 0;
  known.up = true;
}

/** The server with that name. Throws if there is none. */
export function nodeOf(cluster: ScriptedCluster, name: string): ScriptedNode {
  const known = cluster.nodes.get(name);
  if (!known) throw new Error(`no server ${name}`);
  return known;
}

/** The next responding peer after the current leader, in list order. */
export function nextLeader(cluster: ScriptedCluster, peers: readonly string[], leader: string | null): string | null {
  const start = leader === null ? -1 : peers.indexOf(leader);
  for (let i = 1; i <= peers.length; i += 1) {
    const candidate = peers[(start + i) % peers.length];
    if (candidate !== undefined && candidate !== leader && cluster.nodes.get(candidate)?.up) return candidate;
  }
  return null;
}

function generateStream(
  index: number,
  names: readonly string[],
  accounts: readonly string[],
  shape: ClusterShape,
  now: number,
): ScriptedStream {
  const every = shape.r3Share ? 1 / shape.r3Share : Number.POSITIVE_INFINITY;
  const replicated = names.length >= 3 && Math.floor((index + 1) / every) > Math.floor(index / every);
  const replicas = pick(names, index, replicated ? 3 : 1);
  const name = shape.streamName?.(index) ?? `stream-${String(index).padStart(5, '0')}`;
  return {
    account: accounts[index % accounts.length] ?? '$G',
    name,
    copies: replicas,
    leader: replicas[0] ?? null,
    leaderSince: now - 600_000,
    lastSeq: 100 + index,
    behind: new Map(),
    consumers: Array.from(
      { length: shape.consumersPerStream ?? 0 },
      (_, i) => shape.consumerName?.(i, name) ?? `consumer-${i}`,
    ),
  };
}

function pick(names: readonly string[], start: number, count: number): string[] {
  return Array.from({ length: count }, (_, i) => names[(start + i) % names.length] ?? '');
}

function list(value: number | readonly string[], prefix: string): readonly string[] {
  return typeof value === 'number' ? Array.from({ length: value }, (_, i) => `${prefix}${i + 1}`) : value;
}

function node(name: string, started: number): ScriptedNode {
  return { name, id: serverIdOf(name), peer: hash(name, 8), up: true, started, seq: 0 };
}

function serverIdOf(text: string): string {
  return `N${hash(text, 43).toUpperCase()}`;
}

function hash(text: string, length: number): string {
  return createHash('sha256')
    .update(text)
    .digest('base64')
    .replace(/[^A-Za-z0-9]/g, 'x')
    .slice(0, length);
}
