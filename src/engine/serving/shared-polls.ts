import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { sleep } from '#lib/waiting.ts';

interface SharedRead<Value> {
  readonly sentAt: LocalMs;
  /** The next request, while it waits for its time. */
  next?: Promise<Value>;
}

/**
 * Sends a read that several pages repeat only once in each interval. A page that is early waits for the next request
 * instead of getting the last response, so no response is older than it seems.
 */
export class SharedPolls<Value> {
  readonly #reads = new Map<string, SharedRead<Value>>();

  constructor(private readonly clock: Pick<Clock, 'now' | 'after'>) {}

  run(key: string, every: DurationMs, send: () => Promise<Value>): Promise<Value> {
    const last = this.#reads.get(key);
    if (last === undefined) return this.#send(key, every, send);
    const wait = Math.min(every, last.sentAt + every - this.clock.now());
    last.next ??= sleep(this.clock, wait).then(() => this.#send(key, every, send));
    return last.next;
  }

  #send(key: string, every: DurationMs, send: () => Promise<Value>): Promise<Value> {
    const read: SharedRead<Value> = { sentAt: this.clock.now() };
    this.#reads.set(key, read);
    this.clock.after(every, () => {
      if (this.#reads.get(key) === read && read.next === undefined) this.#reads.delete(key);
    });
    return send();
  }
}
