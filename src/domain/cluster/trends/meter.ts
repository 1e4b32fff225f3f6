import { approximate, compare, subtract, type Count } from '#domain/base/count.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';

/** Replies that are closer together give no usable rate (ms). */
const minSpan: DurationMs = 1500;

/** A score is halved after about an hour of samples. */
const decay = 0.999;

/** Turns the counter of one stream or consumer into a rate. */
export class Meter {
  /** Per second, between the last two replies. NaN: unknown. */
  rate = NaN;
  /** The rate is unknown because its last two replies are too far apart. */
  isInterrupted = false;
  /** How busy it has been lately. Decides whose history is kept for a day. */
  score = 0;
  /** The last known number of unprocessed messages. */
  unprocessed = NaN;
  /** Tells a stream from an earlier one of the same name. */
  created: ServerMs | null = null;
  /** The number of the sample that it was last part of. */
  sample = 0;
  #counter: Count = 0;
  #stamp: Stamp | null = null;

  /** After more than `maxSpan` without a reply, the difference says nothing about the present. */
  read(counter: Count, stamp: Stamp, maxSpan: DurationMs): void {
    const before = this.#stamp;
    // A server's own clock is free of the delays on the way, but cannot be compared with another's.
    const span = before === null ? Infinity : before.id === stamp.id ? stamp.time - before.time : stamp.at - before.at;
    if (Math.abs(span) < minSpan) return;
    this.isInterrupted = before !== null && span > maxSpan;
    const isContinuous = span > 0 && span <= maxSpan && compare(counter, this.#counter) >= 0;
    this.rate = isContinuous ? (approximate(subtract(counter, this.#counter)) * 1000) / span : NaN;
    this.#counter = counter;
    this.#stamp = stamp;
  }

  /** Its next reply counts as its first. */
  restart(): void {
    this.#stamp = null;
  }

  /** A stream's first message can have any sequence: a mirror starts where its upstream does. */
  skipTo(counter: Count): void {
    if (compare(this.#counter, counter) < 0 && this.#counter === 0) this.#counter = counter;
  }

  /** `samples`: taken since the last call. */
  rank(activity: number, samples = 1): void {
    this.score = Math.max(this.score * decay ** samples, Number.isNaN(activity) ? 0 : activity);
  }
}
