/** Runs tasks one at a time, in the order in which they were added. */
export class Serial {
  #last: Promise<unknown> = Promise.resolve();
  #size = 0;
  #refusal: string | null = null;

  get isIdle(): boolean {
    return this.#size === 0;
  }

  /** A task that fails does not stop later ones. */
  run<T>(task: () => Promise<T>): Promise<T> {
    if (this.#refusal !== null) return Promise.reject(new Error(this.#refusal));
    this.#size += 1;
    const result = this.#last.then(task).finally(() => (this.#size -= 1));
    this.#last = result.catch(() => undefined);
    return result;
  }

  /** Resolves when no task is left, including those that are added meanwhile. */
  async idle(): Promise<void> {
    while (!this.isIdle) await this.#last;
  }

  /** Waits for the tasks that were added so far, and refuses later ones. */
  close(reason: string): Promise<void> {
    this.#refusal = reason;
    return this.idle();
  }
}

/**
 * Runs a task once for all who ask before it begins, and never twice at a time. Nobody gets the result of a run that began
 * before they asked.
 */
export function shared<T>(task: () => Promise<T>, serial = new Serial()): () => Promise<T> {
  let next: Promise<T> | null = null;
  return () =>
    (next ??= serial.run(() => {
      next = null;
      return task();
    }));
}
