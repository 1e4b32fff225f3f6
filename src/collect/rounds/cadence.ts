import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { PollBudget, PollCost } from './budget.ts';

/** `again`: poll again immediately, such as after an empty poll. `wait`: it has cost nothing. */
export type AfterPoll = 'again' | 'wait' | PollCost;

export interface CadenceOptions {
  /** The period that it wants, given what it costs. Read before each wait. `null` pauses until the next `kick`. */
  readonly period: (cost: PollCost) => DurationMs | null;
  /** Without one, it always gets that period. */
  readonly budget?: PollBudget;
  /** Resolves when the poll is over. */
  readonly run: () => Promise<AfterPoll>;
  readonly onError: (error: unknown) => void;
}

/**
 * Repeats a poll. The first wait is a random fraction of the period, so that many consoles do not poll in lockstep.
 */
export class Cadence {
  readonly #clock: Clock;
  readonly #options: CadenceOptions;
  #cancel: Cancel | null = null;
  #running = false;
  #kicked = false;
  #stopped = false;
  #jittered = false;
  #isHastened = false;
  #startedAt = 0;
  #took: DurationMs = 0;
  #costs: readonly PollCost[] = [];

  constructor(clock: Clock, options: CadenceOptions) {
    this.#clock = clock;
    this.#options = options;
    options.budget?.include(() => this.cost / (options.period(this.cost) ?? Infinity));
  }

  /** The lower of the last two, so that one hiccup delays nothing. */
  get cost(): PollCost {
    return this.#costs.length === 0 ? 0 : Math.min(...this.#costs);
  }

  /** The shortest period that the budget and the poll's own length allow. */
  get affordable(): DurationMs {
    return Math.max(this.#took, this.cost / (this.#options.budget?.share ?? Infinity));
  }

  /** Polls as soon as the last poll is paid for. */
  hasten(): void {
    if (this.#stopped) return;
    this.#isHastened = true;
    if (!this.#running) this.#wait();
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
    this.#isHastened = false;
    this.#startedAt = this.#clock.now();
    let after: AfterPoll = 'wait';
    try {
      after = await this.#options.run();
    } catch (error) {
      this.#options.onError(error);
    }
    this.#running = false;
    this.#took = Math.max(0, this.#clock.now() - this.#startedAt);
    this.#costs = [typeof after === 'number' ? after : 0, ...this.#costs.slice(0, 1)];
    if (this.#stopped) return;
    if (after === 'again' || this.#kicked) {
      this.#kicked = false;
      // Goes through the clock so that a poll that fails immediately cannot spin.
      this.#cancel = this.#clock.after(0, () => this.kick());
      return;
    }
    this.#wait();
  }

  #wait(): void {
    const period = this.#isHastened ? 0 : this.#options.period(this.cost);
    if (period === null) return;
    const rest = Math.max(period, this.affordable) - Math.abs(this.#clock.now() - this.#startedAt);
    this.#cancel?.();
    const delay = this.#jittered ? rest : rest * (0.5 + this.#clock.random() / 2);
    this.#jittered = true;
    this.#cancel = this.#clock.after(Math.max(delay, 0), () => this.kick());
  }
}
