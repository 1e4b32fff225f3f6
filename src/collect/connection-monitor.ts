import type { Clock } from '#domain/base/clock.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ConnectionState } from '#domain/replies/observation.ts';
import type { Transport, Unsubscribe } from '#transport/transport.ts';
import type { Ingest } from './intake/ingest.ts';
import { newConnectionMs } from './rounds/periods.ts';
import type { RoundResult } from './rounds/round.ts';

/** Rounds without any reply before dialling another server. Ours is then frozen, or responds only to PING. */
const maxEmptyRounds = 2;

/** Tracks the connection state as requests see it: an open socket whose requests get no response is `stale`. */
export class ConnectionMonitor {
  readonly #transport: Transport;
  readonly #clock: Clock;
  readonly #take: Ingest;
  readonly stop: Unsubscribe;
  #state: ConnectionState;
  #empty = 0;
  #since: LocalMs;

  constructor(transport: Transport, clock: Clock, take: Ingest, onLive: () => void) {
    this.#transport = transport;
    this.#clock = clock;
    this.#take = take;
    this.#state = transport.state;
    this.#since = clock.now();
    this.#record();
    this.stop = transport.onState((state) => {
      this.#empty = 0;
      this.#since = clock.now();
      this.#set(state);
      if (state === 'live') onLive();
    });
  }

  get state(): ConnectionState {
    return this.#state;
  }

  /** Whether the connection is recent, so the address may have led to a different cluster than before. */
  get isNew(): boolean {
    return this.#clock.now() - this.#since < newConnectionMs;
  }

  /** Call after each liveness round. Returns whether to poll again immediately. */
  round(result: RoundResult): 'again' | 'wait' {
    if (this.#transport.state !== 'live') return 'wait';
    if (result.replies > 0) {
      this.#empty = 0;
      this.#set('live');
      return 'wait';
    }
    if (result.failure?.code !== 'timeout') return 'wait';
    this.#empty += 1;
    this.#set('stale');
    if (this.#empty < maxEmptyRounds) return 'again';
    this.#empty = 0;
    this.#transport.redial();
    return 'wait';
  }

  /** Marks the connection stale because the program was frozen or the machine was asleep. */
  markStale(): void {
    if (this.#state === 'live') this.#set('stale');
  }

  #set(state: ConnectionState): void {
    if (state === this.#state) return;
    this.#state = state;
    this.#record();
  }

  #record(): void {
    this.#take({ kind: 'link', at: this.#clock.now(), link: this.#state }, true);
  }
}
