import { evenDisconnected, slowly, type ScheduledRule } from '../finding-rule';
import { clusterUnreachable } from './cluster-unreachable';
import { pollsFailing, repliesUnreadable } from './own-polls';
import { ownJwtExpiry, requestsDenied } from './own-user';
import { ruleFailed } from './rule-failed';

/** Whether Conclave itself can see the cluster. */
export function conclaveRules(): readonly ScheduledRule[] {
  return [
    evenDisconnected(clusterUnreachable()),
    ...[ownJwtExpiry(), pollsFailing, repliesUnreadable, requestsDenied, ruleFailed].map(slowly),
  ];
}
