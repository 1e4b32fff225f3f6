import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Surveyed } from '#domain/cluster/diagnosis/rule-input.ts';

export interface SurveyDeps<Value> {
  /** It may depend on the latest result. */
  readonly period: DurationMs | ((latest: Value | undefined) => DurationMs);
  /** `null`: it failed. */
  readonly poll: () => Promise<Value | null>;
  readonly onError: (error: unknown) => void;
}

/** A slow poll for the diagnosis rules. It has no timer, and so ends when nobody reads it. */
export class Survey<Value> {
  readonly #deps: SurveyDeps<Value>;
  #latest: Surveyed<Value> | null = null;
  #begunAt: LocalMs | null = null;
  #isRunning = false;

  constructor(deps: SurveyDeps<Value>) {
    this.#deps = deps;
  }

  /** The latest result, unless it is too old to be evidence. If `mayPoll`, starts the next poll when that is due. */
  read(now: LocalMs, mayPoll: boolean): Surveyed<Value> | null {
    const { period: wanted } = this.#deps;
    const period = typeof wanted === 'number' ? wanted : wanted(this.#latest?.value);
    const isDue = this.#begunAt === null || Math.abs(now - this.#begunAt) >= period;
    if (mayPoll && isDue && !this.#isRunning) void this.#poll(now);
    return this.#latest !== null && Math.abs(now - this.#latest.asOf) <= 3 * period ? this.#latest : null;
  }

  async #poll(now: LocalMs): Promise<void> {
    this.#begunAt = now;
    this.#isRunning = true;
    try {
      const value = await this.#deps.poll();
      if (value !== null) this.#latest = { value, asOf: now };
    } catch (error) {
      this.#deps.onError(error);
    } finally {
      this.#isRunning = false;
    }
  }
}
