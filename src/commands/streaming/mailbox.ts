import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { MoveError } from '#domain/streaming/move/move.ts';
import { err, ok, type Result } from '#lib/result.ts';

const linger: DurationMs = 20;

/** Hands what arrives in callbacks to one reader. The first failure ends it. */
export class Mailbox<Item> {
  #items: Item[] = [];
  #trouble: MoveError | null = null;
  #wake: () => void = () => undefined;

  constructor(private readonly clock: Pick<Clock, 'after'>) {}

  put(item: Item): void {
    this.#items.push(item);
    this.#wake();
  }

  fail(trouble: MoveError): void {
    this.#trouble ??= trouble;
    this.#wake();
  }

  /** Everything that has arrived. Empty: nothing did within `patience`. Waits a moment longer for `wanted` items. */
  async take(patience: DurationMs, wanted = 1): Promise<Result<readonly Item[], MoveError>> {
    await this.#until(1, patience);
    if (this.#items.length > 0) await this.#until(wanted, linger);
    const items = this.#items;
    this.#items = [];
    return this.#trouble === null ? ok(items) : err(this.#trouble);
  }

  async #until(count: number, timeout: DurationMs): Promise<void> {
    const isOver = () => this.#items.length >= count || this.#trouble !== null;
    if (isOver()) return;
    await new Promise<void>((resolve) => {
      const cancel = this.clock.after(timeout, resolve);
      this.#wake = () => {
        if (!isOver()) return;
        cancel();
        resolve();
      };
    });
    this.#wake = () => undefined;
  }
}
