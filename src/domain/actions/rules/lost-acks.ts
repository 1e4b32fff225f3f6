/*
 * Some servers take the removal of a message that awaits its ack for an ack. With the ack policy `all`, that acknowledges
 * the earlier outstanding messages too: they are never delivered again, and Interest retention then removes them.
 */
import { compare, type Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { consumersAtRisk } from '#domain/cluster/diagnosis/servers/ack-all-fault.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { consumersOf } from '#domain/cluster/model/stream-consumers.ts';
import { nameOfConsumer } from '#domain/config/consumer/fields.ts';
import { limitCauses } from '#domain/config/removal/limits.ts';
import type { ConsumerInterest } from '#domain/config/removal/stored-messages.ts';
import { anyServerHas, type PermitContext } from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';

export function mayLoseAcks(model: ClusterModel, stream: StreamKey): boolean {
  return anyServerHas(model, streamPlace(stream).domain, 'removalAcksAll');
}

/** The stream in which the command can trigger the fault, because it removes a message and keeps an older one. */
export function streamExposedBy(model: ClusterModel, command: Command, preflight: PreflightResult): StreamKey | null {
  if (!('stream' in command) || !mayLoseAcks(model, command.stream)) return null;
  const edit = command.kind === 'streamUpdate' && preflight.kind === 'streamAgainst' ? preflight.edit : undefined;
  const leavesGaps =
    command.kind === 'messageDelete' ||
    (command.kind === 'streamPurge' && command.filter !== null) ||
    (edit !== undefined && limitCauses(edit).some(({ takesOldest }) => !takesOldest));
  return leavesGaps ? command.stream : null;
}

/** Refuses a removal that could trigger the fault. */
export function withLostAcks(plan: Plan, model: ClusterModel, context: PermitContext): Plan {
  const { command, permit, removes } = plan;
  const { preflight = noPreflightResult, listedConsumers = [] } = context;
  const stream = streamExposedBy(model, command, preflight);
  if (stream === null || removes === undefined) return plan;
  // Without access to the account, the plan would give a person the command to run by hand.
  if (permit.kind === 'refused' && permit.reason !== 'noAccess') return plan;
  const reason = acksRefusal(
    model,
    stream,
    listedConsumers,
    command.kind === 'messageDelete' ? command.sequence : null,
  );
  return reason === null ? plan : { ...plan, permit: { kind: 'refused', reason } };
}

/**
 * Why messages must not be removed from the middle of a stream on such servers. `listed` is newer than the model, but
 * has only one page. `sequence`: the only message that is removed, if that is known.
 */
export function acksRefusal(
  model: ClusterModel,
  stream: StreamKey,
  listed: readonly ConsumerInterest[] | null,
  sequence: Count | null,
): 'acksOutstanding' | 'acksUnread' | null {
  if (listed === null) return 'acksUnread';
  const names = new Set<string>(listed.map(({ config }) => nameOfConsumer(config)));
  const unlisted = consumersOf(model, stream).filter(({ name }) => !names.has(name));
  const waiting = [
    ...listed
      .filter(({ config, facts }) => config.ackPolicy === 'all' && facts.ackPending > 0)
      .map(({ facts }) => facts),
    ...consumersAtRisk(unlisted, [...model.servers.values()]),
  ];
  const isAtRisk = waiting.some(({ ackFloor }) => sequence === null || compare(sequence, ackFloor.streamSeq) > 0);
  return isAtRisk ? 'acksOutstanding' : null;
}
