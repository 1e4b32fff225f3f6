import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isTighter } from '#domain/config/removal/limits.ts';
import { streamChanges, type StreamEdit } from '#domain/config/stream/diff.ts';
import type { PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';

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
