import type { DurationMs } from '#domain/base/time.ts';
import { err, ok, type Result } from '#lib/result.ts';

const freeFailures = 5;
/** Short, because the name's owner may share the address of whoever guesses (ms). */
const maxPause: DurationMs = 60_000;
const forgetAfter: DurationMs = 3_600_000;
const maxWaiting = 32;
const maxRemembered = 10_000;
const busyPause: DurationMs = 5000;

interface Attempt {
  readonly client: string;
  readonly start: () => Promise<void>;
  readonly turnAway: () => void;
}

/**
 * Limits the guessing of passwords, and what it costs. Checks run one at a time, and clients that have failed least go
 * first. Failures pause one name for one client, so nobody can lock out a name for others, or a client for all names.
 */
export class Throttle {
  readonly #ofClients = new Failures();
  readonly #ofNames = new Failures();
  readonly #waiting: Attempt[] = [];
  #isRunning = false;

  /** Resolves with the outcome of `check`, or with how long to wait before the next attempt. */
  attempt(client: string, name: string, check: () => Promise<boolean>): Promise<Result<boolean, DurationMs>> {
    const key = `${client} ${name}`;
    const pause = this.#pauseOf(key);
    if (pause > 0) return Promise.resolve(err(pause));
    return new Promise((resolve, reject) => {
      const start = () => this.#check(client, key, check).then(resolve, reject);
      this.#waiting.push({ client, start, turnAway: () => resolve(err(busyPause)) });
      this.#sort();
      if (this.#waiting.length > maxWaiting) this.#waiting.pop()?.turnAway();
      void this.#run();
    });
  }

  async #run(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      await next.start();
      this.#sort();
    }
    this.#isRunning = false;
  }

  async #check(client: string, key: string, check: () => Promise<boolean>): Promise<Result<boolean, DurationMs>> {
    // Attempts that waited together have not seen each other's failures.
    const pause = this.#pauseOf(key);
    if (pause > 0) return err(pause);
    const isRight = await check();
    if (isRight) this.#ofNames.clear(key);
    else {
      this.#ofNames.add(key);
      this.#ofClients.add(client);
    }
    return ok(isRight);
  }

  /** A client's waiting attempts count like failures, so that a first burst does not fill the queue either. */
  #sort(): void {
    const ranks = new Map<string, number>();
    for (const { client } of this.#waiting)
      ranks.set(client, (ranks.get(client) ?? this.#ofClients.of(client).count) + 1);
    this.#waiting.sort((one, other) => (ranks.get(one.client) ?? 0) - (ranks.get(other.client) ?? 0));
  }

  #pauseOf(key: string): DurationMs {
    const { count, age } = this.#ofNames.of(key);
    return count < freeFailures ? 0 : Math.min(maxPause, 5000 * 2 ** (count - freeFailures)) - age;
  }
}

/** Counts recent failures, for a limited number of keys. */
class Failures {
  readonly #counts = new Map<string, { readonly count: number; readonly at: number }>();

  of(key: string): { readonly count: number; readonly age: DurationMs } {
    const { count, at } = this.#counts.get(key) ?? { count: 0, at: 0 };
    const age = performance.now() - at;
    return { count: age < forgetAfter ? count : 0, age };
  }

  add(key: string): void {
    const count = this.of(key).count + 1;
    this.clear(key);
    this.#counts.set(key, { count, at: performance.now() });
    const [oldest = ''] = this.#counts.keys();
    if (this.#counts.size > maxRemembered) this.clear(oldest);
  }

  clear(key: string): void {
    this.#counts.delete(key);
  }
}
