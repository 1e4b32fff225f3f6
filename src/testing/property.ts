import { fc, test } from '@fast-check/vitest';
import { isVerify } from '#scripts/test/suite.ts';

/** `npm run verify properties` tries a property's stated number of cases, and any other run a quarter of them. */
const share = isVerify ? 1 : 0.25;

/** The run options for a property, given its number of random cases. */
export function tries(cases: number): { readonly numRuns: number } {
  return { numRuns: Math.max(25, Math.ceil(cases * share)) };
}

// Outside `verify` the cases are always the same, so that a failure means that the code has changed.
fc.configureGlobal({ ...tries(100), ...(isVerify ? {} : { seed: 1 }) });

export { fc, test };
