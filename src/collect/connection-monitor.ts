import type { Clock } from '../domain/base/clock';
import type { LocalMs } from '../domain/base/time';
import type { ConnectionState } from '../domain/replies/observation';
import type { Transport, Unsubscribe } from '../transport/transport';
import type { Ingest } from './ingest';
import { newConnectionMs } from './periods';
import type { RoundResult } from './round';

/** Rounds without any reply after which another server is dialled: ours answers PING and nothing else, or is frozen. */
const maxEmptyRounds = 2;

/** The state of the link as requests show it: an open socket whose requests nobody answers is `stale`. */
export class ConnectionMonitor {
  readonly #transport: Transport;
  readonly #clock: Clock;
  readonly #take: Ingest;
  readonly #onLive: () => void;
  readonly #end: Unsubscribe;
  #state: ConnectionState;
  #empty = 0;
  #since: LocalMs;

  constructor(transport: Transport, clock: Clock, take: Ingest, onLive: () => void) {
    this.#transport = transport;
    this.#clock = clock;
    this.#take = take;
    this.#onLive = onLive;
    this.#state = transport.state;
    this.#since = clock.now();
    this.#record();
    this.#end = transport.onState((state) => {
      this.#empty = 0;
      this.#since = clock.now();
      this.#set(state);
      if (state === 'live') this.#onLive();
    });
  }

  get state(): ConnectionState {
    return this.#state;
  }

  /** The address may have led to another cluster than before. */
  get isNew(): boolean {
    return this.#clock.now() - this.#since < newConnectionMs;
  }

  /** After a round of liveness. Returns whether to ask again at once. */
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

  /** Nothing is known to be fresh: this program was frozen, or the machine asleep. */
  markStale(): void {
    if (this.#state === 'live') this.#set('stale');
  }

  stop(): void {
    this.#end();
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
