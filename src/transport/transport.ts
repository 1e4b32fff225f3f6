import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import type { ProblemCause } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import type { ServerLink } from './link.ts';
import type { Subject } from './subject.ts';

/** One connection to the cluster, over whichever of its URLs responds. Survives the loss of sockets and servers. */
export interface Transport {
  /** The servers' monitoring ports stand in for the system account: they answer its reads, and send no events. */
  readonly isMonitoring?: true;
  /** Only `live` means that the server responds. An open socket is not enough. */
  readonly state: ConnectionState;
  /** The current socket's server, from its INFO. `null` while there is no socket. */
  readonly server: ConnectedServer | null;
  /** The current socket, only for `account-client`. `null` while there is none. */
  readonly link: ServerLink | null;
  /** Why the state is `refused` or `reconnecting`. `null` while the connection is healthy. */
  readonly problem: LinkProblem | null;
  /** Time until the next dial attempt. `null` while none is scheduled. */
  readonly nextAttemptIn: DurationMs | null;
  /** Set if the socket has met its account's limit on subscriptions: the subjects that therefore do not arrive. */
  readonly givenUp?: readonly Subject[] | null;
  /** Calls `listener` for each request that got a reply, before its sender sees that. */
  readonly onAnswered?: (listener: (request: AnsweredRequest) => void) => Unsubscribe;
  /** Calls `listener` after each change of `state`. Returns an unsubscribe function. */
  onState(listener: (state: ConnectionState) => void): Unsubscribe;
  /**
   * Sends a request to all subscribers of a subject and collects replies until `expect` is met or `deadlineMs` has
   * passed. Fewer replies than expected is a success; none at all is an error.
   */
  gather(subject: Subject, body: string, options: GatherOptions): Promise<Result<Gathered, TransportError>>;
  /** Requests one reply. For reads only: see {@link Transport.sendChange}. */
  request(subject: Subject, body: string, options: RequestOptions): Promise<Result<Reply, TransportError>>;
  /**
   * Sends a request that changes something, once and without retries. Fails with `notLive` unless the connection is
   * live. `outcomeUnknown` means that it was sent but its result is unknown. Returns the last reply if `expect` asks
   * for several.
   */
  sendChange(subject: Subject, body: string, options: ChangeOptions): Promise<Result<Reply, TransportError>>;
  /** Subscribes until unsubscribed, across reconnects. Under a limit, the latest subscriptions are given up first. */
  subscribe(subject: Subject, handler: SubscriptionHandler): Unsubscribe;
  /** Creates a new reply subject. */
  inbox(): Subject;
  /** Opens one more socket to the current server, as the same user. It never reconnects, and its caller drops it. */
  readonly dialAnother?: (signal: AbortSignal) => Promise<Result<ServerLink, LinkProblem>> | undefined;
  /** Drops the current socket and tries the next URL immediately. For a server that responds only to PING. */
  redial(): void;
  /**
   * Moves to other credentials of the same user without a change of `state`. Requests under way finish on the old
   * socket. Fails only if the server refuses the credentials, in which case the old ones stay.
   */
  renew(credentials: Credentials): Promise<Result<null, LinkProblem>>;
  /** The round-trip time of a PING, or why there was no response. */
  rtt(): Promise<Result<DurationMs, TransportError>>;
  /** Closes the transport. Pending requests fail with `closed`. */
  close(): void;
  traffic(): Traffic;
}

export type Unsubscribe = () => void;

export interface AnsweredRequest {
  readonly subject: Subject;
  readonly body: Uint8Array;
  readonly replies: readonly Reply[];
}

export interface ConnectedServer {
  /** The URL as it was configured. */
  readonly url: string;
  readonly name: string;
  readonly id: string;
  readonly version: string;
  /** This connection's `cid` on the server. Omitted if the server does not report it. */
  readonly clientId?: number;
  readonly cluster?: string;
  /** Its JetStream domain, which may be empty. Omitted if it has no JetStream. */
  readonly domain?: string;
  /** This connection signed in with a token. */
  readonly gotToken?: true;
}

export interface RequestOptions {
  /** Measured from the call. Time in which this process or its link was busy does not count: see `deadline.ts`. */
  readonly deadlineMs: DurationMs;
  /**
   * Requests a compressed reply. Only for large ones (above about 50 KiB), because it costs server CPU. Without it
   * nothing is decompressed, since a stored message's headers come from its publisher.
   */
  readonly gzip?: boolean;
  readonly signal?: AbortSignal;
}

export interface GatherOptions extends RequestOptions {
  /**
   * Ends the gather early: a number of replies, or a function that is called with each reply and returns true for the
   * last.
   */
  readonly expect?: number | ((reply: Reply) => boolean);
  /**
   * Ends the gather this long after the latest reply. For initial discovery only: under load, live servers have
   * responded 300 ms apart.
   */
  readonly quietMs?: DurationMs;
  /** `expect` does all that is needed with each reply, so only the last is kept. */
  readonly keepsLast?: true;
  /** Abort this to end the gather with the replies received so far. */
  readonly enough?: AbortSignal;
  /** Added to the deadline for distant servers. Asked again after each reply. */
  readonly extraMs?: () => DurationMs;
  /** Takes the replies that arrive in the 10 s after the end, if by then `isPossible` says that there may be some. */
  readonly late?: { readonly isPossible: () => boolean; readonly take: (reply: Reply) => void };
}

/** A change cannot be aborted once it is sent, so it takes no signal. */
export type ChangeOptions = Pick<GatherOptions, 'deadlineMs' | 'expect' | 'quietMs'>;

export interface Reply {
  readonly subject: string;
  /** Decompressed. */
  readonly payload: Uint8Array;
  /** The headers as they were received, from `NATS/1.0` to the empty line. Omitted if there are none. */
  readonly headerBlock?: Uint8Array | undefined;
  /** Arrival time, before decompression. */
  readonly receivedAt: LocalMs;
}

export interface Gathered {
  /** In order of arrival; at least one, unless all were damaged. */
  readonly replies: readonly Reply[];
  /** Replies that arrived but could not be decompressed. Their servers did respond. */
  readonly damaged: readonly UnpackError[];
  /** Whether `expect` was met. Always false without it. */
  readonly complete: boolean;
  /** The connection was not live throughout, so a missing reply proves nothing about a server. */
  readonly interrupted: boolean;
  readonly startedAt: LocalMs;
  readonly endedAt: LocalMs;
}

export interface SubscriptionHandler {
  readonly message: (message: Reply) => void;
  /** The server denied the subscription. Called on every connect or reconnect where that happens. */
  readonly refused?: () => void;
}

export type UnpackError =
  /** Exceeds the size limit once decompressed. */
  | { readonly code: 'tooLarge'; readonly limitBytes: number }
  /** The payload does not match the encoding in its headers. */
  | { readonly code: 'damaged' };

export type TransportError =
  | UnpackError
  /** There is no connection: nothing was sent. */
  | { readonly code: 'notConnected' }
  /** A change was requested while the connection was not live: nothing was sent. */
  | { readonly code: 'notLive'; readonly state: ConnectionState }
  /** The server reports that the subject has no subscriber. */
  | { readonly code: 'noResponders' }
  /** The user lacks the permission. */
  | { readonly code: 'denied'; readonly operation: 'publish' | 'subscribe' }
  /** The request exceeds the server's maximum payload: nothing was sent. */
  | { readonly code: 'requestTooLarge'; readonly limitBytes: number }
  /** No reply before the deadline, although the connection stayed live. */
  | { readonly code: 'timeout' }
  /** No reply, and the connection was not live throughout. */
  | { readonly code: 'interrupted' }
  /** A change was sent but got no reply. Re-read the state; never resend it automatically. */
  | { readonly code: 'outcomeUnknown' }
  | { readonly code: 'aborted' }
  | { readonly code: 'closed' };

export interface Traffic {
  readonly requests: number;
  /** Payload bytes as received, before decompression. */
  readonly bytesIn: number;
}

/** Structurally the engine's connect request, plus options that have defaults. */
export interface ConnectOptions {
  /** Tried in this order. In a browser only `ws:` and `wss:`. */
  readonly urls: readonly string[];
  readonly credentials: Credentials;
  /** Prefix of reply subjects. `null`: `_INBOX`. */
  readonly inboxPrefix: string | null;
  /** The name under which servers report the connection. Default: `conclave`. */
  readonly clientName?: string;
  /**
   * Time limit for one dial, from opening the socket to completed authentication. Short, so that a frozen host causes
   * little delay. Default: 2000, and 6000 on a link that proves too slow for that.
   */
  readonly dialTimeoutMs?: DurationMs;
  /**
   * Interval between PINGs. The link is stale 2000 ms after an unanswered one, and dropped 3000 ms later. Default:
   * 10,000.
   */
  readonly pingIntervalMs?: DurationMs;
  /** Maximum size of one decompressed reply. Default: 64 MiB. */
  readonly maxReplyBytes?: number;
  /** It carries the contents of streams, and gives way to the service's other connections. */
  readonly isBulk?: boolean;
}

export type LinkProblemCode =
  | 'invalidUrl'
  | 'mixedContent'
  | 'blockedByPolicy'
  | 'unreachable'
  | 'wrongPassword'
  | 'badCredentials'
  | 'expiredCredentials'
  | 'connectionLimit'
  | 'noReply'
  | 'unknown';

/** Why a connection failed or ended. Its codes are a subset of the engine's `ConnectProblemCode`. */
export interface LinkProblem {
  readonly code: LinkProblemCode;
  readonly cause?: ProblemCause;
  readonly url: string | null;
  /** Short text from the server or the client library, with credentials removed. */
  readonly detail: string | null;
}
