import { everyPoll, type ScheduledRule } from '../finding-rule';
import { apiLimitReached } from './api-limit';
import { metaLeaderless } from './meta-leaderless';
import { metaNoQuorum } from './meta-no-quorum';
import { metaOneShort } from './meta-one-short';
import { metaRescue } from './meta-rescue';

export function metaRules(): readonly ScheduledRule[] {
  return [metaLeaderless, metaNoQuorum, metaOneShort, metaRescue, apiLimitReached].map(everyPoll);
}
