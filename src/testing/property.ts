import { fc, test } from '@fast-check/vitest';

/** Outside a full run, only a tenth of the cases are tried, different ones each time. */
const share = process.env['CONCLAVE_FULL'] === '1' ? 1 : 0.1;

/** The run options for a property, given its number of random cases in a full run. */
export function tries(inFull: number): { readonly numRuns: number } {
  return { numRuns: Math.max(10, Math.ceil(inFull * share)) };
}

// The default for properties that specify no number.
fc.configureGlobal(tries(100));

export { fc, test };
