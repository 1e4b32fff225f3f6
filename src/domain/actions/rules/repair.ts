import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import type { RefusalReason } from '#domain/actions/commands/refusal.ts';
import { damagedOn, isInSync, isUnderReplicated } from '#domain/actions/preconditions/group.ts';
import { damageRefusal } from '#domain/actions/preconditions/successor.ts';

/** The two ways that keep the intact replicas: moving the damaged one, and scaling down by the number of damaged ones. */
export type RepairWay = Extract<Command['kind'], 'streamMove' | 'streamScale'>;

/**
 * The next action of a repair that ends with `size` intact replicas, or `null` if none is known to need one. After scaling
 * down, the stream is scaled back. Without any other way, it is scaled down to the leader's replica.
 */
export function nextRepairStep(stream: StreamModel, size: number, ruledOut: readonly RepairWay[]): Command | null {
  const { key, replicas, configuredReplicas } = stream;
  const scaleTo = (count: number): Command => ({ kind: 'streamScale', stream: key, replicas: count });
  if (damageRefusal(stream) !== null) return { kind: 'streamStepDown', stream: key, preferred: null };
  if (configuredReplicas !== null && configuredReplicas < size) return scaleTo(size);
  const [from] = damagedOn(stream);
  if (from !== undefined && !ruledOut.includes('streamMove')) return { kind: 'streamMove', stream: key, from };
  // The servers may keep a replica that is behind, unless only the leader's can stay.
  const suspects = from === undefined ? replicas : replicas.filter(({ isDamaged }) => isDamaged);
  if (!suspects.every(isInSync)) return scaleTo(1);
  if (from === undefined && !isUnderReplicated(stream)) return null;
  return scaleTo(ruledOut.includes('streamScale') ? 1 : replicas.length - damagedOn(stream).length);
}

const lastingObstacles: readonly RefusalReason[] = [
  'noRoomElsewhere',
  'needsSystemUser',
  'serversUnknown',
  'interestAtRisk',
  'noTier',
  'tierTooSmall',
];

/** The way that a repair must give up, because waiting does not lift the refusal of this plan. */
export function wayRuledOutBy({ command: { kind }, permit }: Plan): RepairWay | null {
  if (permit.kind === 'allowed' || !lastingObstacles.includes(permit.reason)) return null;
  return kind === 'streamMove' || kind === 'streamScale' ? kind : null;
}
