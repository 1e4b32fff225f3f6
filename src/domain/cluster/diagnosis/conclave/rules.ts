import { evenDisconnected, slowly, type ScheduledRule } from '../finding-rule';
import { clusterUnreachable } from './cluster-unreachable';
import { ruleFailed } from './rule-failed';

/** Whether Conclave itself can see the cluster. */
export function conclaveRules(): readonly ScheduledRule[] {
  return [evenDisconnected(clusterUnreachable()), slowly(ruleFailed)];
}
