import type { ConnectionState } from '../domain/replies/observation';
import type { Unsubscribe } from './transport';

/** The connection state and its listeners. */
export class StateHolder {
  #state: ConnectionState = 'connecting';
  readonly #listeners = new Set<(state: ConnectionState) => void>();

  get state(): ConnectionState {
    return this.#state;
  }

  /** `closed` is final. */
  set(state: ConnectionState): void {
    if (state === this.#state || this.#state === 'closed') return;
    this.#state = state;
    [...this.#listeners].forEach((listener) => listener(state));
  }

  onChange(listener: (state: ConnectionState) => void): Unsubscribe {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
