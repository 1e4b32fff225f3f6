import type { Msg } from 'nats.ws';
import type { Clock } from '#domain/base/clock.ts';
import type { FileSource } from '#domain/base/files.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { headersOf, nativeOf, openInbox, subjectOf } from './account-client.ts';
import { onAbort } from './listeners.ts';
import type { Transport, TransportError, Unsubscribe } from './transport.ts';

/** Why not all data was delivered. */
export type RestoreUploadFault =
  | TransportError
  /** The server responded with an error instead of an acknowledgement. */
  | { readonly code: 'refused'; readonly answer: Uint8Array }
  /** The source could no longer be read, or the sender was stopped. */
  | { readonly code: 'unreadable' };

export interface RestoreUpload {
  /** As returned by the server. */
  readonly deliverTo: string;
  readonly data: FileSource;
  /** Called with the number of bytes that the server has received. */
  readonly acknowledged: (bytes: number) => void;
  /** Called when all data has been sent and acknowledged. The restore can no longer be stopped. */
  readonly complete: () => void;
}

/**
 * Prefix of the subject that the server provides for restore data.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L170
 */
const restorePrefix = '$JS.SNAPSHOT.RESTORE.';
/**
 * Chunk size in bytes. Servers accept one megabyte by default.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/const.go#L94
 */
const chunkSize = 128 * 1024;
/** Maximum chunks in flight. */
const maxInFlight = 8;
/**
 * The server writes a chunk to disk before acknowledging it (ms). It gives up after 5 s without a chunk.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L4027
 */
const ackDeadline: DurationMs = 60_000;
/**
 * Once it has all data, the server takes as long as it needs to restore. We wait as long as the `nats` CLI does (ms).
 */
const endDeadline: DurationMs = 60 * 60_000;
/**
 * The server's reply and its subscription to the data travel over different routes, so the first chunk may find no
 * responders. It is then resent after this pause (ms), for 3 of the 5 s that the server waits.
 */
const resendPause: DurationMs = 100;
const maxResends = 30;

/** Sends the data of a restore and resolves with the server's final response, or with `aborted` if it is stopped. */
export async function uploadRestoreData(
  transport: Transport,
  clock: Pick<Clock, 'after'>,
  { deliverTo, data, acknowledged, complete }: RestoreUpload,
  signal: AbortSignal,
): Promise<Result<Uint8Array, RestoreUploadFault>> {
  const connected = nativeOf(transport);
  if (!connected.ok) return connected;
  const { link, native } = connected.value;
  const subject = deliverTo.startsWith(restorePrefix) ? subjectOf(deliverTo) : null;
  if (subject === null) return err({ code: 'damaged' });
  const inbox = transport.inbox();
  const publish = (number: number, chunk: Uint8Array) =>
    native.publish(subject, chunk, { reply: `${inbox}.${String(number)}` });
  const acks = new RestoreAcks(clock, publish, acknowledged);
  const closeInbox = openInbox(connected.value, `${inbox}.*`, {
    message: (message) => acks.take(message),
    isOwn: (denied) => denied === subject,
    denied: (error) => acks.end(err(error)),
    ended: () => acks.end(err({ code: 'outcomeUnknown' })),
  });
  const forgetAbort = onAbort(signal, () => acks.end(err({ code: 'aborted' })));
  try {
    const size = Math.min(chunkSize, link.maxPayload);
    let number = 0;
    for (let at = 0; at < data.size; at += size) {
      const chunk = new Uint8Array(await data.slice(at, at + size).arrayBuffer());
      // Nothing may overtake the first chunk.
      await acks.room(number === 1 ? 1 : maxInFlight);
      if (acks.isOver) return await acks.over;
      number += 1;
      acks.send(number, chunk, ackDeadline);
    }
    await acks.room(1);
    if (acks.isOver) return await acks.over;
    forgetAbort();
    complete();
    acks.send(0, new Uint8Array(), endDeadline);
    return await acks.over;
  } catch {
    // The file has been deleted or is no longer readable.
    return err({ code: 'unreadable' });
  } finally {
    acks.end(err({ code: 'aborted' }));
    closeInbox();
    forgetAbort();
  }
}

/** Tracks chunk acknowledgements by chunk number. 0 is the end marker. */
class RestoreAcks {
  readonly #end = Promise.withResolvers<Result<Uint8Array, RestoreUploadFault>>();
  readonly over = this.#end.promise;
  isOver = false;
  #bytes = 0;
  #resends = 0;
  readonly #waiting = new Map<number, Uint8Array>();
  #wake: () => void = () => undefined;
  #cancel: Unsubscribe = () => undefined;

  constructor(
    private readonly clock: Pick<Clock, 'after'>,
    private readonly publish: (number: number, chunk: Uint8Array) => void,
    private readonly acknowledged: (bytes: number) => void,
  ) {}

  send(number: number, chunk: Uint8Array, deadlineMs: DurationMs): void {
    this.#waiting.set(number, chunk);
    this.#wait(deadlineMs);
    this.publish(number, chunk);
  }

  take(message: Msg): void {
    const { data } = message;
    const number = Number(message.subject.slice(message.subject.lastIndexOf('.') + 1));
    const chunk = this.#waiting.get(number);
    if (this.isOver || chunk === undefined) return;
    if (headersOf(message)?.code === 503) this.#undelivered(number, chunk);
    else if (number === 0) this.end(ok(data));
    else if (data.byteLength > 0) this.end(err({ code: 'refused', answer: data }));
    else {
      this.#waiting.delete(number);
      this.#bytes += chunk.byteLength;
      this.acknowledged(this.#bytes);
      if (this.#waiting.size > 0) this.#wait(ackDeadline);
      else this.#cancel();
      this.#wake();
    }
  }

  /** Resolves when fewer than this many chunks are in flight, or when the transfer is over. */
  async room(fewer: number): Promise<void> {
    while (!this.isOver && this.#waiting.size >= fewer) {
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  end(end: Result<Uint8Array, RestoreUploadFault>): void {
    if (this.isOver) return;
    this.isOver = true;
    this.#cancel();
    this.#end.resolve(end);
    this.#wake();
  }

  #undelivered(number: number, chunk: Uint8Array): void {
    if (number === 1 && this.#resends < maxResends) {
      this.#resends += 1;
      this.#cancel();
      this.#cancel = this.clock.after(resendPause, () => this.send(number, chunk, ackDeadline));
    } else this.end(err({ code: 'noResponders' }));
  }

  #wait(deadlineMs: DurationMs): void {
    this.#cancel();
    this.#cancel = this.clock.after(deadlineMs, () => this.end(err({ code: 'outcomeUnknown' })));
  }
}
