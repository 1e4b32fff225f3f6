import { add, type Count } from '#domain/base/count.ts';
import { sequencesBefore } from '#domain/messages/reading/message-search.ts';
import { err, ok } from '#lib/result.ts';
import { readDeliveries, type Delivery } from '#wire/ops/delivered-message.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { temporaryConsumer } from '#commands/interlock/temporary-consumer.ts';
import { hindranceOf, type ReadContext, type Tried } from '#commands/verification/reader.ts';
import { ReadWindow } from './read-window.ts';

const batchMessages = 4000;

/** Reads a stream in batches through a temporary consumer, which acknowledges nothing. */
export class ConsumerReader {
  readonly #consumer: ReturnType<typeof temporaryConsumer>;
  readonly #window = new ReadWindow();
  #delivered = 0;
  /** Why nothing more can be read. */
  #end: Awaited<Tried<readonly []>> | null = null;

  /** @param maxBatch the consumer's limit, or 0 */
  constructor(
    private readonly context: ReadContext,
    name: string,
    private readonly maxBatch: number,
  ) {
    this.#consumer = temporaryConsumer(context.deps, context.place, name);
  }

  /**
   * The next messages, or none at the end of the replica. The range only sizes the batch, which may go beyond it.
   * One call at a time: its request is on its way when it returns.
   */
  async next(from: Count, to: Count): Tried<readonly StoredMessage[]> {
    if (this.#end !== null) return this.#end;
    const { deps, place, signal } = this.context;
    const batch = Math.min(batchMessages, this.maxBatch || Infinity, sequencesBefore(add(to, 1), from));
    const deliveries: Delivery[] = [];
    const take = (delivery: Delivery) => void deliveries.push(delivery);
    const sentAt = deps.clock.now();
    const limit = batch > 1 && { maxBytes: this.#window.bytes };
    const pulled = await this.#consumer.pull({ batch, expiresMs: 0, ...limit, take }, signal);
    if (!pulled.ok) return err(hindranceOf(pulled.error));
    const { end, bytes } = pulled.value;
    const status = end.kind === 'status' ? end : null;
    if (batch > 1 && deliveries.length === 0 && status?.text.includes('MaxBytes')) return this.next(from, from);
    // An import without `response_type: stream` lets only the first reply through.
    if (end.kind === 'silent' && deliveries.length === 1 && deps.senders.own(place.account) === null)
      return err({ kind: 'noAccess' });
    this.#window.fitTo(bytes, deps.clock.now() - sentAt);
    const messages = readDeliveries(deliveries, this.#delivered + 1);
    this.#delivered += messages.length;
    const isWhole = messages.length === deliveries.length;
    const hasMore = end.kind === 'complete' || (status?.code === 409 && messages.length > 0);
    if (isWhole && (status?.code === 404 || status?.code === 408)) this.#end = ok([]);
    else if (!isWhole || !hasMore) this.#end = err({ kind: 'noResponse' });
    return messages.length === 0 && this.#end !== null ? this.#end : ok(messages);
  }

  get hasDelivered(): boolean {
    return this.#delivered > 0;
  }

  delete(): ReturnType<ReturnType<typeof temporaryConsumer>['delete']> {
    return this.#consumer.delete();
  }
}
