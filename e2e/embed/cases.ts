import type { HostVariant } from '#e2e/support/host.ts';
import { handshakeFailures } from './handshake-failures.ts';
import { happyPaths } from './happy-paths.ts';
import { pageFailures } from './page-failures.ts';
import { useStage } from './rig.ts';
import { tokenFailures } from './token-failures.ts';

/** Declares the tests of `conclave-embed/1` for this host. */
export function embedCases(variant: HostVariant): void {
  const stage = useStage(variant);
  for (const cases of [happyPaths, handshakeFailures, tokenFailures, pageFailures]) cases(stage);
}
