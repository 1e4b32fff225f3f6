import type { ClusterModel } from '../../cluster/model/cluster-model';
import { isTighter } from '../../config/removal/limits';
import { streamChanges, type StreamEdit } from '../../config/stream/diff';
import type { PermitContext } from '../commands/action';
import type { Command, Plan } from '../commands/command';

const guarded: readonly Command['kind'][] = ['streamPurge', 'messageDelete', 'streamUpdate', 'streamScale'];
const limits = ['maxMsgs', 'maxBytes', 'maxAge', 'maxMsgsPerSubject', 'maxMsgSize', 'maxConsumers'] as const;

/**
 * A conversion compares its two streams at certain moments only, so a removal or an edit in between would be lost, or
 * bring messages back. A higher limit can be what a stopped conversion needs.
 */
export function withConversion(plan: Plan, _model: ClusterModel, { isConverting, preflight }: PermitContext): Plan {
  if (isConverting !== true || plan.permit.kind === 'refused' || !guarded.includes(plan.command.kind)) return plan;
  const edit = preflight?.kind === 'streamAgainst' ? preflight.edit : undefined;
  return edit && onlyRaisesLimits(edit) ? plan : { ...plan, permit: { kind: 'refused', reason: 'converting' } };
}

function onlyRaisesLimits({ before, after }: StreamEdit): boolean {
  return streamChanges(before, after, null).every(({ field }) =>
    limits.some((limit) => limit === field && !isTighter(before[limit], after[limit])),
  );
}
