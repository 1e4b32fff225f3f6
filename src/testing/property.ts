import { fc, test } from '@fast-check/vitest';

/** Set by `npm run verify properties`, which looks for new counterexamples. */
const isSearch = process.env['CONCLAVE_SEARCH'] === '1';

/** A search tries ten times a property's cases, and any other run a quarter of them. */
const share = isSearch ? 10 : 0.25;

/** The run options for a property, given its number of random cases. */
export function tries(cases: number): { readonly numRuns: number } {
  return { numRuns: Math.max(25, Math.ceil(cases * share)) };
}

// Outside a search the cases are always the same, so that a failure means that the code has changed.
fc.configureGlobal({ ...tries(100), ...(isSearch ? {} : { seed: 1 }) });

export { fc, test };
