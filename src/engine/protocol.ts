import type { AccountQueryFailure, AccountQueryRequest } from '../domain/account/queries/queries';
import type { AuditEntry } from '../domain/actions/audit/entry';
import type { ClientList } from '../domain/actions/commands/clients';
import type { Command, Outcome, Plan } from '../domain/actions/commands/command';
import type { EvacuationRefusal, EvacuationRequest, EvacuationRun } from '../domain/actions/evacuation/evacuation';
import type { AccountId, ServerId, StreamKey } from '../domain/base/ids';
import type { DurationMs, LocalMs } from '../domain/base/time';
import type { LagBoard, LagSeries } from '../domain/cluster/lag/lag-model';
import type { LeaderHistory } from '../domain/cluster/meta/leader-history';
import type { ActivityRow } from '../domain/cluster/model/activity';
import type {
  AccountModel,
  ConsumerModel,
  MetaGroup,
  RoundModel,
  ServerModel,
  StreamModel,
} from '../domain/cluster/model/cluster-model';
import type { Finding } from '../domain/cluster/model/finding';
import type { Summary } from '../domain/cluster/model/summary';
import type { RaftLog } from '../domain/cluster/raft-log/raft-log';
import type { TopologyModel } from '../domain/cluster/topology/topology-model';
import type { ConnectionState } from '../domain/replies/observation';
import type { AccessReport, AccountConnectionInfo } from '../domain/session/access/account-route';
import type { Credentials } from '../domain/session/access/credentials';
import type { ConnectProblem, OpError } from '../domain/session/access/errors';
import type { AccountSignIn, Identity } from '../domain/session/access/identity';
import type { AuditTarget } from '../domain/session/installation/audit-target';
import type { Result } from '../lib/result';

/** Raised with every incompatible change; a page and an engine of different builds must not talk. */
export const protocolVersion = 1;

/** Messages of the page. Everything is structured-clonable. */
export type ToEngine =
  | { readonly type: 'req'; readonly id: number; readonly op: OpName; readonly args: unknown }
  | { readonly type: 'abort'; readonly id: number }
  | { readonly type: 'watch'; readonly id: number; readonly topic: TopicName; readonly filter: TopicFilter }
  | { readonly type: 'unwatch'; readonly id: number }
  | { readonly type: 'visible'; readonly on: boolean }
  /** The page has applied that many patches. At most two are ever unacknowledged. */
  | { readonly type: 'credit'; readonly n: number };

/** Messages of the engine. Any message counts as a sign of life. */
export type FromEngine =
  | { readonly type: 'hello'; readonly protocol: number; readonly build: string; readonly entry: EngineEntry }
  | { readonly type: 'res'; readonly id: number; readonly ok: true; readonly value: unknown }
  | { readonly type: 'res'; readonly id: number; readonly ok: false; readonly error: OpError }
  /** The change of that request is on its way to the servers; what came of it follows with `res`. */
  | { readonly type: 'sent'; readonly id: number }
  | PatchMessage
  | { readonly type: 'beat'; readonly seq: number; readonly at: LocalMs; readonly link: ConnectionState }
  | { readonly type: 'fault'; readonly what: string }
  | { readonly type: 'status'; readonly status: EngineStatus };

export type EngineEntry = 'full' | 'read';

/** Changed rows of one watch. A new `epoch` or a gap in `seq` means: drop everything, a snapshot follows. */
export interface PatchMessage {
  readonly type: 'patch';
  readonly watch: number;
  readonly topic: TopicName;
  readonly epoch: number;
  readonly seq: number;
  /** Rows that the whole topic has once all batches of this change have arrived. */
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
  /** Of the stream in the filter, else of all; the engine polls the details of their accounts while watched. */
  readonly consumers: ConsumerModel;
  readonly activity: ActivityRow;
  /** Changes that were asked for from this browser, and what came of them. */
  readonly audit: AuditEntry;
  /** Who led each meta group since the engine looks. */
  readonly leaderships: LeaderHistory;
  /** One row at most: the evacuation that this engine drives, or drove last. */
  readonly evacuation: EvacuationRun;
  /** One row. Needs a stream in the filter; the engine asks its group for its log while watched. */
  readonly raftLog: RaftLog;
  /** One row: copies that are behind, the worst first. */
  readonly lag: LagBoard;
  /** How far behind over time: the copies of the stream in the filter, else the worst of the board. */
  readonly lagHistory: LagSeries;
  /** The engine asks for the links between servers only while this is watched. */
  readonly topology: TopologyModel;
}
export type TopicName = keyof Topics;
export interface TopicFilter {
  readonly stream?: StreamKey;
}

/** What every screen needs: small, sent whole when any of it changed. */
export interface ClusterRow {
  /** The cluster in addresses: its name, made safe. Two clusters may share it. */
  readonly key: string;
  /** What the page keeps for its tab of this very cluster is kept under this key. `null`: not yet known which one it is. */
  readonly store: string | null;
  readonly name: string;
  readonly now: LocalMs;
  readonly link: ConnectionState;
  readonly metas: readonly MetaGroup[];
  readonly accounts: readonly AccountModel[];
  readonly rounds: readonly RoundModel[];
  readonly findings: readonly Finding[];
  readonly summary: Summary;
}

export interface EngineStatus {
  readonly link: ConnectionState;
  /** Server the connection is with, by name; `null` while none. */
  readonly connectedTo: string | null;
  readonly identity: Identity | null;
  readonly problem: ConnectProblem | null;
  readonly nextAttemptIn: DurationMs | null;
  readonly traffic: { readonly requests: number; readonly bytesIn: number; readonly undecodable: number };
  /** What the journal of this browser lacks; `null`, or left out: nothing. */
  readonly auditLog?: {
    /** Changes made here that it does not have. */
    readonly unwritten: number;
    /** Those made earlier are not known yet. */
    readonly isUnread: boolean;
  } | null;
}

/** What the installation of the page says of every login. */
export interface InstallationSettings {
  /** Account prefix pattern for `$JS.API` imports. */
  readonly accountPrefix: string;
  /** Where changes are written down beside this browser; none unless told. */
  readonly audit?: AuditTarget | null;
  /** Nothing is to be changed from this page, whatever the login may: see `Identity.readOnly`. */
  readonly readOnly?: boolean;
}

export interface ConnectRequest extends InstallationSettings {
  /** `ws:` or `wss:` URLs without credentials. */
  readonly urls: readonly string[];
  readonly credentials: Credentials;
  readonly inboxPrefix: string | null;
}

/** Request operations: name to arguments and value. Both sides take their types from here. */
export interface Ops {
  readonly connect: { readonly args: ConnectRequest; readonly value: Identity };
  /** Log in again after an engine crash with the copy that only an engine can open. */
  readonly reconnectSealed: { readonly args: SealedCredentials; readonly value: Identity };
  /** A sealed copy of the login in use; `null` where the browser offers no key store. */
  readonly seal: { readonly args: null; readonly value: SealedCredentials | null };
  readonly disconnect: { readonly args: null; readonly value: null };
  /** What the installation says now. Another way to accounts needs another login: then nothing is taken over. */
  readonly settings: { readonly args: InstallationSettings; readonly value: null };
  readonly refresh: { readonly args: null; readonly value: null };
  /** The log of everything taken in, as JSON lines without credentials. */
  readonly recording: { readonly args: null; readonly value: string };
  readonly planCommand: { readonly args: Command; readonly value: Plan };
  readonly runCommand: { readonly args: Plan; readonly value: Outcome };
  /** How the API of each account is reached. */
  readonly accountAccess: { readonly args: null; readonly value: AccessReport };
  /** Logs in to an account of its own, beside the login in use. Kept in memory until that ends. */
  readonly connectAccount: { readonly args: AccountSignIn; readonly value: AccountConnectionInfo };
  readonly disconnectAccount: { readonly args: AccountId; readonly value: null };
  /** Clients of a server, asked for at each call; `null`: it does not answer. */
  readonly clients: { readonly args: ServerId; readonly value: ClientList | null };
  /** What is in an account's streams: the questions of `InsideOps`, with values of theirs. */
  readonly inside: { readonly args: AccountQueryRequest; readonly value: Result<unknown, AccountQueryFailure> };
  /** `null`: done as asked. */
  readonly evacuate: { readonly args: EvacuationRequest; readonly value: EvacuationRefusal | null };
}
export type OpName = keyof Ops;

export interface SealedCredentials {
  /** In the key store. */
  readonly keyName: string;
  readonly iv: Uint8Array;
  readonly data: Uint8Array;
}
