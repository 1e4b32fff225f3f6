import type { HostVariant } from '../support/host';
import { handshakeFailures } from './handshake-failures';
import { happyPaths } from './happy-paths';
import { pageFailures } from './page-failures';
import { test, useRig } from './rig';
import { tokenFailures } from './token-failures';

/** Declares the tests of `conclave-embed/1` for each of these hosts. */
export function embedCases(variants: readonly HostVariant[]): void {
  const stageFor = useRig();
  for (const variant of variants)
    test.describe(variant, () => {
      for (const cases of [happyPaths, handshakeFailures, tokenFailures, pageFailures]) cases(stageFor(variant));
    });
}
