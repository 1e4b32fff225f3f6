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
