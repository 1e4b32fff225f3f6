import type { Count } from '#domain/base/count.ts';
import type {
  AccountId,
  ClusterName,
  ConsumerKey,
  ConsumerName,
  DomainName,
  PeerId,
  ServerId,
  ServerName,
  StreamKey,
  StreamName,
} from '#domain/base/ids.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type {
  ConsumerPosition,
  JszTotals,
  ReportedConsumerConfig,
  ReportedStreamConfig,
  SourceFacts,
  StreamState,
} from '#domain/replies/jsz.ts';
import type {
  AccountAccess,
  ConnectionState,
  Departure,
  PollPeriods,
  RequestKind,
  Undecodable,
} from '#domain/replies/observation.ts';
import type { DesiredFacts, MetaSnapshot } from '#domain/replies/raft.ts';
import type { HealthError } from '#domain/replies/servers.ts';
import type { ServerLoad } from '#domain/replies/statsz.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { Leadership } from '#domain/cluster/raft/leadership.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import type { ContactStatus, LogStatus } from '#domain/cluster/raft/replica-status.ts';
import type { StoreStatus } from '#domain/cluster/raft/store-status.ts';
import type { ReplicaAssessment, ServerAssessment } from './assessment.ts';
import type { DeliveryStatus } from './delivery.ts';
import type { IntakeStatus, StreamHealth } from './health.ts';
import type { Summary } from './summary.ts';

/** The model of the cluster. Immutable; unchanged objects keep their identity between assemblies. */
export interface ClusterModel {
  readonly now: LocalMs;
  readonly link: ConnectionState;
  readonly servers: ReadonlyMap<ServerName, ServerModel>;
  /** By JetStream domain. Leaf nodes with their own domain form a separate meta group, which is not a split brain. */
  readonly metas: ReadonlyMap<DomainName, MetaGroup>;
  readonly accounts: ReadonlyMap<AccountId, AccountModel>;
  readonly streams: ReadonlyMap<StreamKey, StreamModel>;
  readonly consumers: ReadonlyMap<ConsumerKey, ConsumerModel>;
  /** The same rows, for the streams that have any. */
  readonly consumersByStream: ReadonlyMap<StreamKey, ConsumerSet>;
  readonly periods: PollPeriods;
  readonly rounds: ReadonlyMap<RequestKind, RoundModel>;
  readonly summary: Summary;
}

/** Five health levels. `unknown` is the fallback, and never implies `ok`. */
export type HealthMark = 'ok' | 'busy' | 'warn' | 'crit' | 'unknown';

/** The result of the latest poll for one request. */
export interface RoundModel {
  readonly request: RequestKind;
  readonly endedAt: LocalMs;
  /** The number of known servers that were expected to respond. */
  readonly expected: number;
  readonly answered: readonly ServerName[];
  /** Of the liveness poll: did not answer it, but are not down. */
  readonly late: readonly ServerName[];
  readonly unresponsive: readonly ServerName[];
  readonly undecodable: readonly Undecodable[];
  readonly interrupted: boolean;
}

export type Presence =
  /**
   * `leaving`: in lame duck mode. Its reports are valid until it exits, but nothing may rely on it.
   * `late`: its reply is overdue, which is shown but decides nothing. Servers and meta peers have it, replicas do not.
   */
  | { readonly kind: 'answering'; readonly leaving?: LameDuck; readonly late?: { readonly since: LocalMs } }
  /** Down: missed two polls, or announced its shutdown. `announced` distinguishes a clean stop from a crash. */
  | {
      readonly kind: 'silent';
      readonly since: LocalMs;
      readonly announced: Departure | null;
    }
  /** Listed by other servers as a meta peer, but never seen in this session. */
  | { readonly kind: 'neverHeard' }
  /** Conclave's own connection is not responding, so the server's state is unknown. */
  | { readonly kind: 'unknown' };

export interface LameDuck {
  /** When the announcement arrived; `null` if the mode was inferred from its peers' offline flag. */
  readonly since: LocalMs | null;
}

/** Messages per second that a server received between its last two STATSZ, by its own clock. */
export interface MessageRate {
  /** From clients only; `null` on older servers, which do not report it. */
  readonly clients: number | null;
  /** Includes routes, gateways and leaf nodes, which carry traffic even without clients. */
  readonly all: number;
}

export interface ServerModel extends ServerAssessment {
  readonly name: ServerName;
  readonly id: ServerId | null;
  readonly version: string | null;
  readonly cluster: ClusterName | null;
  readonly domain: DomainName;
  readonly tags: readonly string[];
  readonly presence: Presence;
  /** Set if it does not respond to Conclave although it is running: a server that is in contact with it. */
  readonly seenBy?: ServerName;
  /** It is known only from the leaders of an account's streams, which do not tell its version or tags. */
  readonly isByLeaders?: true;
  readonly mark: HealthMark;
  readonly lastSeen: LocalMs | null;
  /** How long it takes to respond to the engine's liveness polls; `null` while it is not responding. */
  readonly responseTime: DurationMs | null;
  readonly jetstream: boolean | null;
  /** From STATSZ. A server that is not responding keeps its last values, with their age. */
  readonly load: ServerLoad | null;
  readonly loadAt: LocalMs | null;
  readonly messageRate: MessageRate | null;
  readonly started: ServerMs | null;
  /** `started` by the browser's clock, derived from the uptime by the server's own clock. */
  readonly upSince: LocalMs | null;
  /** A new process has responded, but its STATSZ is still to come: both times are those of the one before. */
  readonly isStartOutdated?: true;
  /** From JSZ; counts local replicas. */
  readonly totals: JszTotals | null;
  readonly totalsAt: LocalMs | null;
  /** Its latest JSZ says that JetStream is disabled. */
  readonly isDisabled: boolean;
  /** When JetStream was disabled because the disk was full; `null` if that was not reported. */
  readonly outOfStorage: LocalMs | null;
  /** When the server last dropped JetStream API requests because its queue was full, and how many. */
  readonly apiLimit: { readonly at: LocalMs; readonly dropped: number } | null;
  /** Self-reported; `null` without a recent report. */
  readonly health: ServerHealth | null;
  readonly metaRole: MetaRole;
  /** Streams that the server claims to lead in its latest response; `null` while it is not responding. */
  readonly leads: number | null;
  /** Stream replicas that the server reports, or last reported if it is not responding; `null` without a report. */
  readonly replicaCount: number | null;
  /** Streams whose only replica is on this server. */
  readonly singleReplicaCount: number | null;
}

/** A server's HEALTHZ report on itself and on its assigned streams and consumers. */
export interface ServerHealth {
  readonly ok: boolean;
  /** The first errors, sorted by asset name. */
  readonly errors: readonly HealthError[];
  /** The total number of errors. */
  readonly count: number;
  /** The first of the consecutive responses with this status. */
  readonly since: LocalMs;
  readonly asOf: LocalMs;
}

export type MetaRole = 'leader' | 'member' | 'notMember' | 'unknown';

export interface RaftGroup {
  /** For example `S-R3F-a1b2c3`; `null` for R1, which has no Raft group, and before 2.10. */
  readonly name: string | null;
  readonly leadership: Leadership;
  readonly quorum: Quorum;
  readonly desired: DesiredFacts | null;
}

export interface MetaGroup {
  readonly domain: DomainName;
  readonly leadership: Leadership;
  readonly quorum: Quorum;
  readonly mark: HealthMark;
  readonly peers: readonly MetaPeer[];
  readonly pendingRequests: number | null;
  readonly snapshot: MetaSnapshot | null;
  readonly rescue: boolean;
  /** When the leader's own record was received. */
  readonly asOf: LocalMs | null;
}

export interface MetaPeer {
  /** `null`: a peer whose server name is unknown. */
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
  readonly role: 'leader' | 'follower';
  readonly presence: Presence;
  readonly contact: ContactStatus;
  readonly log: LogStatus;
  readonly mark: HealthMark;
  /** No server has responded for this peer in this session. */
  readonly ghost: boolean;
  /** The leader knows only the peer id, so requests must use that. */
  readonly byId?: true;
}

/** One replica of a stream or consumer. */
export interface ReplicaModel extends ReplicaAssessment {
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
  readonly role: 'leader' | 'follower' | 'single' | 'pending' | 'unknown';
  readonly presence: Presence;
  readonly contact: ContactStatus;
  readonly log: LogStatus;
  readonly store: StoreStatus;
  readonly mark: HealthMark;
  /** Set if it cannot be asked: `store` is its leader's word, and its size is unknown. */
  readonly byLeader?: true;
  /** Set while it reports fewer messages than another replica: its figures at that time, for a later report to confirm. */
  readonly shortfall?: {
    readonly lastSeq: Count;
    readonly removed: number;
    readonly hasGap: boolean;
    readonly at: LocalMs;
  };
  /** The replica's own state; the last known one if its server is not responding. */
  readonly state: StreamState | null;
  readonly asOf: LocalMs | null;
}

/** How Conclave knows that a stream exists. */
export type StreamProvenance =
  /** A responding server reports a replica. */
  | 'reported'
  /** No server reports it now, but the inventory knows its replicas. */
  | 'remembered'
  /** Only the account's `STREAM.NAMES` lists it; no responding server has a replica. */
  | 'named';

/**
 * Each replica counts its local consumers. R1 consumers may be on a follower, so the leader's count can miss most of
 * them (measured on 2.9.10, 2.10.27 and 2.15.1: 1 of 7).
 */
export interface ConsumerCount {
  readonly count: number;
  /** Every replica has named as many consumers as it counts. Otherwise `count` is a lower bound. */
  readonly complete: boolean;
  /** They are read apart from the stream, and have not been yet. */
  readonly isUnread?: true;
  /** Those that cannot be read, because no server has answered for them or the user may not list them. */
  readonly unknown?: number;
  /** They are not polled, because their account has too many for one reply. */
  readonly isOmitted?: true;
  /** The stream has Interest retention, and may take messages that none of its durable consumers wants. */
  readonly hasUnwanted?: true;
}

export interface StreamModel {
  readonly key: StreamKey;
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  readonly source: StreamProvenance;
  readonly health: StreamHealth;
  /** It is being created, or seems to be being deleted. Until the next poll, it does not count for the cluster's health. */
  readonly flux?: 'coming' | 'going' | undefined;
  /** The servers' reason for not running the stream, for example that one is older than the version that created it. */
  readonly offline: string | null;
  readonly intake: IntakeStatus;
  /** The worst of `health`, `intake` and its replicas' damage: see `conditionOf`. */
  readonly mark: HealthMark;
  readonly cluster: ClusterName | null;
  /** `null` until the configuration is known. */
  readonly configuredReplicas: number | null;
  readonly config: ReportedStreamConfig | null;
  readonly group: RaftGroup;
  readonly replicas: readonly ReplicaModel[];
  /** Fault tolerance: how many more of its servers can fail before writes stop. `null` if unknown. */
  readonly spare: number | null;
  /**
   * The leader's state; without a leader, that of the most advanced responding replica; for an unavailable stream, the
   * last known.
   */
  readonly state: StreamState | null;
  /** Added to the times in `state`, gives them by the browser's clock. 0 if the clocks agree or cannot be compared. */
  readonly clockShift: DurationMs;
  /** Across all replicas; `null` until a replica is reported. */
  readonly consumers: ConsumerCount | null;
  /**
   * When `state` was received. May trail by up to two polls while nothing changes, so that an idle row keeps its
   * identity.
   */
  readonly asOf: LocalMs | null;
  readonly created: ServerMs | null;
  readonly mirror: SourceFacts | null;
  readonly sources: readonly SourceFacts[];
}

export interface ConsumerModel {
  readonly key: ConsumerKey;
  readonly stream: StreamKey;
  readonly name: ConsumerName;
  /** Distinguishes this consumer from another with the same name. */
  readonly created: ServerMs | null;
  readonly config: ReportedConsumerConfig | null;
  readonly group: RaftGroup;
  readonly replicas: readonly ReplicaModel[];
  readonly mark: HealthMark;
  readonly delivery: DeliveryStatus;
  /** Positions as reported by the leader, or else by any responding replica. */
  readonly delivered: ConsumerPosition;
  readonly ackFloor: ConsumerPosition;
  readonly ackPending: Count;
  readonly redelivered: Count;
  readonly waiting: Count;
  /** Unprocessed messages. `null` without a responding leader: followers do not know the count. */
  readonly pending: Count | null;
  readonly pushBound: boolean;
  readonly paused: boolean;
  /** Priority groups with a pinned client. Omitted if it has no groups. */
  readonly pinnedGroups?: number;
  readonly asOf: LocalMs;
}

/** The consumers of one stream. Keeps its identity until a reply or a server's presence changes one of them. */
export interface ConsumerSet {
  readonly rows: readonly ConsumerModel[];
  /** For each row, the latest reply about it. `null`: no responding server reports it. */
  readonly sources: readonly (ConsumerSource | null)[];
  /** Set if some rows were looked up since: the same by the polls of the account alone. */
  readonly polled?: ConsumerSet;
}

export interface ConsumerSource {
  readonly stamp: Stamp;
  /** The stream's state in that reply or, if it has none, when it was requested. */
  readonly state: StreamState | LocalMs;
}

export interface AccountModel {
  readonly id: AccountId;
  readonly name: string;
  readonly access: AccountAccess;
  /**
   * `complete`: every stream is known. `reading`: some servers have not reported theirs yet. `unknown`: a server is not
   * responding and the account cannot be queried.
   */
  readonly streams: 'complete' | 'reading' | 'unknown';
  /** No server has JetStream for it, so it may not exist. */
  readonly isUnreported?: true;
}
