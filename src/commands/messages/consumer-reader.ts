import type { Count } from '#domain/base/count.ts';
import type { ServerName, StreamAddress } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { readerPrefix } from '#domain/cluster/verification/readers.ts';
import type { JsonObject } from '#domain/config/schema/write.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { readDeliveries, type Delivery } from '#domain/messages/reading/delivered-message.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { placedConsumerReply, type PlacedConsumer } from '#wire/ops/verification.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { temporaryConsumer } from '#commands/interlock/temporary-consumer.ts';
import { ReadWindow } from './read-window.ts';

const batchMessages = 2000;
/** A message that is larger than a whole batch takes a while over a slow connection (ms). */
const largeMessageGrace: DurationMs = 15_000;
const silent = err({ kind: 'silent' } as const);

export interface ReadContext {
  readonly deps: PipelineDeps;
  readonly place: StreamAddress;
  readonly signal: AbortSignal;
}

type Messages = Queried<readonly StoredMessage[]>;

/** Reads one replica in batches, through a temporary consumer that acknowledges nothing. One request at a time. */
export class ConsumerReader {
  /** Whose replica it reads. The servers choose that at random. */
  readonly server: ServerName | null;
  /** The last batch has reached the end of the replica. */
  isAtEnd = false;
  delivered = 0;
  readonly #maxBatch: number;
  readonly #window = new ReadWindow();
  #isBroken = false;
  #triesLeft = 25;

  /** The caller deletes it. Only for Limits retention, where reading removes nothing. */
  static async create(context: ReadContext, from: Count, settings: JsonObject): Queried<ConsumerReader> {
    // Short, because every delivery carries it.
    const consumer = temporaryConsumer(context.deps, context.place, readerPrefix + randomId().slice(0, 6));
    const config = {
      description: 'Conclave is reading this stream',
      deliver_policy: 'by_start_sequence',
      opt_start_seq: from,
      ack_policy: 'none',
      num_replicas: 1,
      mem_storage: true,
      ...settings,
    };
    const created = await consumer.create(config, placedConsumerReply);
    if (created.ok) return ok(new ConsumerReader(context, consumer, created.value));
    // A request without a response may have created it.
    await consumer.delete();
    return created;
  }

  private constructor(
    private readonly context: ReadContext,
    private readonly consumer: ReturnType<typeof temporaryConsumer>,
    { server, maxBatch }: PlacedConsumer,
  ) {
    this.server = server;
    this.#maxBatch = Math.min(batchMessages, maxBatch || Infinity);
  }

  /** The next messages, or none at the end of the replica. */
  next(maxMessages: number): Messages {
    return this.#pull(Math.min(this.#maxBatch, maxMessages));
  }

  delete(): Queried<unknown> {
    return this.consumer.delete();
  }

  async #pull(batch: number, graceMs?: DurationMs): Messages {
    if (this.#isBroken) return silent;
    const { deps, place, signal } = this.context;
    const deliveries: Delivery[] = [];
    const take = (delivery: Delivery) => void deliveries.push(delivery);
    const sentAt = deps.clock.now();
    const limit = batch > 1 && { maxBytes: this.#window.bytes };
    const pulled = await this.consumer.pull({ batch, expiresMs: 0, graceMs, ...limit, take }, signal);
    if (!pulled.ok) return pulled;
    const { end, bytes } = pulled.value;
    // A new consumer's subject can reach our server later than the response to its creation.
    if (end.kind === 'noResponders' && this.delivered === 0 && this.#triesLeft-- > 0) {
      await sleep(deps.clock, 20, signal);
      return this.#pull(batch, graceMs);
    }
    const status = end.kind === 'status' ? end : null;
    if (batch > 1 && deliveries.length === 0 && status?.text.includes('MaxBytes'))
      return this.#pull(1, largeMessageGrace);
    // An import without `response_type: stream` lets only the first reply through.
    if (end.kind === 'silent' && deliveries.length === 1 && deps.senders.own(place.account) === null)
      return err({ kind: 'noAccess' });
    this.#window.fitTo(bytes, deps.clock.now() - sentAt);
    const messages = readDeliveries(deliveries, this.delivered + 1);
    this.delivered += messages.length;
    const isWhole = messages.length === deliveries.length;
    const hasMore = end.kind === 'complete' || (status?.code === 409 && messages.length > 0);
    this.isAtEnd = isWhole && (status?.code === 404 || status?.code === 408);
    this.#isBroken = !isWhole || !(hasMore || this.isAtEnd);
    return messages.length === 0 && this.#isBroken ? silent : ok(messages);
  }
}
