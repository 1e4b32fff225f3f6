import type { NatsConnection } from 'nats.ws';
import type { DurationMs } from '#domain/base/time.ts';
import type { Result } from '#lib/result.ts';
import type { Subject } from './subject.ts';
import type { ConnectedServer, LinkProblem, Unsubscribe, Reply } from './transport.ts';

/** One authenticated socket to one server. It ends once and never reconnects. */
export interface ServerLink {
  readonly server: ConnectedServer;
  /** The largest message that the server accepts, in bytes. */
  readonly maxPayload: number;
  /** The client library's own connection, for the client operations in `account-client`. */
  readonly native: NatsConnection | null;
  /** Not for pulled messages, which arrive under their own subjects. */
  readonly sharedInbox?: { readonly isDenied?: boolean; open(handler: LinkHandler): ReplyInbox | null };
  /** The server has refused a subscription on this link, because the connection had as many as it may. */
  readonly isLimited: boolean;
  /** Calls `listener` for each such refusal. The server does not say which subscription it was. */
  onLimit(listener: () => void): Unsubscribe;
  publish(message: Outgoing): void;
  subscribe(subject: Subject, handler: LinkHandler): Unsubscribe;
  /** Resolves when a PING is answered. Rejects if the link ends first. */
  ping(): Promise<void>;
  /** Number of socket messages so far. Grows whenever the server sends anything, even part of a reply. */
  receivedCount(): number;
  /** Calls `listener` with the subject of each denied publish. */
  onDenied(listener: (subject: string) => void): Unsubscribe;
  /** Calls `listener` once when the link ends, or immediately if it already has. `null`: no reason was given. */
  onEnd(listener: (problem: LinkProblem | null) => void): Unsubscribe;
  /** Ends the link without waiting for the server. */
  drop(): void;
}

export interface ReplyInbox {
  readonly subject: Subject;
  readonly close: Unsubscribe;
  /** It counts towards the limit on subscriptions. */
  readonly isSubscription?: true;
}

export interface Outgoing {
  readonly subject: Subject;
  readonly body: Uint8Array;
  readonly reply: Subject;
  readonly gzip: boolean;
}

export interface LinkHandler {
  readonly message: (message: LinkMessage) => void;
  /** The server denied the subscription. */
  readonly denied: () => void;
}

/** As received, so the payload may still be compressed. */
export interface LinkMessage extends Omit<Reply, 'receivedAt'> {
  /** The server's "no responders" status instead of a reply. */
  readonly noResponders: boolean;
}

/** Opens a socket and authenticates. Gives up after `timeoutMs`, or when the signal aborts. */
export type Dial = (
  url: string,
  options: { readonly timeoutMs: DurationMs; readonly signal: AbortSignal },
) => Promise<Result<ServerLink, LinkProblem>>;
