import type { Msg } from 'nats.ws';
import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { headersOf, nativeOf, openInbox } from './account-client.ts';
import type { Subject } from './subject.ts';
import type { Reply, Transport, TransportError, Unsubscribe } from './transport.ts';

/** Why a snapshot was not received in full. */
export type SnapshotFault =
  | TransportError
  /** A chunk is missing, or is not the one announced. */
  | { readonly code: 'gap' }
  /** No more data arrived. */
  | { readonly code: 'stalled' }
  /**
   * The server sent an error status instead of the rest: 408 or 500, from 2.10 on.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L4334
   */
  | { readonly code: 'ended'; readonly status: number; readonly text: string }
  /** The receiver stopped the transfer. */
  | { readonly code: 'unwanted' };

export interface SnapshotRequest {
  /** `<prefix>.STREAM.SNAPSHOT.<stream>` */
  readonly subject: Subject;
  readonly body: (deliverTo: Subject) => string;
  /** Deadline for the first response, including any check of the stream before it (ms). */
  readonly firstResponseMs: DurationMs;
  /** Returns false if the response is an error, in which case no data is awaited. */
  readonly begun: (answer: Reply) => boolean;
  /**
   * Called with each chunk in order. The chunk is acknowledged when this resolves, which paces the server. Resolves
   * with false to stop.
   */
  readonly chunk: (bytes: Uint8Array) => Promise<boolean>;
}

/**
 * A server waits at most 5 s for an acknowledgement (2 s in 2.10), but a disk may be slow (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L4264
 */
const stallTimeout: DurationMs = 30_000;
/**
 * Chunks are acknowledged on `$JS.SNAPSHOT.ACK.<stream>.<id>.<bytes>.<number>`.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L4354
 */
const ackPrefix = '$JS.SNAPSHOT.ACK.';

/** Requests and receives a snapshot. Resolves with `null` if `begun` rejected the response. */
export async function receiveSnapshot(
  transport: Transport,
  clock: Pick<Clock, 'after'>,
  request: SnapshotRequest,
  signal: AbortSignal,
): Promise<Result<'received' | null, SnapshotFault>> {
  const connected = nativeOf(transport);
  if (!connected.ok) return connected;
  const inbox = transport.inbox();
  const chunks = new SnapshotChunks(clock, request.chunk, signal);
  // Subscribe before sending the request, because the first chunk may arrive before the response.
  const closeInbox = openInbox(connected.value, inbox, {
    message: (message) => chunks.take(message),
    isOwn: (subject) => subject.startsWith(ackPrefix),
    denied: (error) => chunks.end(error),
    ended: () => chunks.end({ code: 'interrupted' }),
  });
  try {
    const options = { deadlineMs: request.firstResponseMs, signal };
    const answer = await transport.request(request.subject, request.body(inbox), options);
    if (!answer.ok) return answer;
    if (!request.begun(answer.value)) return ok(null);
    chunks.expect();
    const fault = await chunks.over;
    return fault === null ? ok('received') : err(fault);
  } finally {
    chunks.end({ code: 'aborted' });
    // The server stops sending when there is no subscriber left.
    closeInbox();
  }
}

/** Receives the chunks of one snapshot, in order. */
class SnapshotChunks {
  readonly #outcome = Promise.withResolvers<SnapshotFault | null>();
  readonly over = this.#outcome.promise;
  #isOver = false;
  #count = 0;
  #cancelStall: Unsubscribe = () => undefined;
  readonly #abort = () => this.end({ code: 'aborted' });

  constructor(
    private readonly clock: Pick<Clock, 'after'>,
    private readonly receive: SnapshotRequest['chunk'],
    private readonly signal: AbortSignal,
  ) {
    signal.addEventListener('abort', this.#abort);
  }

  expect(): void {
    this.#cancelStall();
    if (!this.#isOver) this.#cancelStall = this.clock.after(stallTimeout, () => this.end({ code: 'stalled' }));
  }

  take(message: Msg): void {
    if (this.#isOver) return;
    const { data, reply = '' } = message;
    if (data.byteLength === 0) {
      const headers = headersOf(message);
      const status = headers?.code ?? 0;
      const isRight = headers !== null && (status === 0 || status === 204);
      this.end(isRight ? null : { code: 'ended', status, text: headers?.description ?? '' });
      return;
    }
    this.#count += 1;
    // Only the last chunk has no reply subject.
    const isNext = reply === '' || reply.endsWith(`.${String(data.byteLength)}.${String(this.#count)}`);
    // Responding throws if the connection has closed meanwhile.
    if (isNext) this.#pass(message).catch(() => this.end({ code: 'interrupted' }));
    else this.end({ code: 'gap' });
  }

  async #pass(message: Msg): Promise<void> {
    this.expect();
    if (!(await this.receive(message.data))) this.end({ code: 'unwanted' });
    else if (!this.#isOver && message.reply?.startsWith(ackPrefix) === true) message.respond();
  }

  end(fault: SnapshotFault | null): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#cancelStall();
    this.signal.removeEventListener('abort', this.#abort);
    this.#outcome.resolve(fault);
  }
}
