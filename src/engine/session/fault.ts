import type { LocalMs } from '#domain/base/time.ts';

/**
 * Minimum milliseconds between fault reports to the page. A throw in a short timer repeats hundreds of times a second.
 */
const interval = 1000;
const maxText = 300;

/** Reports engine bugs to the page, at most one per second. */
export class FaultReporter {
  readonly #now: () => LocalMs;
  readonly #post: (what: string) => void;
  #last = Number.NEGATIVE_INFINITY;

  constructor(now: () => LocalMs, post: (what: string) => void) {
    this.#now = now;
    this.#post = post;
  }

  report(error: unknown): void {
    const now = this.#now();
    if (now - this.#last < interval) return;
    this.#last = now;
    this.#post(describe(error));
  }
}

/** An error's name, message and location. Truncated, because it may contain text from the cluster. */
export function describe(error: unknown): string {
  if (!(error instanceof Error)) return typeof error === 'string' ? error.slice(0, maxText) : 'not an error';
  const place = error.stack?.split('\n')[1]?.trim() ?? '';
  return `${error.name}: ${error.message} ${place}`.slice(0, maxText);
}
