import type { DurationMs } from '#domain/base/time.ts';

const maxKeys = 5000;

/** Tells what is new from what has been seen lately. */
export class RecentKeys {
  /** Oldest first. */
  readonly #firstSeen = new Map<string, number>();

  constructor(private readonly lifetime: DurationMs) {}

  /** True once in each lifetime. */
  isNew(key: string, now: number): boolean {
    for (const [old, at] of this.#firstSeen) {
      if (Math.abs(now - at) < this.lifetime && this.#firstSeen.size < maxKeys) break;
      this.#firstSeen.delete(old);
    }
    if (this.#firstSeen.has(key)) return false;
    this.#firstSeen.set(key, now);
    return true;
  }
}
