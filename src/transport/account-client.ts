import type { Msg, MsgHdrs, NatsConnection } from 'nats.ws';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { shortLivedBytes } from '#lib/short-lived-bytes.ts';
import type { ReplyInbox, ServerLink } from './link.ts';
import { onAbort } from './listeners.ts';
import { rawMessage, type RawMessage } from './message-reader.ts';
import { MsgHdrsImpl } from './nats-library.ts';
import { openReplyInbox } from './shared-inbox.ts';
import { subject as build, tokens, type Subject } from './subject.ts';
import type { Transport, TransportError, Unsubscribe } from './transport.ts';

/** Name-value pairs in order. A name may occur more than once. */
type ClientHeaderLines = readonly (readonly [name: string, value: string])[];

/** A message as published by a client of an account. */
export interface ClientMessage {
  readonly subject: Subject;
  readonly body: Uint8Array;
  readonly headers: ClientHeaderLines;
}

/** One request for a consumer's next messages. */
export interface PullRequest {
  /** `<prefix>.CONSUMER.MSG.NEXT.<stream>.<consumer>` */
  readonly subject: Subject;
  readonly batch: number;
  readonly maxBytes?: number;
  /** How long the server waits for messages. 0: no wait. */
  readonly expiresMs: DurationMs;
  /** For a consumer with priority groups: the group, and the id of the pinned client. */
  readonly group?: { readonly group: string; readonly id?: string };
  /** How much longer it may take until all has arrived. */
  readonly graceMs?: DurationMs | undefined;
  /** Gets the messages undecoded, in place of the result. */
  readonly take?: (message: RawMessage) => void;
}

export interface PulledMessage {
  readonly subject: string;
  /** The ack subject: `$JS.ACK.…`, with the delivery's metadata in its tokens. */
  readonly reply: string;
  /** `null`: the headers could not be parsed. */
  readonly headers: ClientHeaderLines | null;
  readonly body: Uint8Array;
}

/** Why a pull ended. Messages received before that count in any case. */
export type PullEnd =
  /** The full batch arrived. */
  | { readonly kind: 'complete' }
  /** A status instead of a message: 404 no messages, 408 expired, 409 with a reason. */
  | { readonly kind: 'status'; readonly code: number; readonly text: string }
  /** The consumer does not exist, or has no leader. */
  | { readonly kind: 'noResponders' }
  | { readonly kind: 'connectionLost' }
  /** No response, long after the pull expired. */
  | { readonly kind: 'silent' };

export interface Pulled {
  readonly messages: readonly PulledMessage[];
  /** Of those that `take` got, as a server counts them against `maxBytes`. */
  readonly bytes: number;
  readonly end: PullEnd;
}

/** The server reports an expired pull on time. After this much longer (ms), it counts as not responding. */
const grace: DurationMs = 2000;

interface NativeLink {
  readonly link: ServerLink;
  readonly native: NatsConnection;
}

interface InboxHandler {
  readonly message: (message: Msg) => void;
  /** Whether a denied publish on this subject is part of this exchange. */
  readonly isOwn: (subject: string) => boolean;
  readonly denied: (error: TransportError) => void;
  readonly ended: () => void;
}

/** Listens for replies, and for the reasons why none can come: a denial, or the end of the link. */
export function openInbox({ link, native }: NativeLink, inbox: string, handler: InboxHandler): Unsubscribe {
  const subscription = native.subscribe(inbox, {
    callback: (error, message) =>
      error ? handler.denied({ code: 'denied', operation: 'subscribe' }) : handler.message(message),
  });
  const undo = [
    () => !native.isClosed() && !subscription.isClosed() && subscription.unsubscribe(),
    link.onDenied((subject) => handler.isOwn(subject) && handler.denied({ code: 'denied', operation: 'publish' })),
    link.onEnd(handler.ended),
  ];
  return () => undo.forEach((one) => one());
}

/** Returns the client library's connection of a live transport. */
export function nativeOf(transport: Transport): Result<NativeLink, TransportError> {
  const { link, state } = transport;
  if (state !== 'live' || link?.native == null) return err({ code: 'notLive', state });
  return ok({ link, native: link.native });
}

/**
 * Publishes and waits for a single response: from a stream, or from a consumer to an acknowledgement. Never retries.
 * `outcomeUnknown`: no response arrived. `noResponders`: there was no subscriber.
 */
export function sendOnce(
  transport: Transport,
  clock: Pick<Clock, 'after'>,
  message: ClientMessage,
  deadlineMs: DurationMs,
): Promise<Result<Uint8Array, TransportError>> {
  return new Promise((resolve) => sendEachOnce(transport, clock, [message], deadlineMs, resolve));
}

/** The same for messages that share a deadline. `onAnswer` is called exactly once for each, in any order. */
export function sendEachOnce(
  transport: Transport,
  clock: Pick<Clock, 'after'>,
  messages: readonly ClientMessage[],
  deadlineMs: DurationMs,
  onAnswer: (answer: Result<Uint8Array, TransportError>, index: number) => void,
): void {
  const connected = nativeOf(transport);
  if (!connected.ok) {
    messages.forEach((_, index) => onAnswer(connected, index));
    return;
  }
  const { link } = connected.value;
  const waiting = new Map<ReplyInbox, number>();
  const undo: Unsubscribe[] = [];
  const end = (inbox: ReplyInbox, answer: Result<Uint8Array, TransportError>) => {
    const index = waiting.get(inbox);
    if (index === undefined) return;
    waiting.delete(inbox);
    inbox.close();
    if (waiting.size === 0) for (const one of undo) one();
    onAnswer(answer, index);
  };
  const unknown = err({ code: 'outcomeUnknown' } as const);
  const giveUp = () => waiting.forEach((_, inbox) => end(inbox, unknown));
  const ownInbox = () => transport.inbox();
  for (const [index, message] of messages.entries()) {
    const inbox: ReplyInbox = openReplyInbox(link, ownInbox, {
      message: ({ noResponders, payload }) => end(inbox, noResponders ? err({ code: 'noResponders' }) : ok(payload)),
      // The message may still have arrived. Only the response cannot come back.
      denied: () => end(inbox, unknown),
    });
    waiting.set(inbox, index);
    const error = publishOver(transport, connected.value, message, inbox.subject);
    if (error !== null) end(inbox, err(error));
  }
  if (waiting.size === 0) return;
  undo.push(
    link.onDenied((denied) =>
      waiting.forEach(
        (index, inbox) =>
          messages[index]?.subject === denied && end(inbox, err({ code: 'denied', operation: 'publish' })),
      ),
    ),
    clock.after(deadlineMs, giveUp),
  );
  // Last, because it calls at once if the link has ended.
  undo.push(link.onEnd(giveUp));
}

/** Returns why the message was not sent, or `null`. */
export function publishOver(
  transport: Transport,
  { link, native }: NativeLink,
  { subject, body, headers: lines }: ClientMessage,
  reply: Subject | null,
): TransportError | null {
  const headers = lines.length === 0 ? undefined : new VerbatimHeaders(lines);
  // The server's limit applies to headers and body together.
  if (body.length + (headers?.block.length ?? 0) > link.maxPayload)
    return { code: 'requestTooLarge', limitBytes: link.maxPayload };
  const options = { reply: reply ?? '', ...(headers && { headers }) };
  return isPublished(() => native.publish(subject, body, options)) ? null : { code: 'notLive', state: transport.state };
}

/** Pulls a consumer's next messages, once. Each is delivered to this client and no other. */
export function pull(
  transport: Transport,
  clock: Pick<Clock, 'after'>,
  request: PullRequest,
  signal: AbortSignal,
): Promise<Result<Pulled, TransportError>> {
  const connected = nativeOf(transport);
  if (!connected.ok) return Promise.resolve(connected);
  if (signal.aborted) return Promise.resolve(err({ code: 'aborted' }));
  const { native } = connected.value;
  const { batch, expiresMs, group } = request;
  return once<Result<Pulled, TransportError>>((resolve) => {
    const messages: PulledMessage[] = [];
    let [count, bytes] = [0, 0];
    const end = (how: PullEnd) => resolve(ok({ messages, bytes, end: how }));
    const take = (message: Msg) => {
      const raw = request.take && rawMessage(message);
      const status = raw?.reply.length ? null : statusOf(message);
      if (status === null) {
        if (raw) {
          request.take(raw);
          bytes += raw.subject.length + raw.reply.length + raw.headerBlock.length + raw.body.length;
        } else messages.push(readMessage(message));
        count += 1;
        if (count === batch || bytes === request.maxBytes) end({ kind: 'complete' });
      } else if (status.code === 503) end({ kind: 'noResponders' });
      // 100 is a heartbeat.
      // https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L5506
      else if (status.code !== 100) end({ kind: 'status', ...status });
    };
    // The library's own request inbox accepts one reply per request and drops the rest.
    const inbox = transport.inbox();
    const undo = [
      openInbox(connected.value, inbox, {
        message: take,
        isOwn: (subject) => subject === request.subject,
        denied: (error) => resolve(err(error)),
        ended: () => end({ kind: 'connectionLost' }),
      }),
      onAbort(signal, () => resolve(err({ code: 'aborted' }))),
      clock.after(expiresMs + (request.graceMs ?? grace), () => end({ kind: 'silent' })),
    ];
    const wait = expiresMs === 0 ? { no_wait: true } : { expires: expiresMs * 1_000_000 };
    const body = JSON.stringify({ batch, max_bytes: request.maxBytes, ...wait, ...group });
    if (!isPublished(() => native.publish(request.subject, body, { reply: inbox }))) {
      resolve(err({ code: 'notLive', state: transport.state }));
    }
    return undo;
  });
}

/** Parses a subject from user input or from a message. `null`: not valid for publishing. */
export function subjectOf(text: string): Subject | null {
  try {
    return build(...tokens(text));
  } catch {
    return null;
  }
}

/** The library throws if it has closed but not reported that yet. Nothing was sent in that case. */
function isPublished(publish: () => void): boolean {
  try {
    publish();
    return true;
  } catch {
    return false;
  }
}

/** Resolves with the first value passed to `end`, and then runs the clean-up functions that `start` returned. */
function once<T>(start: (end: (value: T) => void) => readonly Unsubscribe[]): Promise<T> {
  return new Promise((resolve) => {
    const state: { undo: readonly Unsubscribe[]; over: boolean } = { undo: [], over: false };
    const end = (value: T) => {
      if (state.over) return;
      state.over = true;
      state.undo.forEach((undo) => undo());
      resolve(value);
    };
    state.undo = start(end);
    // `end` was called synchronously from `start`.
    if (state.over) state.undo.forEach((undo) => undo());
  });
}

/** A stored message may carry a status too, but it comes with an ack subject. */
export function statusOf(message: Msg): { readonly code: number; readonly text: string } | null {
  if (message.data.byteLength > 0 || message.reply?.startsWith('$JS.ACK.') === true) return null;
  const headers = headersOf(message);
  const code = headers?.code ?? 0;
  return code === 0 ? null : { code, text: headers?.description ?? '' };
}

export function readMessage(message: Msg): PulledMessage {
  const { subject, reply = '', data } = message;
  const headers = headersOf(message);
  if (headers === undefined) return { subject, reply, headers: [], body: data };
  const lines = headers?.keys().flatMap((name) => headers.values(name).map((value) => [name, value] as const));
  return { subject, reply, headers: lines ?? null, body: data };
}

/**
 * `undefined`: it has none. `null`: the library would not send these headers itself.
 * It throws on them, which would end its socket reader.
 */
export function headersOf(message: Msg): MsgHdrs | null | undefined {
  try {
    return message.headers;
  } catch {
    return null;
  }
}

/** The library's own encoding would trim the values and group repeated names. */
class VerbatimHeaders extends MsgHdrsImpl {
  readonly block: Uint8Array;

  constructor(lines: ClientHeaderLines) {
    super();
    let text = 'NATS/1.0\r\n';
    for (const [name, value] of lines) {
      // The library checks each line here.
      this.append(name, value);
      text += `${name}: ${value}\r\n`;
    }
    this.block = shortLivedBytes(`${text}\r\n`);
  }

  override encode(): Uint8Array {
    return this.block;
  }
}
