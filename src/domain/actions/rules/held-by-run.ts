import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { isTighter } from '#domain/config/removal/limits.ts';
import { streamChanges, type StreamEdit } from '#domain/config/stream/diff.ts';
import type { PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';

/** A run that is stuck can need these. */
const remedies: readonly Command['kind'][] = ['streamPeerRemove', 'streamCancelMove'];
/** One that has stopped asks for these, and looks at the replicas again when it goes on. */
const repairs: readonly Command['kind'][] = ['streamStepDown', 'consumerStepDown', 'streamMove'];
const limits = ['maxMsgs', 'maxBytes', 'maxAge', 'maxMsgsPerSubject', 'maxMsgSize', 'maxConsumers'] as const;

/** A run looks at its streams at certain moments only, so a change in between could be lost, or bring messages back. */
export function withRun(plan: Plan, _model: ClusterModel, { run, preflight }: PermitContext): Plan {
  const isRemedy = remedies.includes(plan.command.kind) || (run === 'idle' && repairs.includes(plan.command.kind));
  if (run === undefined || plan.permit.kind === 'refused' || isRemedy) return plan;
  const edit = preflight?.kind === 'streamAgainst' ? preflight.edit : undefined;
  return edit && onlyRaisesLimits(edit) ? plan : { ...plan, permit: { kind: 'refused', reason: 'heldByRun' } };
}

function onlyRaisesLimits({ before, after }: StreamEdit): boolean {
  return streamChanges(before, after, null).every(({ field }) =>
    limits.some((limit) => limit === field && !isTighter(before[limit], after[limit])),
  );
}
