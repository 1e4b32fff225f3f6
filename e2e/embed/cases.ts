import type { HostVariant } from '#e2e/support/host.ts';
import { handshakeFailures } from './handshake-failures.ts';
import { happyPaths } from './happy-paths.ts';
import { pageFailures } from './page-failures.ts';
import { test, useRig } from './rig.ts';
import { tokenFailures } from './token-failures.ts';

/** Declares the tests of `conclave-embed/1` for each of these hosts. */
export function embedCases(variants: readonly HostVariant[]): void {
  const stageFor = useRig();
  for (const variant of variants)
    test.describe(variant, () => {
      for (const cases of [happyPaths, handshakeFailures, tokenFailures, pageFailures]) cases(stageFor(variant));
    });
}
