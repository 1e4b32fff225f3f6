import { reaches, type AccessLevel } from '../../session/access/levels';
import { accountRules } from './accounts/rules';
import { conclaveRules } from './conclave/rules';
import { expectedRules } from './expected/rules';
import { everyPoll, needing, type ScheduledRule } from './finding-rule';
import { metaRules } from './meta/rules';
import { replicaRules } from './replicas/rules';
import { serverRules } from './servers/rules';
import { ownServerDown } from './tenant-rules';
import { workRules } from './work/rules';

/** The rules that can judge with this access, with empty memories. */
export function createRules(level: AccessLevel = 'system'): readonly ScheduledRule[] {
  return [
    ...(level === 'account' ? [everyPoll(ownServerDown())] : []),
    ...needing('monitoring', [...serverRules(), ...metaRules()]),
    ...replicaRules(),
    ...workRules(),
    ...expectedRules(),
    ...accountRules(),
    ...conclaveRules(),
  ].filter(({ needs = 'account' }) => reaches(level, needs));
}
