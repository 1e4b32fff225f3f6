import { reaches, type AccessLevel } from '#domain/session/access/levels.ts';
import { accountRules } from './accounts/rules.ts';
import { conclaveRules } from './conclave/rules.ts';
import { expectedRules } from './expected/rules.ts';
import { everyPoll, needing, type ScheduledRule } from './finding-rule.ts';
import { metaRules } from './meta/rules.ts';
import { replicaRules } from './replicas/rules.ts';
import { serverRules } from './servers/rules.ts';
import { ownServerDown } from './tenant-rules.ts';
import { workRules } from './work/rules.ts';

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
