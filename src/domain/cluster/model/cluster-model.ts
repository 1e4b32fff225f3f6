import type { Count } from '../../base/count';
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
} from '../../base/ids';
import type { LocalMs, ServerMs } from '../../base/time';
import type {
  ConsumerPosition,
  JszTotals,
  ReportedConsumerConfig,
  ReportedStreamConfig,
  SourceFacts,
  StreamState,
} from '../../replies/jsz';
import type { AccountAccess, ConnectionState, Departure, RequestKind, Undecodable } from '../../replies/observation';
import type { DesiredFacts, MetaSnapshot } from '../../replies/raft';
import type { HealthError } from '../../replies/servers';
import type { ServerLoad } from '../../replies/statsz';
import type { Leadership } from '../raft/leadership';
import type { Quorum } from '../raft/quorum';
import type { ContactStatus, LogStatus } from '../raft/replica-status';
import type { StoreStatus } from '../raft/store-status';
import type { DeliveryStatus } from './delivery';
import type { Finding } from './finding';
import type { IntakeStatus, StreamHealth } from './health';
import type { Summary } from './summary';

/** The one picture. Immutable; objects that did not change keep their identity from one assembly to the next. */
export interface ClusterModel {
  readonly now: LocalMs;
  readonly link: ConnectionState;
  readonly servers: ReadonlyMap<ServerName, ServerModel>;
  /** By JetStream domain: leaf nodes with a domain of their own form a meta group of their own, not a split. */
  readonly metas: ReadonlyMap<DomainName, MetaGroup>;
  readonly accounts: ReadonlyMap<AccountId, AccountModel>;
  readonly streams: ReadonlyMap<StreamKey, StreamModel>;
  readonly consumers: ReadonlyMap<ConsumerKey, ConsumerModel>;
  readonly rounds: ReadonlyMap<RequestKind, RoundModel>;
  readonly findings: readonly Finding[];
  readonly summary: Summary;
}

/** Health in five steps. `unknown` is the default branch: never a shade of `ok`. */
export type HealthMark = 'ok' | 'busy' | 'warn' | 'crit' | 'unknown';

/** What the latest round of one request brought. */
export interface RoundModel {
  readonly request: RequestKind;
  readonly endedAt: LocalMs;
  /** Known servers that were expected to answer. */
  readonly expected: number;
  readonly answered: readonly ServerName[];
  readonly silent: readonly ServerName[];
  readonly undecodable: readonly Undecodable[];
  readonly interrupted: boolean;
}

export type Presence =
  /** `leaving`: in lame duck mode. Its word is true until it exits, and nothing may count on it any more. */
  | { readonly kind: 'answering'; readonly leaving?: LameDuck }
  /** Missed at least one whole round, or announced its shutdown (then `missed` may be 0). `announced` tells an orderly stop from a crash. */
  | {
      readonly kind: 'silent';
      readonly since: LocalMs;
      readonly missed: number;
      readonly announced: Departure | null;
    }
  /** Named by others (a meta peer), never heard since this console looks. */
  | { readonly kind: 'neverHeard' }
  /** Our own connection does not answer: nothing can be said about the server. */
  | { readonly kind: 'unknown' };

export interface LameDuck {
  /** When it was heard to announce it; `null`: it was not, but its peers count it as offline. */
  readonly since: LocalMs | null;
}

/** Messages a second that a server received, by its own clock, between its last two STATSZ. */
export interface MessageRate {
  /** From clients alone; `null`: an older server does not tell. */
  readonly clients: number | null;
  /** With those of routes, gateways and leaf nodes, which are busy where no client is. */
  readonly all: number;
}

export interface ServerModel {
  readonly name: ServerName;
  readonly id: ServerId | null;
  readonly version: string | null;
  readonly cluster: ClusterName | null;
  readonly domain: DomainName;
  readonly tags: readonly string[];
  readonly presence: Presence;
  readonly mark: HealthMark;
  readonly lastSeen: LocalMs | null;
  readonly jetstream: boolean | null;
  /** From STATSZ; the last known values of a silent server stay, with their age. */
  readonly load: ServerLoad | null;
  readonly loadAt: LocalMs | null;
  readonly messageRate: MessageRate | null;
  readonly started: ServerMs | null;
  /** The same by this browser's clock: how long it has run is told by its own two readings. */
  readonly upSince: LocalMs | null;
  /** From JSZ; local copies. */
  readonly totals: JszTotals | null;
  readonly totalsAt: LocalMs | null;
  /** Since when its JetStream is off because its disk is full. `null`: not as far as anybody said. */
  readonly outOfStorage: LocalMs | null;
  /** When it last threw away requests to the JetStream API because too many waited, and how many. */
  readonly apiLimit: { readonly at: LocalMs; readonly dropped: number } | null;
  /** By its own word. `null`: it has not said, or not lately. */
  readonly health: ServerHealth | null;
  readonly metaRole: MetaRole;
  /** Streams whose leader this server claims to be, in its latest answer. `null` while it is silent. */
  readonly leads: number | null;
  /** Stream copies here: reported by itself, for a silent server the last known ones. `null`: it has not said. */
  readonly replicaCount: number | null;
  /** Streams with their only copy here. */
  readonly singleReplicaCount: number | null;
}

/** What a server says of itself, and of the streams and consumers that are assigned to it (HEALTHZ). */
export interface ServerHealth {
  readonly ok: boolean;
  /** Why not: the first ones, by the names of what they are about. */
  readonly errors: readonly HealthError[];
  /** How many reasons it gave. */
  readonly count: number;
  /** First of the answers in a row that said the same. */
  readonly since: LocalMs;
  readonly asOf: LocalMs;
}

export type MetaRole = 'leader' | 'member' | 'notMember' | 'unknown';

export interface RaftGroup {
  /** For example `S-R3F-a1b2c3`; `null` for a single copy, which has no Raft group, and below 2.10. */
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
  /** `null`: a vote kept for a server nobody knows the name of. */
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
  readonly role: 'leader' | 'follower';
  readonly presence: Presence;
  readonly contact: ContactStatus;
  readonly log: LogStatus;
  readonly mark: HealthMark;
  /** No server answers for this vote, and none has since this console looks. */
  readonly ghost: boolean;
  /** The leader knows its id alone: that is how it has to be named in requests. */
  readonly byId?: true;
}

/** One copy of a stream or consumer. */
export interface ReplicaModel {
  readonly server: ServerName | null;
  readonly peer: PeerId | null;
  readonly role: 'leader' | 'follower' | 'single' | 'pending' | 'unknown';
  readonly presence: Presence;
  readonly contact: ContactStatus;
  readonly log: LogStatus;
  readonly store: StoreStatus;
  readonly mark: HealthMark;
  /** The copy's own position; the last known one of a silent server. */
  readonly state: StreamState | null;
  readonly asOf: LocalMs | null;
}

/** Where the knowledge that this stream exists comes from. */
export type StreamProvenance =
  /** A server that answers reports a copy. */
  | 'reported'
  /** Nobody reports it now; the inventory knows its copies. */
  | 'remembered'
  /** Only `STREAM.NAMES` of its account tells of it: no server that answers has a copy. */
  | 'named';

/**
 * Each copy counts the consumers that live with it. Those with one copy of their own may live with a follower, so that
 * the leader's count may lack most of them (measured on 2.9.10, 2.10.27 and 2.15.1: 1 of 7).
 */
export interface ConsumerCount {
  readonly count: number;
  /** Every copy has named as many consumers as it counts. Otherwise there are at least so many. */
  readonly complete: boolean;
}

export interface StreamModel {
  readonly key: StreamKey;
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  readonly source: StreamProvenance;
  readonly health: StreamHealth;
  /** Why its servers do not run it, in their words: one of them is older than what made it, for example. */
  readonly offline: string | null;
  readonly intake: IntakeStatus;
  /** Of the worse of both: see `conditionOf`. */
  readonly mark: HealthMark;
  readonly cluster: ClusterName | null;
  /** Configured copies; `null` until the configuration is known. */
  readonly configuredReplicas: number | null;
  readonly config: ReportedStreamConfig | null;
  readonly group: RaftGroup;
  readonly replicas: readonly ReplicaModel[];
  /** How many more servers with a copy may fail before writing stops. `null`: not known. */
  readonly spare: number | null;
  /** The leader's state; without one the most advanced answering copy's; for an unreachable stream the last known. */
  readonly state: StreamState | null;
  /** On all copies; `null` while no copy was reported. */
  readonly consumers: ConsumerCount | null;
  /** When `state` was received; earlier by up to two polls while nothing changes, so that a quiet row stays the same object. */
  readonly asOf: LocalMs | null;
  readonly created: ServerMs | null;
  readonly mirror: SourceFacts | null;
  readonly sources: readonly SourceFacts[];
}

export interface ConsumerModel {
  readonly key: ConsumerKey;
  readonly stream: StreamKey;
  readonly name: ConsumerName;
  /** Another one of the same name was created at another moment. */
  readonly created: ServerMs | null;
  readonly config: ReportedConsumerConfig | null;
  readonly group: RaftGroup;
  readonly replicas: readonly ReplicaModel[];
  readonly mark: HealthMark;
  readonly delivery: DeliveryStatus;
  /** Positions as the leader (else any answering copy) reports them. */
  readonly delivered: ConsumerPosition;
  readonly ackFloor: ConsumerPosition;
  readonly ackPending: Count;
  readonly redelivered: Count;
  readonly waiting: Count;
  /** `null` without an answering leader: followers do not know it. */
  readonly pending: Count | null;
  readonly pushBound: boolean;
  readonly paused: boolean;
  readonly asOf: LocalMs;
}

export interface AccountModel {
  readonly id: AccountId;
  readonly name: string;
  readonly access: AccountAccess;
  /**
   * `complete`: every stream is known. `reading`: not all servers have told theirs yet. `unknown`: a server is silent and the
   * account cannot be asked.
   */
  readonly streams: 'complete' | 'reading' | 'unknown';
}
