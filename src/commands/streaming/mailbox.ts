import type { Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';
import type { MoveTrouble } from '../../domain/streaming/move/move';
import { err, ok, type Result } from '../../lib/result';

/** Hands what arrives in callbacks to one reader. The first failure ends it. */
export class Mailbox<Item> {
  #items: Item[] = [];
  #trouble: MoveTrouble | null = null;
  #wake: () => void = () => undefined;

  constructor(private readonly clock: Pick<Clock, 'after'>) {}

  put(item: Item): void {
    this.#items.push(item);
    this.#wake();
  }

  fail(trouble: MoveTrouble): void {
    this.#trouble ??= trouble;
    this.#wake();
  }

  /** Everything that has arrived. Empty: nothing did within `patience`. */
  async take(patience: DurationMs): Promise<Result<readonly Item[], MoveTrouble>> {
    if (this.#items.length === 0 && this.#trouble === null) {
      await new Promise<void>((resolve) => {
        const cancel = this.clock.after(patience, resolve);
        this.#wake = () => {
          cancel();
          resolve();
        };
      });
      this.#wake = () => undefined;
    }
    const items = this.#items;
    this.#items = [];
    return this.#trouble === null ? ok(items) : err(this.#trouble);
  }
}
