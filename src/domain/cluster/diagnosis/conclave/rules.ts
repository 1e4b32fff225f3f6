import { evenDisconnected, everyPoll, needing, slowly, type ScheduledRule } from '../finding-rule';
import { apiUnavailable } from './api-unavailable';
import { clusterUnreachable } from './cluster-unreachable';
import { pollsStored, subscriptionsLimited } from './own-footprint';
import { consumersUnread, pollsFailing, portsUnread, repliesUnreadable } from './own-polls';
import { accessLost, ownJwtExpiry, requestsDenied } from './own-user';
import { ruleFailed } from './rule-failed';
import { stateUnwritable } from './state-unwritable';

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
