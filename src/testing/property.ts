import { fc, test } from '@fast-check/vitest';
import { size } from '../../scripts/test/sizes.mjs';

/** Set by `npm run check:properties`, which looks for new counterexamples. */
const isSearch = process.env['CONCLAVE_SEARCH'] === '1';
const isFull = size !== 'quick';

/** A search tries ten times a property's cases, a full run a quarter of them, and any other run a tenth. */
const share = isSearch ? 10 : isFull ? 0.25 : 0.1;

/** The run options for a property, given its number of random cases. */
export function tries(cases: number): { readonly numRuns: number } {
  return { numRuns: Math.max(isFull ? 25 : 10, Math.ceil(cases * share)) };
}

// Outside a search the cases are always the same, so that a failure means that the code has changed.
fc.configureGlobal({ ...tries(100), ...(isSearch ? {} : { seed: 1 }) });

export { fc, test };
