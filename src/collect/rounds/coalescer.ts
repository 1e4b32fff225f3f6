import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';

/**
 * Coalesces refresh requests: flushes the first immediately and batches the rest, at most once per interval. Losing a
 * server causes a burst of advisories, and short-lived consumers cause them without end. So a batch also waits for the one
 * before it, or requests would pile up whenever the servers or Conclave itself are slow.
 */
export class Coalescer<T> {
  readonly #clock: Clock;
  readonly #interval: DurationMs;
  readonly #flush: (items: ReadonlySet<T>) => Promise<unknown>;
  #items = new Set<T>();
  #last = Number.NEGATIVE_INFINITY;
  #cancel: Cancel | null = null;
  #isFlushing = false;

  /** `flush` handles its own errors. */
  constructor(clock: Clock, interval: DurationMs, flush: (items: ReadonlySet<T>) => Promise<unknown>) {
    this.#clock = clock;
    this.#interval = interval;
    this.#flush = flush;
  }

  add(item: T): void {
    this.#items.add(item);
    this.#schedule();
  }

  stop(): void {
    this.#cancel?.();
    this.#cancel = null;
    this.#items.clear();
  }

  #schedule(): void {
    if (this.#cancel || this.#isFlushing || this.#items.size === 0) return;
    const wait = this.#last + this.#interval - this.#clock.now();
    if (wait <= 0) void this.#send();
    else this.#cancel = this.#clock.after(wait, () => void this.#send());
  }

  async #send(): Promise<void> {
    this.#cancel = null;
    this.#last = this.#clock.now();
    const items = this.#items;
    this.#items = new Set();
    this.#isFlushing = true;
    await this.#flush(items);
    this.#isFlushing = false;
    this.#schedule();
  }
}
