import {
  evenDisconnected,
  everyPoll,
  needing,
  slowly,
  type ScheduledRule,
} from '#domain/cluster/diagnosis/finding-rule.ts';
import { apiUnavailable } from './api-unavailable.ts';
import { clusterUnreachable } from './cluster-unreachable.ts';
import { pollsStored, subscriptionsLimited } from './own-footprint.ts';
import { consumersUnread, pollsFailing, portsUnread, repliesUnreadable } from './own-polls.ts';
import { accessLost, ownJwtExpiry, requestsDenied } from './own-user.ts';
import { ruleFailed } from './rule-failed.ts';
import { stateUnwritable } from './state-unwritable.ts';

/** Whether Conclave itself can see the cluster, and save what it must. */
export function conclaveRules(): readonly ScheduledRule[] {
  return [
    evenDisconnected(clusterUnreachable()),
    evenDisconnected(stateUnwritable),
    ...[accessLost, apiUnavailable].map(everyPoll),
    ...[ownJwtExpiry(), pollsStored, subscriptionsLimited, ruleFailed].map(slowly),
    ...needing(
      'monitoring',
      [consumersUnread, pollsFailing, portsUnread, repliesUnreadable, requestsDenied].map(slowly),
    ),
  ];
}
