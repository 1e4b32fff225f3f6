import type { OpError } from '#domain/session/access/errors.ts';
import { err, type Result } from '#lib/result.ts';
import { trust } from './trust.ts';

/** Calls that the engine has not responded to yet. */
export class PendingCalls {
  readonly #open = new Map<number, { settle(result: Result<unknown, OpError>): void; onSent(): void }>();
  #last = 0;

  open<Value>(onSent: () => void): { readonly id: number; readonly result: Promise<Result<Value, OpError>> } {
    const id = ++this.#last;
    const result = new Promise<Result<unknown, OpError>>((settle) => void this.#open.set(id, { settle, onSent }));
    return { id, result: trust<Promise<Result<Value, OpError>>>(result) };
  }

  /** The call's action has been sent to the servers. */
  sent(id: number): void {
    this.#open.get(id)?.onSent();
  }

  settle(id: number, result: Result<unknown, OpError>): void {
    this.#open.get(id)?.settle(result);
    this.#open.delete(id);
  }

  /** Fails all pending calls because the engine is gone. */
  lose(): void {
    for (const id of [...this.#open.keys()]) this.settle(id, err({ code: 'engineLost' }));
  }
}
