import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLeftOver, isOfCopy } from '#domain/cluster/model/consumer-plan.ts';
import { isReader } from '#domain/cluster/verification/readers.ts';
import type { ConsumerBalance, StreamBalance, Writes } from './balance.ts';
import { between, excess, none, plus, type Bounds } from './bounds.ts';
import type { ConsumerLedger } from './consumer-ledger.ts';
import { isStopped, uncounted, type CopyBalance } from './copies/copy-balance.ts';
import { isUpstream } from './hidden-readers.ts';
import { Reach } from './reach.ts';
import type { ConsumerReading, StreamReading } from './reading.ts';
import { acceptedBetween } from './removal.ts';
import { writesOf } from './writes.ts';

/** A queue that is read slowly has room at some polls and none at others. It counts as full across a gap this long. */
const fullAcross: DurationMs = 20_000;

/** Adds up what one stream took in, and holds its consumers' ledgers. */
export class StreamLedger {
  consumers: readonly ConsumerLedger[] = [];
  /** Whether those are all that read from it. */
  isComplete = false;
  /** `null`: it keeps messages regardless of its consumers. */
  reach: Reach | null = null;
  /** The first and the latest reading at which a limit of its own left no room. */
  full: { readonly since: LocalMs; readonly lastAt: LocalMs; readonly writes: Writes } | null = null;
  readonly #since: LocalMs;
  #accepted = none;
  /** A new leader may report a lower last sequence for a moment. */
  #highest: StreamReading;
  #previous: StreamReading | null = null;

  constructor(
    readonly created: ServerMs | null,
    public latest: StreamReading,
  ) {
    this.#since = latest.stamp.at;
    this.#highest = latest;
  }

  enter(now: StreamReading): void {
    const before = this.#highest;
    const atMost = acceptedBetween(before, now);
    // A mirror skips sequences.
    const least =
      now.config.mirrorOf === null ? atMost : Math.min(atMost, excess(now.state.messages, before.state.messages));
    this.#accepted = plus(this.#accepted, between(least, atMost));
    if (now.state.lastSeq >= before.state.lastSeq || before !== this.latest) this.#highest = now;
    this.#previous = this.latest;
    this.latest = now;
  }

  /** Its latest reading that is not later than `time`. */
  readingBefore(time: LocalMs): StreamReading | undefined {
    return [this.latest, this.#previous ?? this.latest].find(({ stamp }) => stamp.at <= time);
  }

  enterConsumers(consumers: readonly ConsumerLedger[], isComplete: boolean): void {
    this.consumers = consumers;
    this.isComplete = isComplete;
    const { retention } = this.latest.config;
    this.reach = retention === 'workqueue' || retention === 'interest' ? (this.reach ?? new Reach()) : null;
    this.reach?.enter(this.latest, isComplete ? consumers : null);
  }

  enterWrites(writes: Writes): void {
    const { at } = this.latest.stamp;
    if (writes === 'full' || writes === 'subjectFull')
      this.full = { since: this.full?.since ?? at, lastAt: at, writes };
    else if (this.full !== null && at - this.full.lastAt > fullAcross) this.full = null;
  }

  balanceIn(model: ClusterModel, stream: StreamModel, copies: readonly CopyBalance[]): StreamBalance {
    const [inward, outward] = [
      copies.filter((one) => one.stream === stream.key),
      copies.filter(({ upstream }) => upstream === stream.key),
    ];
    const isCountedApart = ({ row, config, stamp }: ConsumerReading) =>
      isLeftOver(row, stamp.time) || isReader(row.name) || (outward.length > 0 && isOfCopy(config));
    const parts = this.consumers.flatMap(({ latest, balance }) => (isCountedApart(latest) ? [] : balance));
    const sum = (part: (one: ConsumerBalance) => Bounds) => parts.map(part).reduce(plus, none);
    const skippedBy = (links: readonly CopyBalance[]) => links.map(({ skipped }) => skipped).reduce(plus, none);
    const hasUpstreams =
      inward.length > 0 || this.latest.config.mirrorOf !== null || this.latest.config.sourcesOf.length > 0;
    return {
      kind: 'stream',
      key: stream.key,
      since: this.#since,
      asOf: this.latest.stamp.at,
      isPartial: !this.isComplete,
      accepted: this.#accepted,
      delivered: sum((one) => one.delivered),
      acknowledged: sum((one) => one.acknowledged),
      failed: sum((one) => one.failed),
      removedUnread: sum((one) => one.removedUnread),
      notCopied: outward.length > 0 ? skippedBy(outward) : isUpstream(model, stream) ? uncounted : null,
      skipped: inward.length > 0 ? skippedBy(inward) : hasUpstreams ? uncounted : null,
      isCopyStopped: copies.some(({ state }) => isStopped(state)),
      waiting: sum((one) => one.waiting),
      outstanding: sum((one) => one.outstanding),
      unheld: sum((one) => one.unheld),
      discarded: this.isComplete ? (this.reach?.discarded ?? null) : null,
      unreachable: this.reach?.unreachable ?? null,
      writes: writesOf(model, stream, this.consumers),
    };
  }
}
