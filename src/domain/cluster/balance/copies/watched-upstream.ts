import { approximate } from '#domain/base/count.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import { acceptedBetween } from '#domain/cluster/balance/removal.ts';

/** Enough to find one from before a link's last contact, and one from after its report. */
const maxReadings = 4;
/** The rate is that of the last one or two such periods (ms). */
const ratePeriod: DurationMs = 60_000;

/** The latest readings of an upstream. They are kept while it is out of view. */
export class WatchedUpstream {
  readonly key: StreamKey;
  readonly account: AccountId;
  site = '';
  /** It has a leader that reports. */
  isInView = true;
  /** The average, in bytes. `null`: no stored message was seen. */
  messageSize: number | null = null;
  /** Newest first. */
  #readings: readonly [StreamReading, ...StreamReading[]];
  #rateMarks: readonly [older: StreamReading, newer: StreamReading];

  constructor(
    { key, account }: StreamModel,
    public created: ServerMs | null,
    first: StreamReading,
  ) {
    this.key = key;
    this.account = account;
    this.#readings = [first];
    this.#rateMarks = [first, first];
    this.#measure(first);
  }

  get latest(): StreamReading {
    return this.#readings[0];
  }

  /** Messages per second. `null` until it has been read twice. */
  get rate(): number | null {
    const [from] = this.#rateMarks;
    const elapsed = this.latest.stamp.at - from.stamp.at;
    return elapsed > 0 ? (1000 * acceptedBetween(from, this.latest)) / elapsed : null;
  }

  enter(now: StreamReading): void {
    if (now.stamp.at <= this.latest.stamp.at) return;
    this.#readings = [now, ...this.#readings.slice(0, maxReadings - 1)];
    const [, newer] = this.#rateMarks;
    if (now.stamp.at - newer.stamp.at >= ratePeriod) this.#rateMarks = [newer, now];
    this.#measure(now);
  }

  /** The latest reading that is not later than `time`. */
  before(time: number): StreamReading | undefined {
    return this.#readings.find(({ stamp }) => stamp.at <= time);
  }

  /** The earliest reading that is not earlier than `time`. */
  after(time: number): StreamReading | undefined {
    return this.#readings.findLast(({ stamp }) => stamp.at >= time);
  }

  #measure({ state: { messages, bytes } }: StreamReading): void {
    if (messages > 0) this.messageSize = approximate(bytes) / approximate(messages);
  }
}

/** Empty for a standalone server without a domain. */
export function siteOf({ domain, cluster }: StreamModel): string {
  return domain === '' ? (cluster ?? '') : domain;
}
