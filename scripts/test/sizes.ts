/** The three sizes of a test run. What a size does not run is left to the next one. */

/** `npm test`, `CI=true npm test` and `npm run verify`. */
export type Size = 'quick' | 'full' | 'verify';

/** Tells the test runners and the tests the size. Without it, a runner that is started by hand runs what CI does. */
export const sizeVariable = 'CONCLAVE_SIZE';

export const size = (process.env[sizeVariable] ?? 'full') as Size;

/**
 * How many tests Playwright runs. These numbers do not grow: for one more, another moves to a cheaper tier or is tagged
 * `@verify`.
 */
export const browserTests = { quick: 9, full: 174 };

/** In CPU minutes on the reference machine of `machine-speed.ts`. They do not grow either. */
export const budgets = { quick: 6, full: 25 };
