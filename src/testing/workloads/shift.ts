import { setTimeout as sleep } from 'node:timers/promises';

/** Work in the background that ends together. */
export class Shift {
  #isOver = false;
  readonly #running = new Set<Promise<unknown>>();
  readonly #errors: unknown[] = [];

  /** Does nothing once the shift is over. */
  now(work: () => unknown): void {
    if (this.#isOver) return;
    const running = Promise.resolve(work())
      .catch((error: unknown) => this.#errors.push(error))
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  after(ms: number, work: () => unknown): void {
    void sleep(ms, null, { ref: false }).then(() => this.now(work));
  }

  /** At once, and then after each pause. */
  repeat(pauseMs: number, work: () => unknown): void {
    this.now(async () => {
      await work();
      this.after(pauseMs, () => this.repeat(pauseMs, work));
    });
  }

  /** Waits for what has begun. Rejects if any work has failed. */
  async end(): Promise<void> {
    this.#isOver = true;
    await Promise.all(this.#running);
    if (this.#errors.length > 0) throw new Error('a workload failed', { cause: this.#errors[0] });
  }
}
