import { setImmediate, setTimeout } from 'node:timers/promises';
import type { DurationMs } from '#domain/base/time.ts';

const longestRest: DurationMs = 50;

/**
 * Shares out the thread's time for bulk work. Each party has a queue of its own, and the queues are served in rotation,
 * so thirty pages of one account get as much as one page of another. After each turn, bulk work rests for as long as
 * that took, and single requests get in between.
 */
export class Turns {
  /** In the order in which they are served next. */
  readonly #queues = new Map<string, (() => void)[]>();

  /** Resolves when this party may do its next piece. */
  take(party: string): Promise<void> {
    const isIdle = this.#queues.size === 0;
    const queue = this.#queues.getOrInsertComputed(party, () => []);
    const turn = new Promise<void>((resolve) => queue.push(resolve));
    if (isIdle) void this.#serve();
    return turn;
  }

  /** A map's iterator also visits the entries that are added meanwhile, so this ends only when nobody waits. */
  async #serve(): Promise<void> {
    for (const [party, queue] of this.#queues) {
      const start = performance.now();
      queue.shift()?.();
      await setImmediate();
      await setTimeout(Math.min(performance.now() - start, longestRest));
      this.#queues.delete(party);
      if (queue.length > 0) this.#queues.set(party, queue);
    }
  }
}
