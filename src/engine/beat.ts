import type { Cancel, Clock } from '../domain/base/clock';
import type { DurationMs, LocalMs } from '../domain/base/time';

/** Interval between beats (ms). */
const beatPeriod: DurationMs = 1000;
/** A longer gap between beats means that the program was frozen or the machine was asleep (ms). */
const timeJumpThreshold: DurationMs = 3 * beatPeriod;

/** The engine's heartbeat. Also detects time jumps, since freezing a page stops its worker too. */
export class Beat {
  readonly #clock: Clock;
  readonly #onBeat: (seq: number, at: LocalMs) => void;
  readonly #onJump: () => void;
  #cancel: Cancel;
  #seq = 0;
  #last: LocalMs;

  constructor(clock: Clock, onBeat: (seq: number, at: LocalMs) => void, onJump: () => void) {
    this.#clock = clock;
    this.#onBeat = onBeat;
    this.#onJump = onJump;
    this.#last = clock.now();
    this.#cancel = clock.after(beatPeriod, () => this.#beat());
  }

  stop(): void {
    this.#cancel();
  }

  #beat(): void {
    this.#cancel = this.#clock.after(beatPeriod, () => this.#beat());
    const now = this.#clock.now();
    const jumped = now - this.#last > timeJumpThreshold;
    this.#last = now;
    this.#seq += 1;
    if (jumped) this.#onJump();
    this.#onBeat(this.#seq, now);
  }
}
