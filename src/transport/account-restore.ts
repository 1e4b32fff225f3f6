import type { Msg } from 'nats.ws';
import type { Clock } from '../domain/base/clock';
import type { DurationMs } from '../domain/base/time';
import { err, ok, type Result } from '../lib/result';
import { headersOf, nativeOf, subjectOf } from './account-client';
import type { Transport, TransportError, Unsubscribe } from './transport';

/** Why data did not all arrive. */
export type RestoreUploadFault =
  | TransportError
  /** The server's word in place of an acknowledgement. */
  | { readonly code: 'refused'; readonly answer: Uint8Array }
  /** The source has no more to read, or the sender was stopped. */
  | { readonly code: 'unreadable' };

export interface RestoreUpload {
  /** As the server told it. */
  readonly deliverTo: string;
  readonly data: Blob;
  /** Told the bytes that the server has. */
  readonly acknowledged: (bytes: number) => void;
  /** All has been sent and acknowledged: from here on it cannot be stopped. */
  readonly complete: () => void;
}

/** Where the data of a restore go, by the server's own form. */
const restorePrefix = '$JS.SNAPSHOT.RESTORE.';
/** Bytes of a piece; servers take a megabyte unless told otherwise. */
const chunkSize = 128 * 1024;
/** Pieces on their way at the same time. */
const maxInFlight = 8;
/** The server writes a piece to its disk before it acknowledges it (ms). It gives up after 5 s without any. */
const ackDeadline: DurationMs = 60_000;
/** With all data there it restores for as long as it takes: as long as the nats tool waits (ms). */
const endDeadline: DurationMs = 60 * 60_000;
/**
 * The server's reply and its subscription to the data travel over different routes, so the first piece may find no responders.
 * It is then sent again after this pause (ms), for 3 of the 5 s that the server waits.
 */
const resendPause: DurationMs = 100;
const maxResends = 30;

/** Sends the data of a restore, and resolves with what the server says at the end. Stopped, it ends with `aborted`. */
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
  const subscription = native.subscribe(`${inbox}.*`, {
    callback: (error, message) =>
      error ? acks.end(err({ code: 'denied', operation: 'subscribe' })) : acks.take(message),
  });
  const abort = () => acks.end(err({ code: 'aborted' }));
  const undo: readonly Unsubscribe[] = [
    () => !native.isClosed() && !subscription.isClosed() && subscription.unsubscribe(),
    link.onDenied((denied) => denied === subject && acks.end(err({ code: 'denied', operation: 'publish' }))),
    transport.onState((state) => state !== 'live' && state !== 'stale' && acks.end(err({ code: 'outcomeUnknown' }))),
    () => signal.removeEventListener('abort', abort),
  ];
  signal.addEventListener('abort', abort);
  if (signal.aborted) abort();
  try {
    const size = Math.min(chunkSize, link.maxPayload);
    let number = 0;
    for (let at = 0; at < data.size; at += size) {
      const chunk = new Uint8Array(await data.slice(at, at + size).arrayBuffer());
      // Nothing may overtake the first piece.
      await acks.room(number === 1 ? 1 : maxInFlight);
      if (acks.isOver) return await acks.over;
      number += 1;
      acks.send(number, chunk, ackDeadline);
    }
    await acks.room(1);
    if (acks.isOver) return await acks.over;
    signal.removeEventListener('abort', abort);
    complete();
    acks.send(0, new Uint8Array(), endDeadline);
    return await acks.over;
  } catch {
    // The file is gone from the disk, or may not be read any more.
    return err({ code: 'unreadable' });
  } finally {
    acks.end(err({ code: 'aborted' }));
    undo.forEach((one) => one());
  }
}

/** Acknowledgements of pieces by their number; 0 is that of the end. */
class RestoreAcks {
  readonly over: Promise<Result<Uint8Array, RestoreUploadFault>>;
  isOver = false;
  #bytes = 0;
  #resends = 0;
  readonly #waiting = new Map<number, Uint8Array>();
  #resolve: (end: Result<Uint8Array, RestoreUploadFault>) => void = () => undefined;
  #wake: () => void = () => undefined;
  #cancel: Unsubscribe = () => undefined;

  constructor(
    private readonly clock: Pick<Clock, 'after'>,
    private readonly publish: (number: number, chunk: Uint8Array) => void,
    private readonly acknowledged: (bytes: number) => void,
  ) {
    this.over = new Promise((resolve) => (this.#resolve = resolve));
  }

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

  /** Resolves when fewer than that many are on their way, or when it is over. */
  async room(fewer: number): Promise<void> {
    while (!this.isOver && this.#waiting.size >= fewer) {
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  end(end: Result<Uint8Array, RestoreUploadFault>): void {
    if (this.isOver) return;
    this.isOver = true;
    this.#cancel();
    this.#resolve(end);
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
