import type { Unsubscribe } from './transport.ts';

export class Listeners<Args extends readonly unknown[]> extends Set<(...args: Args) => void> {
  readonly on = (listener: (...args: Args) => void): Unsubscribe => {
    this.add(listener);
    return () => this.delete(listener);
  };

  /** Calls the listeners of this moment, even if one of them adds or removes another. */
  emit(...args: Args): void {
    [...this].forEach((listener) => listener(...args));
  }
}

/** Calls `listener` when the signal aborts, or immediately if it already has. */
export function onAbort(signal: AbortSignal, listener: () => void): Unsubscribe {
  signal.addEventListener('abort', listener);
  if (signal.aborted) listener();
  return () => signal.removeEventListener('abort', listener);
}
