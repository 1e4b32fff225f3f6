import { AckPolicy, DeliverPolicy, NatsError, nuid, type ConsumerConfig, type NatsConnection } from 'nats.ws';
import { readBatch } from './read.ts';
import type { Watching } from './tables.ts';

/** How long a server keeps an inactive consumer (ns). */
const keptFor = 30 * 1_000_000_000;
/**
 * Consecutive reads without a response before a consumer is abandoned. A new consumer takes a moment to become
 * reachable from every server.
 */
const patience = 8;
/** The client library's code for no responders. */
const nobody = '503';

/**
 * Reads through an ephemeral consumer, as client libraries do: the consumer is lost with its server and then
 * re-created. An ordered consumer resumes after the last message seen.
 */
export class Watcher {
  /** Name of the consumer, while there is one. */
  #consumer: string | undefined;
  #unanswered = 0;
  /** The consumer has responded at least once, so "no responders" now means it is gone. */
  #isHeard = false;
  #last = 0;
  #serial = 0;
  #isBusy = false;
  #prefix = nuid.next();
  #connection: NatsConnection;
  #wanted: Watching;

  constructor(connection: NatsConnection, wanted: Watching) {
    this.#connection = connection;
    this.#wanted = wanted;
  }

  /** Messages per second. */
  get rate(): number {
    return this.#wanted.rate;
  }

  /** @param batch maximum number of messages to fetch. Rejects on failure; the next tick retries */
  async tick(batch: number): Promise<void> {
    if (this.#isBusy || batch === 0) return;
    this.#isBusy = true;
    try {
      this.#consumer ??= await this.#create();
      await this.#read(this.#consumer, batch);
    } finally {
      this.#isBusy = false;
    }
  }

  async #read(consumer: string, batch: number) {
    // Counted up front, because the read may fail.
    this.#unanswered += 1;
    if (this.#unanswered === patience) this.#consumer = undefined;
    const { answered, last } = await readBatch(this.#connection, this.#wanted.stream, consumer, batch).catch(
      (error: unknown) => {
        if (this.#isHeard && error instanceof NatsError && error.code === nobody) this.#consumer = undefined;
        throw error;
      },
    );
    this.#last = Math.max(this.#last, last);
    if (!answered) return;
    this.#unanswered = 0;
    this.#isHeard = true;
    this.#consumer = consumer;
  }

  async #create() {
    const manager = await this.#connection.jetstreamManager({ timeout: 2_000, checkAPI: false });
    const { stream, kind } = this.#wanted;
    const config =
      kind === 'ephemeral' ? { ack_policy: AckPolicy.Explicit, deliver_policy: DeliverPolicy.New } : this.#ordered();
    const { name } = await manager.consumers.add(stream, { ...config, inactive_threshold: keptFor });
    this.#unanswered = 0;
    this.#isHeard = false;
    return name;
  }

  /** As client libraries create it: R1, in memory, no acks, and a new name each time. */
  #ordered(): Partial<ConsumerConfig> {
    this.#serial += 1;
    const start =
      this.#last === 0
        ? { deliver_policy: DeliverPolicy.New }
        : { deliver_policy: DeliverPolicy.StartSequence, opt_start_seq: this.#last + 1 };
    const kind = { ack_policy: AckPolicy.None, max_deliver: 1, mem_storage: true, num_replicas: 1 };
    return { name: `${this.#prefix}_${this.#serial}`, ...kind, ...start };
  }
}
