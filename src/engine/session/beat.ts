import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';

/** Interval between beats (ms). */
const beatPeriod: DurationMs = 1000;
/** A longer gap between beats means that the program was frozen or the machine was asleep (ms). */
const timeJumpThreshold: DurationMs = 3 * beatPeriod;
/**
 * A program that worked for this share of a gap was busy, not frozen. Reading everything again would only make it
 * busier.
 */
const minBusyShare = 0.05;
/** A clock that is set back by less makes polls seem out of order for no longer than that (ms). */
const setBackThreshold: DurationMs = 10_000;

export type TimeJump = 'ahead' | 'back';

/** The engine's heartbeat. Also detects time jumps, since freezing a page stops its worker too. */
export class Beat {
  readonly #clock: Clock;
  readonly #onBeat: (seq: number, at: LocalMs) => void;
  readonly #onJump: (jump: TimeJump) => void;
  #cancel: Cancel;
  #seq = 0;
  #last: LocalMs;
  #used: DurationMs;

  constructor(clock: Clock, onBeat: (seq: number, at: LocalMs) => void, onJump: (jump: TimeJump) => void) {
    this.#clock = clock;
    this.#onBeat = onBeat;
    this.#onJump = onJump;
    this.#last = clock.now();
    this.#used = clock.processorTime?.() ?? 0;
    this.#cancel = clock.after(beatPeriod, () => this.#beat());
  }

  stop(): void {
    this.#cancel();
  }

  #beat(): void {
    this.#cancel = this.#clock.after(beatPeriod, () => this.#beat());
    const now = this.#clock.now();
    const passed = now - this.#last;
    const used = this.#clock.processorTime?.() ?? 0;
    const wasBusy = used - this.#used >= minBusyShare * passed;
    this.#last = now;
    this.#used = used;
    this.#seq += 1;
    if (passed > timeJumpThreshold && !wasBusy) this.#onJump('ahead');
    else if (passed < -setBackThreshold) this.#onJump('back');
    this.#onBeat(this.#seq, now);
  }
}
