import { everyPoll, type ScheduledRule } from '../finding-rule';
import { streamOffline } from './stream-offline';
import { streamDegraded, streamLeaderless, streamNoQuorum, streamUnavailable } from './streams';

export function replicaRules(): readonly ScheduledRule[] {
  return [streamUnavailable, streamOffline, streamNoQuorum, streamLeaderless, streamDegraded].map(everyPoll);
}
