// @ts-check
import { setTimeout as delay } from 'node:timers/promises';

/**
 * Polls until a condition holds. Checks never overlap.
 * @template T
 * @param {() => T | Promise<T>} check retried until it returns a truthy value, even if it throws
 * @param {object} options
 * @param {string} options.what the expected condition, for the error message
 * @param {number} [options.timeoutMs] defaults to 30,000
 * @param {number} [options.intervalMs] delay between checks; defaults to 50
 * @returns {Promise<NonNullable<T>>} the result of the check
 */
export async function waitFor(check, { what, timeoutMs = 30_000, intervalMs = 50 }) {
  const deadline = performance.now() + timeoutMs;
  /** @type {unknown} */
  let lastError;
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

/**
 * Limits a wait that has no timeout of its own. The work itself is not stopped.
 * @template T
 * @param {Promise<T>} work
 * @param {object} options
 * @param {string} options.what the expected outcome, for the error message
 * @param {number} [options.timeoutMs] defaults to 60,000
 * @returns {Promise<T>}
 */
export function within(work, { what, timeoutMs = 60_000 }) {
  // Created here, so that its stack shows the caller.
  const late = new Error(`timed out after ${timeoutMs / 1000} s waiting for: ${what}`);
  return new Promise((resolve, reject) => {
    const timer = setTimeout(reject, timeoutMs, late);
    work.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
