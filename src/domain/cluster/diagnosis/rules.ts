import { accountRules } from './accounts/rules';
import { conclaveRules } from './conclave/rules';
import { expectedRules } from './expected/rules';
import type { ScheduledRule } from './finding-rule';
import { metaRules } from './meta/rules';
import { replicaRules } from './replicas/rules';
import { serverRules } from './servers/rules';
import { workRules } from './work/rules';

/** All rules, with empty memories. */
export function createRules(): readonly ScheduledRule[] {
  return [
    ...serverRules(),
    ...metaRules(),
    ...replicaRules(),
    ...workRules(),
    ...expectedRules(),
    ...accountRules(),
    ...conclaveRules(),
  ];
}
