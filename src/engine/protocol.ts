import type { TopicName } from '#contract/contract.ts';
import type { ConsumerKey, ServerName, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import type { TrendQuery } from '#domain/cluster/trends/trend.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { ConnectProblem, OpError } from '#domain/session/access/errors.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import type { Person } from '#domain/session/access/roles.ts';
import type { ClusterTag } from '#domain/session/installation/served-clusters.ts';

/** Increment on every incompatible change. A page and an engine from different builds must not communicate. */
export const protocolVersion = 1;

/** Messages from the page. All are structured-clonable. */
export type ToEngine =
  | RequestMessage
  | { readonly type: 'abort'; readonly id: number }
  | { readonly type: 'watch'; readonly id: number; readonly topic: TopicName; readonly filter: TopicFilter }
  | { readonly type: 'unwatch'; readonly id: number }
  | { readonly type: 'visible'; readonly on: boolean }
  /** The page has applied `n` patches. Only a few are ever unacknowledged. */
  | { readonly type: 'credit'; readonly n: number };

export interface RequestMessage {
  readonly type: 'req';
  readonly id: number;
  readonly op: string;
  readonly args: unknown;
  /** Set on a read that the page repeats at this interval. Pages that repeat the same read share one request. */
  readonly every?: DurationMs;
  /** Stands in for `every` on a read that pages cannot share. */
  readonly isRepeat?: boolean;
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

export interface TopicFilter {
  readonly server?: ServerName;
  readonly stream?: StreamKey;
  /** The name of one of that stream's consumers. */
  readonly consumer?: string;
  /** The consumers whose rows are in view. */
  readonly onScreen?: readonly ConsumerKey[];
  readonly trend?: TrendQuery;
  readonly history?: HistoryQuery;
  readonly run?: string;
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
  /** The audit log's entries from before this time are left out. */
  readonly auditCutAt?: LocalMs;
  /** The key of the cluster whose history and audit log the service shows while it has no session. */
  readonly historyOf?: string;
}
