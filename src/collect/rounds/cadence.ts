import type { Cancel, Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';

/**
 * `again`: poll again immediately, such as after an empty poll. A number: how long the cluster spent on the poll (ms).
 */
export type AfterPoll = 'again' | 'wait' | DurationMs;

export interface CadenceOptions {
  /** Read before each wait, so the period can follow the cluster's size. `null` pauses until the next `kick`. */
  readonly period: () => DurationMs | null;
  /** Resolves when the poll is over. */
  readonly run: () => Promise<AfterPoll>;
  readonly onError: (error: unknown) => void;
}

/** Fraction of the period that the cluster may spend on a poll. Above it, the next poll is delayed. */
const maxWorkShare = 0.2;

/**
 * Repeats a poll. The first wait is a random fraction of the period, so that many consoles do not poll in lockstep.
 * Backs off if the cluster spends more than a fifth of the period on a poll.
 */
export class Cadence {
  readonly #clock: Clock;
  readonly #options: CadenceOptions;
  #cancel: Cancel | null = null;
  #running = false;
  #kicked = false;
  #stopped = false;
  #jittered = false;

  constructor(clock: Clock, options: CadenceOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Polls now or, if a poll is running, right after it. */
  kick(): void {
    if (this.#stopped) return;
    if (this.#running) {
      this.#kicked = true;
      return;
    }
    this.#cancel?.();
    this.#cancel = null;
    void this.#poll();
  }

  stop(): void {
    this.#stopped = true;
    this.#cancel?.();
  }

  async #poll(): Promise<void> {
    this.#running = true;
    const started = this.#clock.now();
    let after: AfterPoll = 'wait';
    try {
      after = await this.#options.run();
    } catch (error) {
      this.#options.onError(error);
    }
    this.#running = false;
    if (this.#stopped) return;
    if (after === 'again' || this.#kicked) {
      this.#kicked = false;
      // Goes through the clock so that a poll that fails immediately cannot spin.
      this.#cancel = this.#clock.after(0, () => this.kick());
      return;
    }
    this.#wait(this.#clock.now() - started, after === 'wait' ? 0 : after);
  }

  #wait(took: DurationMs, work: DurationMs): void {
    const period = this.#options.period();
    if (period === null) return;
    const rest = Math.max(period, work / maxWorkShare) - took;
    const delay = this.#jittered ? rest : rest * (0.5 + this.#clock.random() / 2);
    this.#jittered = true;
    this.#cancel = this.#clock.after(Math.max(delay, 0), () => this.kick());
  }
}
