import type { Clock } from '#domain/base/clock.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { sleep } from '#lib/waiting.ts';
import { phaseOfRun, type RunDriver, type RunState, type RunStatus, type RunStep } from './run.ts';

/** `more`: something is left, be it because the step was cut short. `stopped`: by a problem. */
export type StepOutcome = 'more' | 'done' | 'stopped';

export type ActiveState = 'running' | 'cancelling';

/** What a kind of run supplies. A step may be begun any number of times, and so looks before it changes anything. */
export interface RunKind {
  /** Takes the next step. The signal aborts when the run is paused or cancelled, and when the session ends. */
  readonly step: (signal: AbortSignal) => Promise<StepOutcome>;
  /** What cancelling has to do. `more`: further steps take the run back. */
  readonly undo?: ((signal: AbortSignal) => Promise<StepOutcome>) | undefined;
  readonly progress: () => RunStatus['progress'];
  readonly steps?: () => readonly RunStep[];
  readonly canPause?: boolean;
  /** The streams that it has to itself while it is active, or has something to revert. */
  readonly holds?: () => readonly StreamKey[];
  /** Called before and after each step. Resolves with whether the run may go on. Default: the host's. */
  readonly save?: () => Promise<boolean>;
  /** Called before a problem stops the run. */
  readonly onStop?: (signal: AbortSignal) => Promise<void>;
  /** Whether it has left something changed that was meant to be so only for the time being. */
  readonly mustRevert?: () => boolean;
  /** Tries to revert that. Resolves with the state in which the run can go on, if it can. */
  readonly revert?: (signal: AbortSignal) => Promise<ActiveState | null>;
  readonly onState?: (state: RunState) => void;
  /** Called when steps begin to be taken. Returns what to call when they end. */
  readonly onStart?: (person: string | undefined) => () => void;
}

export interface RunnerHost {
  readonly clock: Pick<Clock, 'after'>;
  /** Aborted when the session ends. */
  readonly signal: AbortSignal;
  /** Resolves once the listed runs would outlast a crash, as far as the disk takes them. */
  readonly saveRuns?: () => Promise<void>;
}

/** How soon a stopped run tries again to revert its temporary change (ms). */
const retryPeriod: DurationMs = 3000;

/** Owns the life cycle of a run. See docs/internals/interlock.md. */
export class Runner implements RunDriver {
  /** Settles once it has nothing left to do by itself. It rejects for a bug. */
  ended: Promise<void> = Promise.resolve();
  #state: RunState;
  #interrupt = new AbortController();
  #signal: AbortSignal;
  /** A person is about to decide how it goes on. */
  #isSettling = false;

  /** `state`: the one that was saved. */
  constructor(
    private readonly kind: RunKind,
    private readonly host: RunnerHost,
    state: RunState = 'running',
  ) {
    this.#state = state;
    this.#signal = AbortSignal.any([host.signal, this.#interrupt.signal]);
  }

  get state(): RunState {
    return this.#isActive() && this.host.signal.aborted ? 'interrupted' : this.#state;
  }

  /** That of the step under way, or of the first. */
  get signal(): AbortSignal {
    return this.#signal;
  }

  get steps(): readonly RunStep[] {
    return this.kind.steps?.() ?? [];
  }

  get pause(): (() => void) | undefined {
    return this.kind.canPause && this.#state === 'running' ? () => this.#halt('pausing') : undefined;
  }

  /** A run that is idle is given up as it is. */
  readonly cancel = (): void => {
    if (phaseOfRun(this) !== 'over' && this.#state !== 'cancelling')
      this.#halt(this.#isActive() ? 'cancelling' : 'cancelled');
  };

  readonly holds = (): readonly StreamKey[] =>
    this.#isActive() || this.#mustRevert() ? (this.kind.holds?.() ?? []) : [];

  status(): RunStatus {
    return { state: this.state, progress: this.kind.progress() };
  }

  /** Goes on from its state, or from this one. */
  start(person?: string, state?: ActiveState): Promise<void> {
    this.#isSettling = false;
    if (state) this.#become(state);
    return (this.ended = this.#drive(person));
  }

  /** Ends what an idle run tries by itself, so that a person can decide. */
  async settle(): Promise<void> {
    if (this.#isActive()) return;
    this.#isSettling = true;
    this.#interrupt.abort();
    await this.ended.catch(() => undefined);
  }

  async #drive(first: string | undefined): Promise<void> {
    for (let person = first; ; person = undefined) {
      if (this.#isActive()) {
        const onEnd = this.kind.onStart?.(person);
        await this.#takeSteps().finally(onEnd);
      }
      const next = await this.#revert();
      if (next === null) return;
      this.#become(next);
    }
  }

  async #takeSteps(): Promise<void> {
    try {
      // Taking a run back must not depend on the disk.
      const saved = this.state === 'running' && this.#save();
      if (saved && !(await saved)) await this.#stop(() => this.state !== 'running');
      while (this.state === 'running' || (this.state === 'cancelling' && this.kind.undo)) await this.#takeStep();
      if (this.state === 'pausing') this.#become('paused');
      if (this.state === 'cancelling') this.#become('cancelled');
    } catch (error) {
      this.#become('stopped');
      await this.#save();
      throw error;
    }
  }

  async #takeStep(): Promise<void> {
    const { step, undo } = this.kind;
    const isUndoing = this.#state === 'cancelling';
    const isCutShort = () =>
      this.host.signal.aborted || (!isUndoing && undo !== undefined && this.#state === 'cancelling');
    const outcome = await (isUndoing && undo ? undo : step)(this.#freshSignal());
    if (isCutShort()) return;
    if (outcome === 'done') this.#become(isUndoing ? 'cancelled' : 'done');
    if (outcome === 'more' && isUndoing) this.#become('running');
    if (outcome !== 'stopped' && ((await this.#save()) !== false || !this.#isActive())) return;
    await this.#stop(isCutShort);
  }

  async #stop(isCutShort: () => boolean): Promise<void> {
    await this.kind.onStop?.(this.#freshSignal());
    if (isCutShort()) return;
    this.#become('stopped');
    await this.#save();
  }

  #save(): Promise<boolean> | undefined {
    return this.kind.save?.() ?? this.host.saveRuns?.().then(() => true);
  }

  async #revert(): Promise<ActiveState | null> {
    const signal = this.#freshSignal();
    const isWanted = () => this.#mustRevert() && !this.#isSettling && !signal.aborted;
    while (isWanted()) {
      await sleep(this.host.clock, retryPeriod, signal);
      const next = isWanted() ? await this.kind.revert?.(signal) : null;
      if (next && !signal.aborted) return next;
    }
    return null;
  }

  #freshSignal(): AbortSignal {
    if (!this.#interrupt.signal.aborted) return this.#signal;
    this.#interrupt = new AbortController();
    return (this.#signal = AbortSignal.any([this.host.signal, this.#interrupt.signal]));
  }

  #isActive(): boolean {
    return phaseOfRun({ state: this.#state }) === 'active';
  }

  #mustRevert(): boolean {
    return phaseOfRun({ state: this.#state }) === 'idle' && this.kind.mustRevert?.() === true;
  }

  #halt(state: RunState): void {
    this.#become(state);
    this.#interrupt.abort();
  }

  #become(state: RunState): void {
    this.#state = state;
    this.kind.onState?.(state);
  }
}
