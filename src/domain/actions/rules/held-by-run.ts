import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isTighter } from '#domain/config/removal/limits.ts';
import { streamChanges, type StreamEdit } from '#domain/config/stream/diff.ts';
import type { PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';

/** A run that is stuck can need these. */
const remedies: readonly Command['kind'][] = ['streamPeerRemove', 'streamCancelMove'];
const limits = ['maxMsgs', 'maxBytes', 'maxAge', 'maxMsgsPerSubject', 'maxMsgSize', 'maxConsumers'] as const;

/** A run looks at its streams at certain moments only, so a change in between could be lost, or bring messages back. */
export function withRun(plan: Plan, _model: ClusterModel, { isHeldByRun, preflight }: PermitContext): Plan {
  if (isHeldByRun !== true || plan.permit.kind === 'refused' || remedies.includes(plan.command.kind)) return plan;
  const edit = preflight?.kind === 'streamAgainst' ? preflight.edit : undefined;
  return edit && onlyRaisesLimits(edit) ? plan : { ...plan, permit: { kind: 'refused', reason: 'heldByRun' } };
}

function onlyRaisesLimits({ before, after }: StreamEdit): boolean {
  return streamChanges(before, after, null).every(({ field }) =>
    limits.some((limit) => limit === field && !isTighter(before[limit], after[limit])),
  );
}
