import type { Count } from '#domain/base/count.ts';
import {
  accountId,
  clusterName,
  consumerName,
  domainName,
  serverId,
  serverName,
  streamName,
  type ServerName,
} from '#domain/base/ids.ts';
import { localMs, serverMs, type LocalMs } from '#domain/base/time.ts';
import { peerIdOf } from '#domain/cluster/raft/peer-id.ts';
import type {
  AccountDetail,
  JszReply,
  JszTotals,
  ReportedConsumer,
  ReportedStream,
  ReportedStreamConfig,
  StreamState,
} from '#domain/replies/jsz.ts';
import type { Observation, PollRound, RequestKind } from '#domain/replies/observation.ts';
import type { GroupFacts, MetaFacts, PeerFacts } from '#domain/replies/raft.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import type { HealthError, HealthzReply } from '#domain/replies/servers.ts';
import type { StatszReply } from '#domain/replies/statsz.ts';
import { limitsOf } from './server-limits.ts';

export const peerOf = (name: string) => peerIdOf(serverName(name));

/** Local time in tests: milliseconds after an arbitrary moment. */
export const at = (ms: number): LocalMs => localMs(1_700_000_000_000 + ms);

/** How far every server's clock is ahead of the browser's, so that tests fail if the two are mixed up. */
export const clockSkew = 3_600_000;

export interface StreamSpec {
  readonly name: string;
  readonly account: string;
  /** The peers. The first is the leader unless `leader` is set. */
  readonly on: readonly string[];
  /** `null`: no leader. */
  readonly leader: string | null;
  readonly replicas: number;
  readonly lastSeq: Count;
  /** Positions of individual replicas that differ from `lastSeq`. */
  readonly positions: Readonly<Record<string, Count>>;
  /** Overrides for the states of individual replicas. */
  readonly states?: Readonly<Record<string, Partial<StreamState>>>;
  /** Overrides for the leader's view of its followers. Default: healthy. */
  readonly rows: Readonly<Record<string, Partial<PeerFacts>>>;
  readonly leaderSince: number | null;
  readonly created: number;
  readonly config: boolean;
  readonly consumers: readonly ReportedConsumer[] | null;
  /** The consumer count that each replica reports, whether or not the consumers are listed. */
  readonly consumerCount: number;
  /** Override the defaults of the state and the configuration. */
  readonly bytes?: number;
  readonly maxBytes?: number;
  readonly retention?: ReportedStreamConfig['retention'];
}

export interface ServerSpec {
  readonly name: string;
  readonly domain: string;
  readonly cluster: string;
  readonly version: string;
  readonly up: boolean;
  /** Incremented on each restart. */
  readonly run: number;
  /** In milliseconds, as for {@link at}. */
  readonly started: number;
  readonly jetstream: boolean;
  readonly tags: readonly string[];
  /** Bytes on its disk. */
  readonly storage: number;
}

interface TestClusterState {
  readonly servers: readonly ServerSpec[];
  readonly streams: readonly StreamSpec[];
  /** By domain; `null`: none. */
  readonly metaLeaders: Readonly<Record<string, string | null>>;
  /** Peers of the meta groups. Default: every JetStream server of the domain. */
  readonly members: Readonly<Record<string, readonly string[]>>;
  /** Overrides for the meta leader's view of its followers. Default: healthy. */
  readonly metaRows: Readonly<Record<string, Partial<PeerFacts>>>;
  /** Servers that the others know only by id. */
  readonly nameless: readonly string[];
}

/**
 * The true state of a cluster, from which its servers' responses are generated. Immutable: every change returns a new
 * cluster.
 */
export class TestCluster {
  constructor(private readonly state: TestClusterState) {}

  withServers(...names: readonly string[]): TestCluster {
    return names.reduce<TestCluster>((cluster, name) => cluster.withServer(name), this);
  }

  withServer(name: string, spec: Partial<ServerSpec> = {}): TestCluster {
    const server: ServerSpec = {
      name,
      domain: '',
      cluster: 'C1',
      version: '2.15.1',
      up: true,
      run: 1,
      started: -3_600_000,
      jetstream: true,
      tags: [],
      storage: 0,
      ...spec,
    };
    const metaLeaders = { [server.domain]: name, ...this.state.metaLeaders };
    return this.with({ servers: [...this.state.servers.filter((known) => known.name !== name), server], metaLeaders });
  }

  withStream(name: string, on: readonly string[], spec: Partial<StreamSpec> = {}): TestCluster {
    const stream: StreamSpec = {
      name,
      account: 'APP',
      on,
      leader: on[0] ?? null,
      replicas: on.length,
      lastSeq: 100,
      positions: {},
      rows: {},
      leaderSince: null,
      created: 0,
      config: false,
      consumers: null,
      consumerCount: 0,
      ...spec,
    };
    const others = this.state.streams.filter((known) => known.name !== name || known.account !== stream.account);
    return this.with({ streams: [...others, stream] });
  }

  changeStream(name: string, spec: Partial<StreamSpec>): TestCluster {
    const streams = this.state.streams.map((stream) => (stream.name === name ? { ...stream, ...spec } : stream));
    return this.with({ streams });
  }

  changeStreams(change: (stream: StreamSpec) => Partial<StreamSpec>): TestCluster {
    return this.with({ streams: this.state.streams.map((stream) => ({ ...stream, ...change(stream) })) });
  }

  changeServer(name: string, spec: Partial<ServerSpec>): TestCluster {
    const servers = this.state.servers.map((server) => (server.name === name ? { ...server, ...spec } : server));
    return this.with({ servers });
  }

  withoutStream(name: string): TestCluster {
    return this.with({ streams: this.state.streams.filter((stream) => stream.name !== name) });
  }

  withMetaLeader(leader: string | null, domain = ''): TestCluster {
    return this.with({ metaLeaders: { ...this.state.metaLeaders, [domain]: leader } });
  }

  withMembers(peers: readonly string[], domain = ''): TestCluster {
    return this.with({ members: { ...this.state.members, [domain]: peers } });
  }

  withMetaRow(name: string, row: Partial<PeerFacts>): TestCluster {
    return this.with({ metaRows: { ...this.state.metaRows, [name]: row } });
  }

  kill(...names: readonly string[]): TestCluster {
    return names.reduce<TestCluster>((cluster, name) => cluster.changeServer(name, { up: false }), this);
  }

  /** Kills servers as if the others had restarted since, so that they know the dead servers only by id. */
  killAndForget(...names: readonly string[]): TestCluster {
    return this.kill(...names).with({ nameless: names });
  }

  restart(name: string, ms: number): TestCluster {
    const run = this.server(name).run + 1;
    return this.changeServer(name, { up: true, run, started: ms });
  }

  server(name: string): ServerSpec {
    const found = this.state.servers.find((server) => server.name === name);
    if (!found) throw new Error(`no server ${name} in this test cluster`);
    return found;
  }

  get streams(): readonly StreamSpec[] {
    return this.state.streams;
  }

  /** The server that claims to be meta leader, if it is running. */
  metaLeader(domain = ''): string | null {
    return this.state.metaLeaders[domain] ?? null;
  }

  /** Names of the running servers. */
  get up(): readonly ServerName[] {
    return this.state.servers.filter(({ up }) => up).map(({ name }) => serverName(name));
  }

  /** One full poll: STATSZ, JSZ with streams, and the rounds that requested them. Dead servers are then down. */
  poll(ms: number): readonly Observation[] {
    return [...this.rollCall(ms), ...this.statsz(ms + 10), ...this.placement(ms + 20)];
  }

  /** Like `poll`, but as in real time: a dead server is late after one of these, and down after two. */
  nextPoll(ms: number): readonly Observation[] {
    return [...this.liveness(ms), ...this.statsz(ms + 10), ...this.placement(ms + 20)];
  }

  /** As many liveness rounds at once as it takes for the dead servers to be down. */
  rollCall(ms: number): readonly Observation[] {
    const isAnyDead = this.state.servers.some(({ up }) => !up);
    return [...(isAnyDead ? this.liveness(ms, { id: ms * 10 - 1 }) : []), ...this.liveness(ms)];
  }

  /** One round, after which a server that has just died is only late. */
  liveness(ms: number, spec: Partial<PollRound> = {}): readonly Observation[] {
    return [this.round('liveness', ms, spec)];
  }

  /** Several liveness rounds, 2 s apart. */
  rounds(ms: number, count: number): readonly Observation[] {
    return Array.from({ length: count }, (_, index) => this.liveness(ms + index * 2_000)).flat();
  }

  statsz(ms: number): readonly Observation[] {
    return this.state.servers.filter(({ up }) => up).map((server) => this.statszOf(server.name, ms));
  }

  placement(ms: number): readonly Observation[] {
    const replies = this.state.servers.filter(({ up }) => up).map((server) => this.placementOf(server.name, ms));
    return [...replies, this.round('placement', ms)];
  }

  placementOf(name: string, ms: number): Observation {
    return { kind: 'placement', at: at(ms), reply: this.jsz(name, ms, this.accountsOf(name)) };
  }

  summaryOf(name: string, ms: number): Observation {
    return { kind: 'summary', at: at(ms), reply: this.jsz(name, ms, []) };
  }

  accountPlacementOf(name: string, account: string, ms: number): Observation {
    const detail = this.accountsOf(name).find(({ id }) => id === account) ?? accountDetail(account, []);
    return { kind: 'accountPlacement', at: at(ms), server: this.info(name, ms), account: detail };
  }

  statszOf(name: string, ms: number): Observation {
    return { kind: 'statsz', at: at(ms), reply: this.statszReply(name, ms) };
  }

  /** A HEALTHZ response, healthy unless errors are given. */
  healthOf(name: string, ms: number, ...errors: readonly Partial<HealthError>[]): Observation {
    const none = { account: null, stream: null, consumer: null, text: 'unhealthy' };
    const reply: HealthzReply = {
      server: this.info(name, ms),
      status: errors.length === 0 ? 'ok' : 'error',
      errors: errors.map((error) => ({ ...none, ...error })),
    };
    return { kind: 'health', at: at(ms), reply };
  }

  departureOf(name: string, ms: number, how: 'shutdown' | 'lameduck' = 'shutdown'): Observation {
    return { kind: 'departure', at: at(ms), server: this.info(name, ms), how };
  }

  info(name: string, ms: number): ServerInfo {
    const { domain, cluster, version, run, jetstream, tags } = this.server(name);
    return {
      name: serverName(name),
      id: serverId(`${name}-run${run}`),
      version,
      cluster: clusterName(cluster),
      domain: domainName(domain),
      tags,
      jetstream,
      seq: ms,
      time: serverMs(at(ms) + clockSkew),
    };
  }

  private round(request: RequestKind, ms: number, spec: Partial<PollRound> = {}): Observation {
    const ids: Partial<Record<RequestKind, number>> = { liveness: 0, placement: 1 };
    const round: PollRound = {
      id: ms * 10 + (ids[request] ?? 2),
      request,
      startedAt: at(ms),
      endedAt: at(ms + 5),
      answered: this.up,
      responseTimes: new Map(this.up.map((name) => [name, 5])),
      undecodable: [],
      interrupted: false,
      ...spec,
    };
    return { kind: 'round', round };
  }

  private jsz(name: string, ms: number, accounts: readonly AccountDetail[]): JszReply {
    const streams = accounts.reduce((sum, account) => sum + account.streams.length, 0);
    const { storage } = this.server(name);
    return { server: this.info(name, ms), totals: { ...totals, streams, storage }, meta: this.meta(name), accounts };
  }

  private statszReply(name: string, ms: number): StatszReply {
    return {
      server: this.info(name, ms),
      load: { ...load, started: serverMs(at(this.server(name).started) + clockSkew), receivedMessages: ms + 4_000_000 },
      activeServers: this.up.length,
      jetstream: totals,
      meta: this.meta(name),
    };
  }

  private meta(name: string): MetaFacts | null {
    const { domain, jetstream, version } = this.server(name);
    if (!jetstream) return null;
    const leader = this.state.metaLeaders[domain] ?? null;
    const peers = this.membersOf(domain);
    const listsPeers = leader === name || (!version.startsWith('2.10') && !version.startsWith('2.9'));
    const rows = peers
      .filter((peer) => peer !== name || leader === null)
      .map((peer) => (leader === name ? this.metaRow(peer) : noiseRow(peer)))
      .map(this.asKnown);
    return {
      leader: leader === null ? null : serverName(leader),
      peer: leader === null ? null : peerOf(leader),
      size: peers.length,
      replicas: listsPeers ? rows : null,
      pendingRequests: 0,
      quorumNeeded: null,
      rescue: false,
      snapshot: null,
    };
  }

  private membersOf(domain: string): readonly string[] {
    const own = this.state.servers.filter((server) => server.domain === domain && server.jetstream);
    return this.state.members[domain] ?? own.map(({ name }) => name);
  }

  private accountsOf(name: string): readonly AccountDetail[] {
    const local = this.state.streams.filter(({ on }) => on.includes(name));
    const accounts = [...new Set(local.map(({ account }) => account))];
    return accounts.map((account) =>
      accountDetail(
        account,
        local.filter((stream) => stream.account === account).map((stream) => this.detail(stream, name)),
      ),
    );
  }

  private detail(stream: StreamSpec, name: string): ReportedStream {
    return {
      name: streamName(stream.name),
      created: serverMs(stream.created),
      group: this.group(stream, name),
      config: stream.config ? { ...streamConfig(stream), maxBytes: stream.maxBytes ?? 'unlimited' } : null,
      state: {
        ...streamState(stream.positions[name] ?? stream.lastSeq),
        consumers: stream.consumerCount,
        bytes: stream.bytes ?? 1024,
        ...stream.states?.[name],
      },
      consumers: stream.consumers,
      mirror: null,
      sources: [],
    };
  }

  private group(stream: StreamSpec, name: string): GroupFacts {
    const leads = stream.leader === name;
    const others = stream.on.filter((peer) => peer !== name || stream.leader === null);
    return {
      cluster: clusterName(this.server(name).cluster),
      leader: stream.leader === null ? null : serverName(stream.leader),
      replicas: others.map((peer) => (leads ? peerRow(peer, stream.rows[peer]) : noiseRow(peer))).map(this.asKnown),
      raftGroup: Math.max(stream.on.length, stream.replicas) > 1 ? `S-R${stream.on.length}F-${stream.name}` : null,
      leaderSince: leads && stream.leaderSince !== null ? serverMs(stream.leaderSince) : null,
      desired: null,
    };
  }

  private readonly asKnown = (row: PeerFacts): PeerFacts =>
    row.name !== null && this.state.nameless.includes(row.name)
      ? { ...row, name: null, current: false, active: null, lag: 0 }
      : row;

  /** The meta leader's view of a peer. A dead peer has not been seen recently. */
  private metaRow(peer: string): PeerFacts {
    const isDead = this.state.servers.some(({ name, up }) => name === peer && !up);
    return peerRow(peer, { ...(isDead ? { active: 12_000, current: false } : {}), ...this.state.metaRows[peer] });
  }

  private with(change: Partial<TestClusterState>): TestCluster {
    return new TestCluster({ ...this.state, ...change });
  }
}

export function aCluster(): TestCluster {
  return new TestCluster({ servers: [], streams: [], metaLeaders: {}, members: {}, metaRows: {}, nameless: [] });
}

export const live = (ms = -1): Observation => ({ kind: 'link', at: at(ms), link: 'live' });

/** The leader's view of a healthy follower. */
export function peerRow(name: string, change: Partial<PeerFacts> = {}): PeerFacts {
  const row = { current: true, offline: false, active: 300, lag: 0, pending: false };
  return { name: serverName(name), peer: peerOf(name), ...row, ...change };
}

/** What healthy followers report about each other: meaningless values. */
export function noiseRow(name: string): PeerFacts {
  return peerRow(name, { current: false, active: null, lag: 4711 });
}

export function streamState(lastSeq: Count): StreamState {
  return {
    messages: lastSeq,
    bytes: 1024,
    firstSeq: 1,
    firstTime: null,
    lastSeq,
    lastTime: null,
    subjects: 1,
    deleted: 0,
    lost: 0,
    consumers: 0,
  };
}

export function streamConfig({
  name,
  replicas,
  retention = 'limits',
}: Pick<StreamSpec, 'name' | 'replicas' | 'retention'>): ReportedStreamConfig {
  return {
    subjects: [`${name}.>`],
    description: '',
    retention,
    storage: 'file',
    replicas,
    maxMessages: 'unlimited',
    maxBytes: 'unlimited',
    maxAge: 'unlimited',
    maxMessagesPerSubject: 'unlimited',
    maxMessageSize: 'unlimited',
    maxConsumers: 'unlimited',
    consumerMaxAckPending: 'unlimited',
    consumerMaxIdle: 'unlimited',
    discard: 'old',
    placementCluster: null,
    placementTags: [],
    mirrorOf: null,
    sourcesOf: [],
    sealed: false,
    other: {},
  };
}

export function aConsumer(name: string, change: Partial<ReportedConsumer> = {}): ReportedConsumer {
  const position = { consumerSeq: 5, streamSeq: 5, lastActive: null };
  return {
    name: consumerName(name),
    created: serverMs(0),
    group: null,
    config: null,
    delivered: position,
    ackFloor: position,
    ackPending: 0,
    redelivered: 0,
    waiting: 1,
    pending: 10,
    pushBound: false,
    paused: false,
    ...change,
  };
}

function accountDetail(account: string, streams: readonly ReportedStream[]): AccountDetail {
  const amounts = { memory: 0, storage: 0, reservedMemory: 'unlimited', reservedStorage: 'unlimited' } as const;
  return { id: accountId(account), name: account, ...amounts, streams };
}

const totals: JszTotals = {
  disabled: false,
  maxMemory: 1e9,
  maxStorage: 1e10,
  memory: 0,
  storage: 0,
  reservedMemory: 0,
  reservedStorage: 0,
  haAssets: 0,
  apiTotal: 0,
  apiErrors: 0,
  streams: 0,
  consumers: 0,
  messages: 0,
  bytes: 0,
  uniqueTag: null,
  maxHaAssets: null,
  limits: limitsOf(),
};

const load = {
  memory: 1e8,
  cpu: 1,
  cores: 4,
  connections: 3,
  subscriptions: 50,
  clientMessages: null,
  slowConsumers: 0,
  routes: 4,
};
