import { Runner, type RunKind, type StepOutcome } from '#domain/runs/runner.ts';
import { isRefusal } from '#collect/jetstream/errors.ts';
import { failed, stopped } from '#contract/audit-rule.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { placeOfContents } from '#domain/failures/keep-stream.ts';
import { maxDirectRate, type ResendError } from '#domain/failures/resend.ts';
import { isDueForRemoval, isSent, isUnsent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { readBatch, type ContentAsker } from '#commands/account/content-access.ts';
import type { OpenEntry } from '#commands/audit/operation-entry.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';
import { Destinations } from './destinations.ts';
import { removeDeliveryConsumers } from './delivery-consumers.ts';
import type { PlanContext } from './make-plan.ts';
import { isFull } from './publish-copies.ts';
import { sendBatch, type BatchContext, type RunOrder } from './send-batch.ts';

const maxBatch = { published: 256, direct: 10 } as const;
/** How long a run goes on trying without progress. An election ends much sooner, and an idle worker pulls again (ms). */
const patience: DurationMs = 90_000;
const retryPause: DurationMs = 500;

export interface RunItem {
  readonly message: TrackedMessage;
  readonly size: number;
}

export interface ResendSetup extends PlanContext, RunOrder {
  readonly id: string;
  readonly asker: ContentAsker;
  /** Those of one stream follow each other. */
  readonly items: readonly RunItem[];
  /** How many an earlier start of the same run has dealt with. */
  readonly doneBefore: number;
  /** By stream. */
  readonly entries: ReadonlyMap<StreamKey, OpenEntry>;
  readonly signal: AbortSignal;
}

/** Sends messages again, one batch after another, at the chosen pace. */
export class ResendRun {
  readonly runner: Runner;
  /** What has stopped it. */
  trouble: ResendError | null = null;
  #next = 0;
  readonly #tallies = new Map<StreamKey, { sent: number; removed: number }>();

  constructor(private readonly setup: ResendSetup) {
    const { deps, signal, doneBefore, items, task } = setup;
    const kind: RunKind = {
      step: () => this.#run(),
      progress: () => ({ done: doneBefore + this.#next, of: doneBefore + items.length }),
      holds: () => task.streams,
      canPause: true,
    };
    this.runner = new Runner(kind, { clock: deps.clock, signal });
  }

  /** Its batches save themselves, in the journal. */
  async #run(): Promise<StepOutcome> {
    const { host, items, entries, signal } = this.setup;
    this.trouble = await this.#sendAll().catch((error: unknown) => {
      host.onError(error);
      return { kind: 'outcomeUnknown' } as const;
    });
    for (const { message } of items.slice(this.#next))
      if (isSent(message.attempt) && message.attempt.outcome === 'sending')
        host.ledger.change(message, { attempt: { ...message.attempt, outcome: 'inDoubt' } });
    if (!signal.aborted) await this.#save();

    const unfinished = new Set(items.slice(this.#next).map(({ message }) => message.stream));
    const outcome = this.trouble === null ? stopped : failed(this.trouble.kind);
    for (const [stream, entry] of entries) {
      const { sent = 0, removed = 0 } = this.#tallies.get(stream) ?? {};
      void entry.end({
        tally: { messages: sent, ...(removed > 0 && { removed }) },
        ...(unfinished.has(stream) && { outcome }),
      });
    }
    if (this.#next === items.length) return 'done';
    return this.runner.state === 'running' ? 'stopped' : 'more';
  }

  async #sendAll(): Promise<ResendError | null> {
    const { deps, host, items, id, signal, task } = this.setup;
    const destinations = new Destinations(deps, host);
    const count = (what: 'sent' | 'removed', stream: StreamKey) => {
      const tally = this.#tallies.get(stream) ?? { sent: 0, removed: 0 };
      this.#tallies.set(stream, { ...tally, [what]: tally[what] + 1 });
    };
    const context = { ...this.setup, ledger: host.ledger, run: id, destinations, count, save: () => this.#save() };
    const trouble = await this.#sendBatches(context);
    const vias = new Set(items.map(({ message }) => placeOfContents(message).stream));
    if (task.isDirect && !signal.aborted) for (const via of vias) await removeDeliveryConsumers(context, via);
    return trouble;
  }

  async #sendBatches(context: BatchContext): Promise<ResendError | null> {
    const { deps, items, asker, task } = this.setup;
    const { clock } = deps;
    const { destinations } = context;
    const rate = Math.min(task.rate ?? Infinity, task.isDirect ? maxDirectRate : Infinity);
    let progressAt = clock.now();

    while (this.runner.state === 'running') {
      const startedAt = clock.now();
      const batch = this.#nextBatch(rate);
      const stream = batch[0]?.stream;
      if (stream === undefined) return null;
      const sent = await readBatch(deps, asker, stream, async (apart) =>
        ok(await sendBatch({ ...context, deps: apart }, stream, batch)),
      );
      const trouble = sent.ok ? sent.value : sent.error;
      const before = this.#next;
      while (this.#next < items.length && !this.#isLeft(items[this.#next]?.message)) this.#next += 1;
      if (this.#next > before) progressAt = clock.now();
      if (trouble !== null && (isLasting(trouble) || clock.now() - progressAt > patience)) return trouble;
      if (trouble !== null) destinations.refresh(0);
      const rest = trouble === null ? (1000 * batch.length) / rate - (clock.now() - startedAt) : retryPause;
      if (rest > 0 && this.#next < items.length) await sleep(clock, rest, this.runner.signal);
    }
    return null;
  }

  #isLeft(message: TrackedMessage | undefined): boolean {
    const { id, host } = this.setup;
    const isOwn = message?.attempt?.run === id && host.ledger.get(message) === message;
    return isOwn && (isUnsent(message) || isDueForRemoval(message));
  }

  /** A quarter of a second's worth, of one stream. */
  #nextBatch(rate: number): readonly TrackedMessage[] {
    const { items, task } = this.setup;
    const length = Math.min(Math.ceil(rate / 4), maxBatch[task.isDirect ? 'direct' : 'published']);
    const batch: TrackedMessage[] = [];
    let bytes = 0;
    for (const { message, size } of items.slice(this.#next, this.#next + length)) {
      bytes += size;
      if (batch[0] !== undefined && (batch[0].stream !== message.stream || bytes > batchBytes)) break;
      batch.push(message);
    }
    return batch;
  }

  async #save(): Promise<ResendError | null> {
    try {
      await this.setup.host.ledger.journal?.save();
      return null;
    } catch {
      return { kind: 'notSaved' };
    }
  }
}

/** Whether trying again at once is of no use. */
function isLasting(trouble: ResendError): boolean {
  if (trouble.kind === 'refused') return isFull(trouble) || isRefusal(trouble, 'streamNotFound');
  return ['planChanged', 'notSaved', 'denied', 'needsConnection', 'notSent', 'unsendable', 'tooLargeForLeaf'].includes(
    trouble.kind,
  );
}
