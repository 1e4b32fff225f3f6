import { maxFailedMessages, type FailedMessage } from '../../../domain/actions/audit/failed-message';
import { consumerPlace, type ConsumerKey, type StreamKey } from '../../../domain/base/ids';

/** The latest failed messages of each consumer. */
export class FailedMessages {
  /** The consumer with the latest failure comes last, and so does that failure in its list. */
  readonly #lists = new Map<ConsumerKey, readonly FailedMessage[]>();
  #count = 0;
  #all: readonly FailedMessage[] | null = null;

  /** The same list until something changes. */
  get all(): readonly FailedMessage[] {
    return (this.#all ??= [...this.#lists.values()].flat());
  }

  of(stream: StreamKey | undefined): ReadonlyMap<string, FailedMessage> {
    const lists = [...this.#lists].filter(([consumer]) => consumerPlace(consumer).stream === stream);
    return new Map(lists.flatMap(([consumer, list]) => list.map((one) => [`${consumer}\n${one.sequence}`, one])));
  }

  add(message: FailedMessage): void {
    const others = this.#take(message.consumer).filter(({ sequence }) => sequence !== message.sequence);
    const list = [...others, message].slice(-maxFailedMessages.perConsumer);
    this.#lists.set(message.consumer, list);
    this.#count += list.length;
    for (const consumer of this.#lists.keys()) {
      if (this.#count <= maxFailedMessages.total) return;
      this.#take(consumer);
    }
  }

  /** Puts the failures of an earlier run before this run's. */
  restore(earlier: readonly FailedMessage[]): void {
    const own = this.all;
    for (const consumer of this.#lists.keys()) this.#take(consumer);
    for (const message of [...earlier, ...own]) this.add(message);
  }

  /** A stream of the same name would use the same sequences for other messages. */
  forget(stream: StreamKey): void {
    for (const consumer of this.#lists.keys()) if (consumerPlace(consumer).stream === stream) this.#take(consumer);
  }

  #take(consumer: ConsumerKey): readonly FailedMessage[] {
    const list = this.#lists.get(consumer) ?? [];
    this.#lists.delete(consumer);
    this.#count -= list.length;
    this.#all = null;
    return list;
  }
}
