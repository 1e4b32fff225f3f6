import { setTimeout as delay } from 'node:timers/promises';

interface Limit {
  /** What is expected, for the error message. */
  what: string;
  timeoutMs?: number;
}

/**
 * Polls until a condition holds. Checks never overlap.
 * @param check retried until it returns a truthy value, even if it throws
 * @returns the result of the check
 */
export async function waitFor<T>(
  check: () => T | Promise<T>,
  { what, timeoutMs = 30_000, intervalMs = 50 }: Limit & { intervalMs?: number },
): Promise<NonNullable<T>> {
  const deadline = performance.now() + timeoutMs;
  let lastError: unknown;
  for (;;) {
    try {
      const value = await check();
      if (value) return value;
      lastError = undefined;
    } catch (error) {
      lastError = error;
    }
    if (performance.now() > deadline) {
      const last = lastError instanceof Error ? ` (${lastError.message})` : '';
      throw new Error(`timed out after ${timeoutMs / 1000} s waiting for: ${what}${last}`, { cause: lastError });
    }
    await delay(intervalMs);
  }
}

/** Limits a wait that has no timeout of its own. The work itself is not stopped. */
export function within<T>(work: Promise<T>, { what, timeoutMs = 60_000 }: Limit): Promise<T> {
  // Created here, so that its stack shows the caller.
  const late = new Error(`timed out after ${timeoutMs / 1000} s waiting for: ${what}`);
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, timeoutMs, late);
    work.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
