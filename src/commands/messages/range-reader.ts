import { add, approximate, compare, type Count } from '#domain/base/count.ts';
import { streamPlace, type ServerName, type StreamAddress } from '#domain/base/ids.ts';
import { sequencesBefore, type RangeArgs } from '#domain/messages/reading/message-search.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { StreamToRead } from '#wire/ops/stream-content.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { confirmGaps, gapsAtOnce } from './confirm-gaps.ts';
import type { ConsumerReader } from './consumer-reader.ts';
import { consumerOnLeader } from './leader-consumer.ts';
import { batchBytes, leaderReadMessages, scanLeader, scanReplicas } from './scan-forward.ts';

/** A replica stores no message while it collects a batch, so this is what a publisher may have to wait for. */
const directMessages = 2000;

export interface Batch {
  readonly messages: readonly StoredMessage[];
  /** Every sequence before this one is dealt with. */
  readonly next: Count;
  readonly isFromReplica?: true;
}

/** Gives the messages of a range in order, one batch after the other. */
export interface BatchReader {
  /** From where the last batch ended, or from a message of that batch. */
  read(from: Count): Queried<Batch>;
  close(): Promise<void>;
}

/**
 * Reads a range in the fastest way that removes nothing: through a temporary consumer, by direct gets, or with a request
 * to the leader for each message. The next batch is on its way while the caller works on this one.
 */
export class RangeReader implements BatchReader {
  readonly #place: StreamAddress;
  readonly #closed = new AbortController();
  #last: Batch | null = null;
  #ahead: Queried<Batch> | null = null;
  #consumer: ConsumerReader | null = null;
  #wantsConsumer: boolean;
  #hasLostConsumer = false;

  constructor(
    private readonly deps: PipelineDeps,
    private readonly range: RangeArgs,
    private readonly state: StreamToRead,
    option?: 'withoutConsumer',
  ) {
    this.#wantsConsumer = option === undefined;
    this.#place = streamPlace(range.stream);
  }

  async read(from: Count): Queried<Batch> {
    const last = this.#last;
    if (last !== null && compare(from, last.next) < 0)
      return ok({ ...last, messages: last.messages.filter(({ seq }) => compare(seq, from) >= 0) });
    const batch = await (this.#ahead ?? this.#fetch(from));
    this.#last = batch.ok ? batch.value : null;
    this.#ahead = batch.ok && compare(batch.value.next, this.range.to) <= 0 ? this.#fetch(batch.value.next) : null;
    return batch;
  }

  /** Whether it is as good as a new one, now that the stream has this leader. */
  isFitFor(leader: ServerName | null): boolean {
    return !this.#hasLostConsumer && leader === this.state.leader;
  }

  async close(): Promise<void> {
    this.#closed.abort();
    await this.#ahead;
    await this.#consumer?.delete();
  }

  async #fetch(from: Count): Queried<Batch> {
    const { deps, range, state } = this;
    const { to, filter } = range;
    const { signal } = this.#closed;
    const place = this.#place;
    const left = sequencesBefore(add(to, 1), from);
    if (this.#wantsConsumer)
      this.#consumer = await consumerOnLeader({ deps, place, signal }, { ...range, from }, state);
    this.#wantsConsumer = false;
    if (this.#consumer !== null) {
      const pulled = await this.#consumer.next(left);
      // Before 2.11, a replica that lags starts a consumer at its own end.
      if (pulled.ok && compare(pulled.value[0]?.seq ?? 0, from) >= 0) return ok(upTo(to, pulled.value));
      this.#hasLostConsumer = !pulled.ok && this.#consumer.delivered > 1;
      void this.#consumer.delete();
      this.#consumer = null;
    }
    if (signal.aborted) return err({ kind: 'aborted' });
    const scan = { from, upTo: to, filter, maxMessages: Math.min(left, batchFor(state, filter)), maxBytes: batchBytes };
    const direct = state.allowDirect ? await scanReplicas(deps, place, scan) : null;
    if (direct?.ok === false) return direct;
    const found = direct?.value.messages ?? [];
    const sequences = found.map(({ seq }) => seq);
    // A single replica is the leader.
    const sure = state.replicas === 1 ? ok(found.length) : await confirmGaps(deps, place, { from, filter, sequences });
    if (!sure.ok) return sure;
    if (sure.value > 0) return ok({ ...upTo(to, found.slice(0, sure.value)), isFromReplica: true });
    // A replica may lag and a delivery may be lost, so only the leader can say that there are no more messages.
    // With a filter, each message takes a round trip.
    const maxMessages = Math.min(left, (filter === '' ? 8 : 1) * leaderReadMessages);
    const led = await scanLeader(deps, place, { ...scan, maxMessages }, signal);
    if (!led.ok) return led;
    return ok(led.value.more ? upTo(to, led.value.messages) : { messages: led.value.messages, next: add(to, 1) });
  }
}

function upTo(to: Count, messages: readonly StoredMessage[]): Batch {
  const last = messages.at(-1)?.seq ?? to;
  if (compare(last, to) <= 0) return { messages, next: add(last, 1) };
  return { messages: messages.filter(({ seq }) => compare(seq, to) <= 0), next: add(to, 1) };
}

/** Few enough that the gaps in a batch are likely to be confirmed in one round trip. With a filter, each message may follow one. */
function batchFor({ replicas, messages, deleted }: StreamToRead, filter: string): number {
  if (replicas === 1) return directMessages;
  if (filter !== '') return gapsAtOnce;
  const perGap = Math.max(1, approximate(messages) / Math.max(deleted, 1));
  return Math.min(directMessages, Math.floor(gapsAtOnce * perGap));
}
