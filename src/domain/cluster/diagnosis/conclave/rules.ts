import { evenDisconnected, slowly, type ScheduledRule } from '../finding-rule';
import { clusterUnreachable } from './cluster-unreachable';
import { pollsFailing, repliesUnreadable } from './own-polls';
import { ownJwtExpiry, requestsDenied } from './own-user';
import { ruleFailed } from './rule-failed';
import { stateUnwritable } from './state-unwritable';

/** Whether Conclave itself can see the cluster, and save what it must. */
export function conclaveRules(): readonly ScheduledRule[] {
  return [
    evenDisconnected(clusterUnreachable()),
    evenDisconnected(stateUnwritable),
    ...[ownJwtExpiry(), pollsFailing, repliesUnreadable, requestsDenied, ruleFailed].map(slowly),
  ];
}
