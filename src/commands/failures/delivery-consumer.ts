import type { AccountQueryError } from '#domain/account/queries.ts';
import { add } from '#domain/base/count.ts';
import { streamPlace, type StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { deliveryPrefix } from '#domain/cluster/verification/readers.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { SentAttempt, TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { failureOf } from '#collect/jetstream/errors.ts';
import { isRecord } from '#lib/is-record.ts';
import { ok } from '#lib/result.ts';
import { nativeOf } from '#transport/account-client.ts';
import { overhear } from '#transport/account-overhear.ts';
import { anyTail, anyToken, subject, type Subject } from '#transport/subject.ts';
import type { Transport, Unsubscribe } from '#transport/transport.ts';
import { streamReply } from '#wire/ops/change.ts';
import { consumerInfoReply } from '#wire/ops/consumer-info.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import type { Sender } from '#commands/interlock/interlock.ts';
import { temporaryConsumer } from '#commands/interlock/temporary-consumer.ts';
import { streamClient } from '#commands/stream-client.ts';

/** If Conclave stops, a consumer can tell for this long what has become of its message (ms). */
const lifetime: DurationMs = 3_600_000;

/** What a worker has answered, or else what the consumer's state tells. */
export type DeliveryReport = 'processed' | 'failed' | 'unconfirmed' | 'undelivered' | 'outstanding' | 'missing';

export function consumerNameOf({ id }: TrackedMessage, { at }: SentAttempt): string {
  return `${deliveryPrefix}${String(id)}_${Math.floor(at).toString(36)}`;
}

/** The id of the message that a consumer was made for. `NaN`: it is not the name of a consumer. */
export function messageIdOf(consumer: string): number {
  return consumer.startsWith(deliveryPrefix) ? parseInt(consumer.slice(deliveryPrefix.length), 10) : NaN;
}

/**
 * A temporary consumer that delivers one stored message. It gets one pull, whose reply subject is a worker's inbox, so the
 * worker sees the message's own subject and headers, and acknowledges it as any other. Nobody pulls a second time.
 */
export class DeliveryConsumer {
  /** What the worker was overheard to answer. */
  answer: 'processed' | 'failed' | null = null;
  /** When the worker was last known to have the message. */
  activeAt: LocalMs;
  /** Whether no answer can have been missed: it was delivered from here, and has been listened for ever since. */
  isOverheard = false;
  readonly #name: string;
  readonly #place: StreamAddress;
  readonly #consumer: ReturnType<typeof temporaryConsumer>;
  readonly #undo: Unsubscribe[] = [];

  constructor(
    private readonly deps: PipelineDeps,
    readonly message: TrackedMessage,
    readonly attempt: SentAttempt,
  ) {
    this.#name = consumerNameOf(message, attempt);
    this.#place = streamPlace(attempt.via);
    this.#consumer = temporaryConsumer(deps, this.#place, this.#name);
    this.activeAt = attempt.at;
  }

  /** Without the permission to overhear, or after a lost connection, {@link DeliveryConsumer.report} still tells. */
  listen(transport: Transport, onAnswer: () => void): void {
    const message = ({ body }: { readonly body: Uint8Array }) => {
      const verb = new TextDecoder().decode(body.subarray(0, 4));
      if (verb === '+WPI') this.activeAt = this.deps.clock.now();
      else this.answer ??= verb === '-NAK' || verb === '+TER' ? 'failed' : 'processed';
      onAnswer();
    };
    const ended = () => {
      this.isOverheard = false;
    };
    // Ack subjects come with and without a domain and an account.
    for (const between of [[], [anyToken, anyToken]]) {
      const on = subject('$JS', 'ACK', ...between, this.#place.name, this.#name, anyTail);
      const heard = overhear(transport, on, { message, ended });
      if (heard.ok) this.#undo.push(heard.value);
    }
  }

  create(storedSubject: string, { headersOnly }: ConsumerConfig): Queried<unknown> {
    const { via, after } = this.attempt;
    const stream = this.deps.model()?.streams.get(via);
    const limits = stream?.config?.other['consumer_limits'];
    const limit = isRecord(limits) ? Number(limits['inactive_threshold']) : 0;
    const config = {
      description: 'Conclave is delivering a failed message again',
      deliver_policy: 'by_start_sequence',
      opt_start_seq: add(after, 1),
      filter_subject: storedSubject,
      headers_only: headersOnly,
      ack_policy: 'explicit',
      // Its state is the only proof of the delivery, so it has to survive whatever the stream survives.
      num_replicas: stream?.configuredReplicas ?? 0,
      inactive_threshold: Math.min(lifetime * 1_000_000, limit || Infinity),
    };
    return this.#consumer.create(config, streamReply);
  }

  /** Returns why the pull was not sent, or `null`. */
  deliver(sender: Sender, transport: Transport, inbox: Subject): AccountQueryError | null {
    const to = this.#consumer.pullSubject();
    const link = nativeOf(transport);
    if (!to.ok || !link.ok) return { kind: 'notLive' };
    const body = new TextEncoder().encode('{"batch":1,"no_wait":true}');
    const pull = { subject: subject(...to.value), body, headers: [] };
    this.activeAt = this.deps.clock.now();
    this.isOverheard = this.#undo.length > 0;
    const error = sender.publishOver(transport, link.value, pull, inbox);
    return error && failureOf(error);
  }

  async report(): Queried<DeliveryReport> {
    const info = await streamClient(this.deps, this.#place).peekConsumer(this.#name, consumerInfoReply);
    if (!info.ok) return info;
    if (info.value === null) return ok('missing');
    const { delivered, ackPending } = info.value.facts;
    if (delivered.consumerSeq === 0) return ok('undelivered');
    // A message that is terminated leaves the same state as one that is acknowledged.
    return ok(ackPending === 0 ? 'unconfirmed' : 'outstanding');
  }

  stopListening(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  remove(): Queried<unknown> {
    return this.#consumer.delete();
  }
}
