/** Queue priority. Lower numbers go first. */
export type Priority = 0 | 1 | 2 | 3;

/**
 * Runs one heavy request at a time. Each server handles system requests serially, so two large ones at once delay every
 * other monitoring client and the users' API calls.
 */
export class HeavyRequestQueue {
  readonly #waiting: { readonly priority: Priority; readonly go: () => void }[] = [];
  #busy = false;

  async run<T>(priority: Priority, task: () => Promise<T>): Promise<T> {
    if (this.#busy) await this.#turn(priority);
    this.#busy = true;
    try {
      return await task();
    } finally {
      this.#next();
    }
  }

  #turn(priority: Priority): Promise<void> {
    return new Promise((go) => {
      const place = this.#waiting.findIndex((other) => other.priority > priority);
      this.#waiting.splice(place < 0 ? this.#waiting.length : place, 0, { priority, go });
    });
  }

  /** Hands over to the next task without clearing `#busy`, so that no other task can jump the queue. */
  #next(): void {
    const next = this.#waiting.shift();
    if (next) next.go();
    else this.#busy = false;
  }
}
