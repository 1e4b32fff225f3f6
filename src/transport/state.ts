import type { ConnectionState } from '#domain/replies/observation.ts';
import { Listeners } from './listeners.ts';

/** The connection state and its listeners. */
export class StateHolder {
  #state: ConnectionState = 'connecting';
  readonly #listeners = new Listeners<[state: ConnectionState]>();
  readonly onChange = this.#listeners.on;

  get state(): ConnectionState {
    return this.#state;
  }

  /** `closed` is final. */
  set(state: ConnectionState): void {
    if (state === this.#state || this.#state === 'closed') return;
    this.#state = state;
    this.#listeners.emit(state);
  }
}
