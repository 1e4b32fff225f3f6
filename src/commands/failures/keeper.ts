import type { AccountQueryError } from '#domain/account/queries.ts';
import { consumerPlace, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isSettled } from '#domain/cluster/model/failure-state.ts';
import { keepPrefixOf, keepStreamOf, keptHeaders } from '#domain/failures/keep-stream.ts';
import type { KeepProblem } from '#domain/failures/listing.ts';
import { isFailure, type FailedMessage, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import type { Publication } from '#domain/publishing/publish.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import { readBatch, unasked } from '#commands/account/content-access.ts';
import { ownConnection } from '#commands/account/own-connection.ts';
import type { FailureHost, PipelineDeps } from '#commands/deps.ts';
import { admit, asRun, nothingToCheck } from '#commands/interlock/interlock.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';
import { send } from '#commands/publishing/publish.ts';
import { readEach, readTracked, sizeOf } from './read-messages.ts';

const maxBatch = 128;
const retryPause: DurationMs = 2000;

interface Queue {
  readonly waiting: Set<FailedMessage>;
  problem: KeepProblem | null;
}

/** Copies failed messages into the streams that keep them, as soon as their advisories arrive. */
export class Keeper {
  /** Each is being worked on. */
  readonly #queues = new Map<StreamKey, Queue>();

  constructor(
    private readonly deps: PipelineDeps,
    private readonly host: Pick<FailureHost, 'ledger' | 'onError'>,
    private readonly signal: AbortSignal,
  ) {}

  /** Why copies of this stream's messages are not being made, or could not be now. */
  problemOf(stream: StreamKey): KeepProblem | null {
    if (this.deps.model()?.streams.has(keepStreamOf(stream)) === false) return { kind: 'noStream' };
    const transport = ownConnection(this.deps, streamPlace(stream).account);
    return transport.ok ? (this.#queues.get(stream)?.problem ?? null) : transport.error;
  }

  keep(message: TrackedMessage): void {
    if (!isFailure(message) || message.kept !== null || message.isMissed || isSettled(message.state)) return;
    const known = this.#queues.get(message.stream);
    const queue = known ?? { waiting: new Set(), problem: null };
    queue.waiting.add(message);
    this.#queues.set(message.stream, queue);
    if (known === undefined) this.#drain(message.stream, queue).catch(this.host.onError);
  }

  /** Copies nothing more of this stream. */
  forget(stream: StreamKey): void {
    this.#queues.get(stream)?.waiting.clear();
  }

  async #drain(stream: StreamKey, queue: Queue): Promise<void> {
    const { deps, signal, host } = this;
    try {
      // Lets the advisories that have arrived together make up one batch.
      await sleep(deps.clock, 0);
      while (queue.waiting.size > 0 && !signal.aborted) {
        const copied = await readBatch(deps, unasked, stream, (apart) => this.#copySome(apart, stream, queue.waiting));
        queue.problem = copied.ok ? null : copied.error;
        if (copied.ok) continue;
        for (const message of queue.waiting) if (host.ledger.get(message) !== message) queue.waiting.delete(message);
        await sleep(deps.clock, retryPause, signal);
      }
    } finally {
      this.#queues.delete(stream);
    }
  }

  async #copySome(deps: PipelineDeps, stream: StreamKey, waiting: Set<FailedMessage>): Queried<null> {
    const { ledger } = this.host;
    const transport = ownConnection(deps, streamPlace(stream).account);
    if (!transport.ok) return transport;
    // Keeping was confirmed and audited when it was turned on.
    const admitted = await admit(asRun(deps), [], nothingToCheck);
    if (!admitted.ok) return admitted;
    const batch: FailedMessage[] = [];
    for (const message of waiting) if (batch.push(message) === maxBatch) break;

    const copies: Queried<null>[] = [];
    let bytes = 0;
    const copy = async (message: FailedMessage, found: StoredMessage | null): Queried<null> => {
      const sent =
        found &&
        (await send(
          deps,
          admitted.value.sender,
          transport.value,
          { name: streamPlace(keepStreamOf(stream)).name, republish: null },
          copyOf(message, found),
        ));
      if (sent?.ok === false && !canNeverBeKept(sent.error)) return sent;
      if (sent?.ok && sent.value.sequence === 0) return err({ kind: 'outcomeUnknown' });
      ledger.change(message, sent?.ok ? { kept: sent.value.sequence } : { isMissed: true });
      waiting.delete(message);
      return ok(null);
    };
    const read = await readEach(deps, stream, batch, {
      read: async (message) => {
        const found = await readTracked(deps, ledger, message);
        return !found.ok && canNeverBeKept(found.error) ? ok(null) : found;
      },
      take: (message, found) => {
        bytes += found === null ? 0 : sizeOf(found);
        copies.push(copy(message, found));
      },
      isOver: () => bytes >= batchBytes,
    });
    return (await Promise.all(copies)).find((one) => !one.ok) ?? read;
  }
}

/** Its id is the same for each try, and in each tab of a browser. */
function copyOf(failure: FailedMessage, original: StoredMessage): Publication {
  return {
    subject: `${keepPrefixOf(failure.stream)}.${original.subject}`,
    body: original.body,
    headers: keptHeaders(failure, original),
    id: `failed-${consumerPlace(failure.consumer).name}-${String(original.seq)}-${original.timeText}`,
    lastSequence: null,
    lastSubjectSequence: null,
    ttl: null,
  };
}

function canNeverBeKept(failure: AccountQueryError): boolean {
  const isTooLarge = failure.kind === 'refused' && /exceeds maximum|too large|to large/.test(failure.description);
  return isTooLarge || ['tooLarge', 'tooLargeForLeaf', 'unsendable'].includes(failure.kind);
}
