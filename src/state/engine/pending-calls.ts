import type { OpError } from '../../domain/session/access/errors';
import { err, ok, type Result } from '../../lib/result';
import { trust } from './trust';

/** Calls that the engine has not responded to yet. */
export class PendingCalls {
  readonly #open = new Map<number, (result: Result<unknown, OpError>) => void>();
  readonly #onSent = new Map<number, () => void>();
  #last = 0;

  open<Value>(onSent: () => void): { readonly id: number; readonly result: Promise<Result<Value, OpError>> } {
    const id = ++this.#last;
    this.#onSent.set(id, onSent);
    const result = new Promise<Result<Value, OpError>>((resolve) => {
      this.#open.set(id, (answer) => {
        resolve(answer.ok ? ok(trust<Value>(answer.value)) : answer);
      });
    });
    return { id, result };
  }

  /** The call's action has been sent to the servers. */
  sent(id: number): void {
    this.#onSent.get(id)?.();
  }

  settle(id: number, result: Result<unknown, OpError>): void {
    this.#open.get(id)?.(result);
    this.#open.delete(id);
    this.#onSent.delete(id);
  }

  /** Fails all pending calls because the engine is gone. */
  lose(): void {
    for (const id of [...this.#open.keys()]) this.settle(id, err({ code: 'engineLost' }));
  }
}
