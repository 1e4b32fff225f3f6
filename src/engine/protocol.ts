import type { AccountQueryFailure, AccountQueryRequest } from '../domain/account/queries/queries';
import type { ActivityRow } from '../domain/actions/audit/activity';
import type { AdvisoryCoverage } from '../domain/actions/audit/advisory-coverage';
import type { AuditEntry } from '../domain/actions/audit/entry';
import type { FailedMessage } from '../domain/actions/audit/failed-message';
import type { Command, ConfirmedPlan, Outcome, Plan } from '../domain/actions/commands/command';
import type { EvacuationRefusal, EvacuationRequest, EvacuationRun } from '../domain/actions/evacuation/evacuation';
import type { EditRefusal, ListEdit } from '../domain/actions/expected/edit';
import type { ExpectedAsset, ExpectedStatus } from '../domain/actions/expected/rows';
import type { AccountId, StreamKey } from '../domain/base/ids';
import type { DurationMs, LocalMs } from '../domain/base/time';
import type { Loss } from '../domain/cluster/losses/loss';
import type { AccountList } from '../domain/cluster/model/account-usage';
import type { ClientList, ClientQuery } from '../domain/cluster/model/client-list';
import type { Incident, ProblemCount, TriageRequest } from '../domain/cluster/diagnosis/incident';
import type { IncidentRecord } from '../domain/cluster/incidents/incident';
import type { LagBoard, LagSeries } from '../domain/cluster/lag/lag-model';
import type { LeaderHistory } from '../domain/cluster/meta/leader-history';
import type {
  AccountModel,
  ConsumerModel,
  MetaGroup,
  RoundModel,
  ServerModel,
  StreamModel,
} from '../domain/cluster/model/cluster-model';
import type { PollFailure } from '../domain/cluster/model/server-poll';
import type { Summary } from '../domain/cluster/model/summary';
import type { RaftLog } from '../domain/cluster/raft-log/raft-log';
import type { TopologyModel } from '../domain/cluster/topology/topology-model';
import type { ConsumerRow } from '../domain/cluster/trends/consumer-row';
import type { ConsumersBehind } from '../domain/cluster/trends/consumers-behind';
import type { RowTrend, Trend, TrendQuery } from '../domain/cluster/trends/trend';
import type { ConnectionState } from '../domain/replies/observation';
import type { AccessReport, AccountConnectionInfo } from '../domain/session/access/account-route';
import type { Credentials } from '../domain/session/access/credentials';
import type { ConnectProblem, OpError } from '../domain/session/access/errors';
import type { AccountSignIn, Identity } from '../domain/session/access/identity';
import type { Person } from '../domain/session/access/roles';
import type { AuditTarget } from '../domain/session/installation/audit-target';
import type { ClusterTag } from '../domain/session/installation/served-clusters';
import type { Thresholds } from '../domain/session/installation/thresholds';
import type { MoveChoices, MovePlan, MoveRefusal, MoveRequest, MoveRun } from '../domain/streaming/move/move';
import type { FoundSystem, StreamingSignIn, StreamingSystem } from '../domain/streaming/system/system';
import type { Result } from '../lib/result';

/** Increment on every incompatible change. A page and an engine from different builds must not communicate. */
export const protocolVersion = 1;

/** Messages from the page. All are structured-clonable. */
export type ToEngine =
  | RequestMessage
  | { readonly type: 'abort'; readonly id: number }
  | { readonly type: 'watch'; readonly id: number; readonly topic: TopicName; readonly filter: TopicFilter }
  | { readonly type: 'unwatch'; readonly id: number }
  | { readonly type: 'visible'; readonly on: boolean }
  /** The page has applied `n` patches. At most two are ever unacknowledged. */
  | { readonly type: 'credit'; readonly n: number };

export interface RequestMessage {
  readonly type: 'req';
  readonly id: number;
  readonly op: OpName;
  readonly args: unknown;
  /** Set on a read that the page repeats at this interval. Pages that repeat the same read share one request. */
  readonly every?: DurationMs;
}

/** Messages from the engine. Any message counts as a sign of life. */
export type FromEngine =
  | HelloMessage
  | { readonly type: 'res'; readonly id: number; readonly ok: true; readonly value: unknown }
  | { readonly type: 'res'; readonly id: number; readonly ok: false; readonly error: OpError }
  /** The request's action has been sent to the servers. The outcome follows in `res`. */
  | { readonly type: 'sent'; readonly id: number }
  | PatchMessage
  /** The service has refused a watch. No patch follows, so its rows stay unknown. */
  | { readonly type: 'unwatched'; readonly watch: number; readonly error: OpError }
  | { readonly type: 'beat'; readonly seq: number; readonly at: LocalMs; readonly link: ConnectionState }
  | { readonly type: 'fault'; readonly what: string }
  | { readonly type: 'status'; readonly status: EngineStatus };

interface HelloMessage {
  readonly type: 'hello';
  readonly protocol: number;
  readonly build: string;
  readonly entry: EngineEntry;
  /** Sent by the service only. */
  readonly cluster?: ClusterTag;
  /** Only from the service. */
  readonly person?: Person;
}

/** Bytes of one of a page's files. `end` is exclusive. */
export interface FileRange {
  readonly file: number;
  readonly start: number;
  readonly end: number;
}

/**
 * How the service reads a file that the user has chosen in a page. A request carries only a reference to the file. The
 * service asks for the bytes when it needs them, and the page sends them over HTTP, so they never delay other messages.
 */
export type FileMessage =
  /** The page is to PUT these bytes to `address`. */
  | { readonly type: 'read'; readonly range: FileRange; readonly address: string }
  /** The service no longer refers to this file. */
  | { readonly type: 'release'; readonly file: number };

/** The page's response to a `read` that failed. */
export interface UnreadableMessage {
  readonly type: 'unreadable';
  readonly address: string;
}

export type EngineEntry = 'full' | 'read';

/** Changed rows of one watch. A new `epoch` or a gap in `seq` means: drop everything, a snapshot follows. */
export interface PatchMessage {
  readonly type: 'patch';
  readonly watch: number;
  readonly topic: TopicName;
  readonly epoch: number;
  readonly seq: number;
  /** Total rows in the topic once all batches of this change have arrived. */
  readonly count: number;
  readonly rows: readonly { readonly handle: number; readonly row: unknown }[];
  readonly gone: readonly number[];
  /** False while further batches of the same change follow. */
  readonly last: boolean;
}

/** Row type of each topic. `cluster` and `topology` have exactly one row. */
export interface Topics {
  readonly cluster: ClusterRow;
  readonly servers: ServerModel;
  readonly streams: StreamModel;
  /** The first screenful of the stream list, which is shown while a long list is still on its way. */
  readonly firstStreams: StreamModel;
  /**
   * The consumers of the stream in the filter, or of all streams. While watched, the engine polls their accounts'
   * details.
   */
  readonly consumers: ConsumerModel;
  /** The same consumers as small rows with their trends. Watching all of them only shortens the usual poll's period. */
  readonly consumerList: ConsumerRow;
  /** One row. Watching it adds no poll. */
  readonly consumersBehind: ConsumersBehind;
  /** At most one row: the history that the filter's `trend` selects. */
  readonly trend: Trend;
  /** One row for each subject of the kind in the filter's `trend`. */
  readonly rowTrends: RowTrend;
  readonly activity: ActivityRow;
  /** One row for each account. While watched, the engine checks those from which it has not heard lately. */
  readonly advisoryCoverage: AdvisoryCoverage;
  /** Of the consumers of the stream in the filter. */
  readonly failedMessages: FailedMessage;
  /** What is wrong now or was just resolved, one row for each cause. Includes advice. */
  readonly incidents: Incident;
  /** The latest outages, and times in which a server was down. */
  readonly incidentRecords: IncidentRecord;
  /** One row. */
  readonly expectedStatus: ExpectedStatus;
  /** The expected assets, and those that exist beside them. Empty without a list. */
  readonly expectedAssets: ExpectedAsset;
  readonly losses: Loss;
  /** Actions requested from this browser or through this service, and their outcomes. */
  readonly audit: AuditEntry;
  /** The leader history of each meta group. */
  readonly leaderships: LeaderHistory;
  /** At most one row: this engine's current or most recent evacuation. */
  readonly evacuation: EvacuationRun;
  /** One row. Requires a stream in the filter. While watched, the engine polls the log of its Raft group. */
  readonly raftLog: RaftLog;
  /** One row: the lagging replicas, worst first. */
  readonly lag: LagBoard;
  /** Lag over time, for the replicas of the stream in the filter or else the worst on the board. */
  readonly lagHistory: LagSeries;
  /** The engine polls the links between servers only while this is watched. */
  readonly topology: TopologyModel;
}
export type TopicName = keyof Topics;
export interface TopicFilter {
  readonly stream?: StreamKey;
  readonly trend?: TrendQuery;
}

/** What every screen needs. It is small, and sent in full when any part changes. */
export interface ClusterRow {
  /** The cluster's name, made safe for URLs. Two clusters may share it. */
  readonly key: string;
  /**
   * Key of the per-tab data that the page stores for this specific cluster. `null`: the cluster is not identified yet.
   */
  readonly store: string | null;
  readonly name: string;
  /** Set if all topics are about this account alone. */
  readonly tenant?: AccountId;
  readonly now: LocalMs;
  readonly link: ConnectionState;
  readonly metas: readonly MetaGroup[];
  readonly accounts: readonly AccountModel[];
  readonly rounds: readonly RoundModel[];
  /** `null` until the rules are loaded. */
  readonly problems: ProblemCount | null;
  readonly summary: Summary;
}

export interface EngineStatus {
  readonly link: ConnectionState;
  /** Name of the connected server, or `null` if there is none. */
  readonly connectedTo: string | null;
  readonly identity: Identity | null;
  readonly problem: ConnectProblem | null;
  readonly nextAttemptIn: DurationMs | null;
  readonly traffic: { readonly requests: number; readonly bytesIn: number; readonly undecodable: number };
  /** What is missing from this browser's audit log. `null` or omitted: nothing. */
  readonly auditLog?: {
    /** Number of actions from this page that are not stored yet. */
    readonly unwritten: number;
    /** Earlier actions have not been loaded yet. */
    readonly isUnread: boolean;
  } | null;
}

/** The installation's settings, which apply to every session. */
export interface InstallationSettings {
  /** Account prefix pattern for `$JS.API` imports. */
  readonly accountPrefix: string;
  /** Where actions are recorded besides this browser. Default: nowhere. */
  readonly audit?: AuditTarget | null;
  /** Makes this page read-only regardless of the user's permissions. See `Identity.readOnly`. */
  readonly readOnly?: boolean;
  readonly thresholds?: Thresholds;
}

export interface ConnectRequest extends InstallationSettings {
  /** `ws:` or `wss:` URLs without credentials. */
  readonly urls: readonly string[];
  readonly credentials: Credentials;
  readonly inboxPrefix: string | null;
  /** A user who cannot see the cluster sees its own account, instead of being refused. */
  readonly asTenant?: true;
}

/** Maps each operation to its arguments and result. Both sides take their types from here. */
export interface Ops {
  readonly connect: { readonly args: ConnectRequest; readonly value: Identity };
  /** Signs in again after an engine crash, with the sealed credentials that only an engine can decrypt. */
  readonly reconnectSealed: { readonly args: SealedCredentials; readonly value: Identity };
  /** Returns the current credentials, sealed. `null` if the browser has no key store. */
  readonly seal: { readonly args: null; readonly value: SealedCredentials | null };
  readonly disconnect: { readonly args: null; readonly value: null };
  /** The public key of an NKey that lasts as long as this engine. It signs for the JWTs that are issued for it. */
  readonly frameKey: { readonly args: null; readonly value: string };
  /** Moves the session to newer credentials of the same user, without a break. Only after `frameKey`. */
  readonly renew: { readonly args: Credentials; readonly value: null };
  /**
   * Updates the installation settings. A different account prefix needs a new sign-in, so the update is then ignored.
   */
  readonly settings: { readonly args: InstallationSettings; readonly value: null };
  readonly refresh: { readonly args: null; readonly value: null };
  /** The intake log, as JSON lines without credentials. */
  readonly recording: { readonly args: null; readonly value: string };
  readonly planCommand: { readonly args: Command; readonly value: Plan };
  readonly runCommand: { readonly args: ConfirmedPlan; readonly value: Outcome };
  /** How each account's API is reached. */
  readonly accountAccess: { readonly args: null; readonly value: AccessReport };
  /** Opens a connection for an account, in addition to the main one. It is kept in memory until the session ends. */
  readonly connectAccount: { readonly args: AccountSignIn; readonly value: AccountConnectionInfo };
  readonly disconnectAccount: { readonly args: AccountId; readonly value: null };
  /** Connections, and the usage and limits of accounts. The servers are polled on each call. */
  readonly clients: { readonly args: ClientQuery; readonly value: Result<ClientList, PollFailure> };
  readonly accounts: { readonly args: null; readonly value: Result<AccountList, PollFailure> };
  /** Runs one of the `AccountQueries`, which read the content of an account's streams. */
  readonly accountQuery: { readonly args: AccountQueryRequest; readonly value: Result<unknown, AccountQueryFailure> };
  /** Acknowledges, mutes or accepts an incident. */
  readonly triage: { readonly args: TriageRequest; readonly value: null };
  /** Changes the list of expected assets. `null`: success. */
  readonly editExpected: { readonly args: ListEdit; readonly value: EditRefusal | null };
  /** `null`: success. */
  readonly evacuate: { readonly args: EvacuationRequest; readonly value: EvacuationRefusal | null };
  /** The NATS Streaming systems that are found in this cluster, and the names of those that are connected. */
  readonly findStreaming: {
    readonly args: null;
    readonly value: { readonly found: readonly FoundSystem[]; readonly connected: readonly string[] };
  };
  /** The latest picture of the system with this name, which is polled for as long as this is repeated. */
  readonly streamingSystem: { readonly args: string; readonly value: StreamingSystem | null };
  /** Replaces the system of the same name. It is kept in memory until the session ends. */
  readonly connectStreaming: { readonly args: StreamingSignIn; readonly value: null };
  readonly disconnectStreaming: { readonly args: string; readonly value: null };
  readonly planMove: { readonly args: MoveChoices; readonly value: Result<MovePlan, MoveRefusal> };
  /** `null`: success. */
  readonly controlMove: { readonly args: MoveRequest; readonly value: MoveRefusal | null };
  readonly moveRun: { readonly args: null; readonly value: MoveRun | null };
}
export type OpName = keyof Ops;

export interface SealedCredentials {
  /** Name of the key in the key store. */
  readonly keyName: string;
  readonly iv: Uint8Array;
  readonly data: Uint8Array;
}
