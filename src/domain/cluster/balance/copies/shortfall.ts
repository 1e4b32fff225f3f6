import { approximate } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import { acceptedBetween, removingSetting } from '#domain/cluster/balance/removal.ts';
import type { LinkLedger } from './link-ledger.ts';

/** A shortfall against inferred positions may be messages under way, unless it lasts this long (ms). */
const inFlightFor: DurationMs = 20_000;

/**
 * How many fewer messages a stream has stored than its links have passed. Messages that come in any other way only lower
 * it, so it is a lower bound for what was skipped or has not arrived.
 */
export class CopyShortfall {
  /** At the latest reading. */
  count = 0;
  /** The least that it has been for long enough to be believed. */
  lasting = 0;
  /** Since when it has lasted, and the least that it was meanwhile. */
  #held: { readonly since: LocalMs; readonly least: number; readonly lastSeq: number } | null = null;
  /** The difference at which nothing is missing. */
  #base = Infinity;
  /** Of a mirror: the sequences that it has left empty, and how many of those it has yet to pass. */
  #gaps = 0;
  #ahead = 0;
  #lags = new Map<LinkLedger, number>();

  constructor(
    /** The links that take every message of their upstreams. */
    readonly links: readonly LinkLedger[],
    private latest: StreamReading,
  ) {
    // An upstream that has never removed a message can be compared with the stream's whole past.
    const isIntact = ({ latest: { link, after } }: LinkLedger) =>
      !link.hasStart && after !== undefined && after.state.messages === after.state.lastSeq;
    if (latest.config.mirrorOf !== null || links.every(isIntact)) this.#base = 0;
    this.enter(latest);
  }

  /** Call after the links have entered this reading. */
  enter(now: StreamReading): void {
    const { at } = now.stamp;
    const lastSeq = approximate(now.state.lastSeq);
    const sum = (bound: 'least' | 'most') => this.links.reduce((total, one) => total + one.position[bound], 0);
    if (now.config.mirrorOf === null) {
      this.#base = Math.min(this.#base, sum('most') - lastSeq);
      this.count = excess(sum('least') - lastSeq, this.#base);
    } else this.count = excess(this.#countGaps(now, excess(sum('least'), lastSeq)), this.#base);

    const held = this.#isCatchingUp() ? null : this.#held;
    this.#held =
      this.count === 0 ? null : { since: at, lastSeq, ...held, least: Math.min(this.count, held?.least ?? Infinity) };
    const needed = this.links.every(({ isReported }) => isReported) ? 1 : inFlightFor;
    this.lasting = this.#held !== null && at - this.#held.since >= needed ? this.#held.least : 0;
    this.latest = now;
  }

  /** Whether the stream has stored nothing since the shortfall began to last. */
  get isStill(): boolean {
    return this.#held?.lastSeq === approximate(this.latest.state.lastSeq);
  }

  /** Takes this many as explained, and judges anew whether the rest lasts. */
  settle(count: number): void {
    const { stamp, state } = this.latest;
    this.#base += count;
    this.count -= count;
    this.lasting = 0;
    this.#held = this.count === 0 ? null : { since: stamp.at, least: this.count, lastSeq: approximate(state.lastSeq) };
  }

  /** `ahead`: sequences beyond the mirror's last that the upstream has removed. They count now, and not again when it skips them. */
  #countGaps(now: StreamReading, ahead: number): number {
    const before = this.latest;
    const passed = acceptedBetween(before, now);
    const hasNoneFromBefore = now.state.firstSeq > before.state.lastSeq;
    const left = hasNoneFromBefore
      ? excess(passed, now.state.messages)
      : excess(now.state.deleted, before.state.deleted);
    const counted = Math.min(passed, this.#ahead);
    this.#gaps +=
      (showsGaps(before, now) ? excess(Math.min(left, passed), counted) : 0) + excess(ahead, this.#ahead - counted);
    this.#ahead = ahead;
    return this.#gaps;
  }

  /** A lag that changes belongs to a link that is receiving, and explains the shortfall. */
  #isCatchingUp(): boolean {
    const before = this.#lags;
    const inferred = this.links.filter(({ isReported }) => !isReported);
    this.#lags = new Map(inferred.map((one) => [one, approximate(one.latest.link.lag)]));
    return [...this.#lags].some(([one, lag]) => lag > 0 && lag !== before.get(one));
  }
}

/** Whether a mirror's empty sequences are those that it skipped, and not those that its own limits have removed since. */
export function showsGaps(before: StreamReading, now: StreamReading): boolean {
  // An old gap that leaves the front hides a new one.
  if (before.state.deleted > 0 && now.state.firstSeq > before.state.firstSeq) return false;
  return now.config.retention === 'limits' && removingSetting(before, now, before.state.lastSeq) === null;
}
