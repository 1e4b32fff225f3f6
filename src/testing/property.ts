import { fc, test } from '@fast-check/vitest';

/** Set by `npm run check:properties`, which looks for new counterexamples. */
const isSearch = process.env['CONCLAVE_SEARCH'] === '1';

/** A search tries ten times the cases of a full run, and any other run a tenth of them. */
const share = isSearch ? 10 : process.env['CONCLAVE_FULL'] === '1' ? 1 : 0.1;

/** The run options for a property, given its number of random cases in a full run. */
export function tries(inFull: number): { readonly numRuns: number } {
  return { numRuns: Math.max(10, Math.ceil(inFull * share)) };
}

// Outside a search the cases are always the same, so that a failure means that the code has changed.
fc.configureGlobal({ ...tries(100), ...(isSearch ? {} : { seed: 1 }) });

export { fc, test };
