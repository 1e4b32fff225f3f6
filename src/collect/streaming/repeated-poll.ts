import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';

/** What the sources of one system share. */
export interface SourceDeps {
  readonly clock: Clock;
  /** Something has changed that the other sources should look at now. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

const pauseAfterBug: DurationMs = 10_000;

/** Runs a poll again and again, never twice at once. The poll returns the pause that follows it. */
export class RepeatedPoll {
  #isOn = false;
  #cancel: Cancel = () => undefined;
  #running: Promise<void> | null = null;
  #next: Promise<void> | null = null;

  constructor(
    private readonly deps: Pick<SourceDeps, 'clock' | 'onError'>,
    private readonly poll: () => Promise<DurationMs>,
  ) {}

  get isOn(): boolean {
    return this.#isOn;
  }

  /** Also starts the repetition. Resolves once a poll that began after this call has ended. */
  now(): Promise<void> {
    this.#isOn = true;
    if (this.#running === null) return (this.#running = this.#run());
    return (this.#next ??= this.#running.then(() => {
      this.#next = null;
      return this.#isOn ? this.now() : undefined;
    }));
  }

  stop(): void {
    this.#isOn = false;
    this.#cancel();
  }

  async #run(): Promise<void> {
    const { clock, onError } = this.deps;
    this.#cancel();
    const pause = await this.poll().catch((error: unknown) => {
      onError(error);
      return pauseAfterBug;
    });
    this.#running = null;
    if (this.#isOn) this.#cancel = clock.after(pause, () => void this.now());
  }
}
