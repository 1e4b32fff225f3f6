import type { Msg } from 'nats.ws';
import { add, compare, type Count } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { readDeliveries, type DeliveredMessage, type Delivery } from '#domain/messages/reading/delivered-message.ts';
import { isRecord } from '#lib/is-record.ts';
import { headersOf, statusOf, subjectOf } from './account-client.ts';
import { isTemporary, type BucketClient } from './account-stores.ts';
import { onAbort } from './listeners.ts';
import { rawMessage } from './message-reader.ts';
import { nuid } from './nats-library.ts';

const heartbeat: DurationMs = 1000;
/** A consumer that sends nothing for this long is taken to be gone (ms). */
const maxSilence: DurationMs = 10_000;
/** A reading that does not move for this long fails (ms). */
const maxStandstill: DurationMs = 30_000;
/** Longer than a request takes. More time between two looks means that this program was paused (ms). */
const maxStep: DurationMs = 6000;

export interface OrderedReading {
  readonly filter: string;
  readonly start: 'all' | 'last_per_subject' | Count;
  /**
   * A sequence that the leader has. The consumer may be on a replica that lags, so the reading does not end before it.
   * It then also takes what is written meanwhile, such as the replacement of a message that it has not got yet.
   */
  readonly through?: Count;
  /** Returns false to end the reading. The server sends no faster than messages are taken. */
  readonly take: (message: DeliveredMessage) => boolean | Promise<boolean>;
  /** Makes it a watch, which has no bodies and goes on when all stored messages are taken. */
  readonly onCaughtUp?: () => void;
}

/**
 * Reads a bucket through a push consumer, each message once and in order. If a delivery or the consumer is lost, another
 * consumer goes on from there. The library's ordered consumer takes several times as long for each message.
 */
export async function readInOrder(
  client: BucketClient,
  reading: OrderedReading,
  signal = new AbortController().signal,
): Promise<void> {
  const consumer = new OrderedConsumer(client, reading, signal);
  for (let isFirst = true; ; isFirst = false) {
    try {
      if ((await consumer.read()) === 'done') return;
    } catch (error) {
      if (isFirst || !isTemporary(error)) throw error;
    }
    await consumer.wait();
  }
}

/** What has arrived and is not dealt with yet. */
type Arrival = Delivery[] | Msg | Error;

class OrderedConsumer {
  #start: OrderedReading['start'];
  #isCaughtUp = false;
  #stillMs = 0;
  #lookedAt = performance.now();
  #wake: () => void = () => undefined;

  constructor(
    private readonly client: BucketClient,
    private readonly reading: OrderedReading,
    private readonly signal: AbortSignal,
  ) {
    this.#start = reading.start;
  }

  /** Creates a consumer, and reads from it for as long as it is whole. */
  async read(): Promise<'done' | 'broken'> {
    const { native } = this.client;
    const arrivals: Arrival[] = [];
    const inbox = this.client.inbox();
    const subscription = native.subscribe(inbox, {
      callback: (error, message) => {
        const last = arrivals.at(-1);
        if (error || statusOf(message)) arrivals.push(error ?? message);
        else if (Array.isArray(last)) last.push(rawMessage(message));
        else arrivals.push([rawMessage(message)]);
        this.#wake();
      },
    });
    try {
      const { name, total } = await this.#create(inbox);
      if (this.#isCaughtUp) this.#moved();
      if (total === 0 && !this.#catchUp()) return 'done';
      let taken = 0;
      for (let heardAt = performance.now(); ; heardAt = performance.now()) {
        while (arrivals.length === 0 && performance.now() - heardAt < maxSilence) await this.wait();
        this.#assertGoing();
        const arrival = arrivals.shift();
        if (arrival === undefined) return 'broken';
        if (arrival instanceof Error) throw arrival;
        if (!Array.isArray(arrival)) {
          const lastSent = this.#answer(arrival);
          if (lastSent === null) continue;
          if (lastSent !== taken) return 'broken';
          if (this.#isCaughtUp) this.#moved();
          const pending = this.#isCaughtUp || arrivals.length > 0 ? NaN : await this.#pendingAfter(name, taken);
          // Before 2.14, a consumer with `last_per_subject` stops at a message that was removed after its start.
          if (pending > 0) return 'broken';
          if (pending === 0 && !this.#catchUp()) return 'done';
          continue;
        }
        const messages = readDeliveries(arrival, taken + 1);
        for (const message of messages) {
          if (this.signal.aborted) throw new Error('the reading ended');
          // Whoever takes the message may free its bytes.
          const { isLast } = message;
          const answer = this.reading.take(message);
          if (!(typeof answer === 'boolean' ? answer : await answer)) return 'done';
          this.#start = add(message.seq, 1);
          taken += 1;
          const hasAll = isLast || (taken === total && this.reading.through === undefined);
          if (hasAll && !this.#catchUp()) return 'done';
        }
        if (messages.length > 0) this.#moved();
        if (messages.length < arrival.length) return 'broken';
      }
    } finally {
      this.#wake = () => undefined;
      if (!native.isClosed()) subscription.unsubscribe();
    }
  }

  /** For the time of a heartbeat, or until something arrives. */
  async wait(): Promise<void> {
    this.#assertGoing();
    const { promise, resolve } = Promise.withResolvers<undefined>();
    this.#wake = () => resolve(undefined);
    const timer = setTimeout(this.#wake, heartbeat);
    const forget = onAbort(this.signal, this.#wake);
    await promise;
    clearTimeout(timer);
    forget();
  }

  #assertGoing(): void {
    if (this.signal.aborted || this.client.native.isClosed()) throw new Error('the reading ended');
    this.#stillMs += Math.min(performance.now() - this.#lookedAt, maxStep);
    this.#lookedAt = performance.now();
    if (this.#stillMs > maxStandstill) throw new Error('the store stood still');
  }

  #moved(): void {
    this.#stillMs = 0;
    this.#lookedAt = performance.now();
  }

  /** Returns whether the reading goes on. */
  #catchUp(): boolean {
    const { onCaughtUp, through } = this.reading;
    if (through !== undefined && (typeof this.#start === 'string' || compare(this.#start, through) <= 0)) return true;
    if (!this.#isCaughtUp) onCaughtUp?.();
    this.#isCaughtUp = true;
    return onCaughtUp !== undefined;
  }

  async #create(inbox: string): Promise<{ readonly name: string; readonly total: number }> {
    this.#assertGoing();
    const { filter, onCaughtUp } = this.reading;
    const start = this.#start;
    // The subjects that the client libraries use, and that users are therefore allowed.
    const name = onCaughtUp && nuid.next();
    const config = {
      ...(typeof start === 'string'
        ? { deliver_policy: start }
        : { deliver_policy: 'by_start_sequence', opt_start_seq: start }),
      ...(name !== undefined && { name, headers_only: true }),
      filter_subject: filter,
      deliver_subject: inbox,
      ack_policy: 'none',
      flow_control: true,
      idle_heartbeat: heartbeat * 1_000_000,
      mem_storage: true,
      num_replicas: 1,
    };
    const body = { stream_name: this.client.stream, config };
    const info = await this.client.ask('CONSUMER.CREATE', body, ...(name === undefined ? [] : [name, filter]));
    const { sent, pending } = progressOf(info);
    return { name: String(info['name']), total: sent + pending };
  }

  /** Answers flow control. Returns the number of the last delivery if this is the heartbeat of an idle consumer. */
  #answer(status: Msg): number | null {
    const headers = headersOf(status);
    const waiting = subjectOf(status.reply || (headers?.get('Nats-Consumer-Stalled') ?? ''));
    if (waiting !== null) this.client.native.publish(waiting);
    const lastSent = headers?.get('Nats-Last-Consumer') ?? '';
    return waiting === null && lastSent !== '' ? Number(lastSent) : null;
  }

  /** The last delivery may announce more, if a message expires meanwhile, and on older servers for a key such as `a*`. */
  async #pendingAfter(name: string, taken: number): Promise<number> {
    const { sent, pending } = progressOf(await this.client.ask('CONSUMER.INFO', null, name).catch(() => null));
    return sent <= taken ? pending : NaN;
  }
}

/** `NaN` for what the info does not say. */
function progressOf(info: Readonly<Record<string, unknown>> | null) {
  const delivered = info?.['delivered'];
  return {
    sent: Number(isRecord(delivered) ? delivered['consumer_seq'] : NaN),
    pending: Number(info?.['num_pending']),
  };
}
