/** How a change can leave one replica without messages that the others keep. A plan names these, and goes ahead. */
import { isKnownToHave } from '#domain/base/version.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { exceeds } from '#domain/config/stream/context.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { Plan, ThinningCause } from '#domain/actions/commands/command.ts';

interface Change {
  readonly kept: number;
  readonly size: number;
  readonly switchesInterest?: boolean;
}

export function thinningCauses(
  { servers }: ClusterModel,
  { config, state, replicas }: StreamModel,
  { kept, size, switchesInterest = false }: Change,
): readonly ThinningCause[] {
  const isInterest = config?.retention === 'interest' || switchesInterest;
  const versions = replicas.map(({ server }) => server && servers.get(server)?.version);
  const isFaulty = isInterest && versions.some((version) => isKnownToHave(version, 'updateThins'));
  return [
    ...(isInterest && kept < size ? (['newReplica'] as const) : []),
    ...(isFaulty && size > 1 && (state?.consumers ?? 2) > 1 ? (['restart'] as const) : []),
  ];
}

/** A stream that discards new messages does not remove old ones to meet a lower limit. */
export function withOverLimit(plan: Plan, { state }: StreamModel, { discard, maxMsgs, maxBytes }: StreamConfig): Plan {
  const isOver = state !== null && (exceeds(state.messages, maxMsgs) || exceeds(state.bytes, maxBytes));
  return discard === 'new' && isOver
    ? { ...plan, mayThinReplica: [...(plan.mayThinReplica ?? []), 'overLimit'] }
    : plan;
}
