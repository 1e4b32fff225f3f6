interface Timers {
  after(ms: number, run: () => void): () => void;
}

/** Resolves after this long, or as soon as the signal aborts. */
export function sleep(clock: Timers, ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      cancel();
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const cancel = clock.after(signal?.aborted ? 0 : ms, end);
    signal?.addEventListener('abort', end);
  });
}

/** Resolves with the result of `work`, or with `null` after this long. The work then continues in the background. */
export function withTimeout<T>(clock: Timers, work: Promise<T>, ms: number): Promise<T | null> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(ms, () => resolve(null));
    work.finally(cancel).then(resolve, reject);
  });
}

export interface Wait {
  readonly clock: Timers & { now(): number };
  readonly signal: AbortSignal;
  /** No further look is taken this long after the start, or after the latest progress (ms). */
  readonly timeout: number;
  /** Between two looks (ms). With `maxPause`, it doubles up to that. */
  readonly pause: number;
  readonly maxPause?: number;
}

/** Looks until the goal is reached, the time is up or the signal aborts. Resolves with what it saw last. */
export async function waitUntil<Seen>(
  { clock, signal, timeout, pause, maxPause = pause }: Wait,
  look: () => Seen | Promise<Seen>,
  isReached: (seen: Seen) => boolean,
  progressOf?: (seen: Seen) => unknown,
): Promise<Seen> {
  let latest: { at: number; progress?: unknown } = { at: clock.now() };
  for (let next = pause; ; next = Math.min(2 * next, maxPause)) {
    const seen = await look();
    if (isReached(seen)) return seen;
    const progress = progressOf?.(seen);
    if (progress !== latest.progress) latest = { at: clock.now(), progress };
    if (clock.now() - latest.at >= timeout) return seen;
    await sleep(clock, next, signal);
    if (signal.aborted) return seen;
  }
}
