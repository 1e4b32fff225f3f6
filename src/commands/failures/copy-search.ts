import { add, approximate, compare, max, min, subtract, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { localMs, serverMs, type DurationMs } from '#domain/base/time.ts';
import { originalsOf } from '#domain/failures/copy-headers.ts';
import { maxClockSkew } from '#domain/failures/follow-model.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import type { TrackedMessage } from '#domain/failures/tracked-message.ts';
import { sequencesBefore } from '#domain/messages/reading/message-search.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { streamToReadReply, type StreamToRead } from '#wire/ops/stream-content.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { RangeReader } from '#commands/messages/range-reader.ts';
import { mayCloseLink } from '#commands/messages/request-message.ts';
import { sequenceAt } from '#commands/messages/sequence-at.ts';
import { streamClient } from '#commands/stream-client.ts';
import { readingTime } from './content-index.ts';
import { noteCopies, type StoredCopy } from './note-copies.ts';

/** Of a stream's newest messages. The leader sends them one by one, and a direct get in batches. */
const maxSearched = { fromLeader: 20_000, direct: 200_000, bytes: 128 * 1024 * 1024 } as const;

/** What a stream has stored during a longer pause is more than a moment's reading (ms). */
const maxPause: DurationMs = 60_000;

/** Searches what a stream has stored since some messages failed for the copies that another page or service has sent. */
export class CopySearch {
  /** The failures that have turned out to have a copy. */
  readonly found = new Set<TrackedMessage>();
  #range: { readonly from: Count; readonly to: Count } | null = null;
  #next: Count = 0;
  #readAt = -Infinity;

  constructor(
    private readonly ledger: FailureLedger,
    readonly stream: StreamKey,
    private readonly failures: readonly TrackedMessage[],
  ) {}

  /** Whether it has been looking for the copies of all these. */
  covers(failures: readonly TrackedMessage[]): boolean {
    const own = new Set(this.failures);
    return failures.every((one) => own.has(one));
  }

  /** Of the messages that were there at first. A busy stream would never let the search end otherwise. */
  get progress(): { readonly done: number; readonly of: number } {
    if (this.#range === null) return { done: 0, of: 0 };
    const end = add(this.#range.to, 1);
    const of = compare(this.#range.from, end) < 0 ? sequencesBefore(end, this.#range.from) : 0;
    return { done: compare(this.#next, end) < 0 ? sequencesBefore(this.#next, this.#range.from) : of, of };
  }

  /** Reads for a moment, also what has been stored since the last time. */
  async advance(deps: PipelineDeps): Queried<null> {
    const { stream, ledger } = this;
    if (await mayCloseLink(deps, stream)) return ok(null);
    const facts = await streamClient(deps, streamPlace(stream)).info(streamToReadReply);
    if (!facts.ok) return facts;
    const to = facts.value.lastSeq;
    if (this.#range === null || deps.clock.now() - this.#readAt > maxPause) {
      const from = await this.#start(deps, facts.value);
      if (!from.ok) return from;
      this.#next = max(from.value, this.#next);
      this.#range = { from: this.#next, to };
    }

    const shift = deps.model()?.streams.get(stream)?.clockShift ?? 0;
    const { name } = streamPlace(stream);
    const copies: StoredCopy[] = [];
    let next = this.#next;
    const reader = new RangeReader(deps, { stream, from: next, to, filter: '' }, facts.value, 'withoutConsumer');
    const until = deps.clock.now() + readingTime;
    while (compare(next, to) <= 0 && deps.clock.now() <= until && !deps.signal.aborted) {
      const read = await reader.read(next);
      if (!read.ok) return read;
      for (const message of read.value.messages) {
        const of = originalsOf(message, name);
        if (of.length > 0)
          copies.push({ of, sequence: message.seq, subject: message.subject, at: localMs(message.time + shift) });
      }
      next = read.value.next;
    }
    void reader.close();
    const noted = await noteCopies(deps, ledger, stream, copies);
    if (!noted.ok) return noted;
    for (const failure of noted.value) this.found.add(failure);
    this.#next = next;
    this.#readAt = deps.clock.now();
    return ok(null);
  }

  async #start(deps: PipelineDeps, { allowDirect, messages, bytes, lastSeq }: StreamToRead): Queried<Count> {
    const { stream, failures } = this;
    const earliest = failures.reduce((first, { time }) => Math.min(first, time ?? 0), Infinity);
    const since = await sequenceAt(deps, { stream, time: serverMs(Math.max(earliest - maxClockSkew, 0)) }, deps.signal);
    if (!since.ok) return since;
    const bySize = Math.ceil((maxSearched.bytes * approximate(messages)) / Math.max(approximate(bytes), 1));
    const maxMessages = Math.min(allowDirect ? maxSearched.direct : maxSearched.fromLeader, bySize);
    const afterOriginal = add(failures.map(({ sequence }) => sequence).reduce(min), 1);
    return ok(max(max(since.value ?? add(lastSeq, 1), afterOriginal), subtract(add(lastSeq, 1), maxMessages)));
  }
}
