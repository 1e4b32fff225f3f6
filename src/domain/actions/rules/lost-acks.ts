/*
 * Some servers take the removal of a message that awaits its ack for an ack. With the ack policy `all`, that acknowledges
 * the earlier outstanding messages too: they are never delivered again, and Interest retention then removes them.
 */
import { max, min, type Count } from '../../base/count';
import { consumerKey, consumerName, type ConsumerKey, type StreamKey } from '../../base/ids';
import { consumersAtRisk, mayHaveAckAllFault } from '../../cluster/diagnosis/servers/ack-all-fault';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import { consumersOf } from '../../cluster/model/stream-consumers';
import { nameOfConsumer } from '../../config/consumer/fields';
import { limitCauses } from '../../config/removal/limits';
import { sum } from '../../config/removal/stored-messages';
import type { PermitContext } from '../commands/action';
import type { Command, Plan } from '../commands/command';
import { noPreflightResult, type PreflightResult } from '../commands/preflight';

/** The stream in which the command can trigger the fault, because it removes a message and keeps an older one. */
export function streamExposedBy(model: ClusterModel, command: Command, preflight: PreflightResult): StreamKey | null {
  if (!('stream' in command) || ![...model.servers.values()].some(mayHaveAckAllFault)) return null;
  const edit = command.kind === 'streamUpdate' && preflight.kind === 'streamAgainst' ? preflight.edit : undefined;
  const leavesGaps =
    command.kind === 'messageDelete' ||
    (command.kind === 'streamPurge' && command.filter !== null) ||
    (edit !== undefined && limitCauses(edit).some(({ takesOldest }) => !takesOldest));
  return leavesGaps ? command.stream : null;
}

/** Names the consumers that can lose outstanding acks, and adds those messages to what the plan removes. */
export function withLostAcks(plan: Plan, model: ClusterModel, context: PermitContext): Plan {
  const { command, removes } = plan;
  const { preflight = noPreflightResult } = context;
  const stream = streamExposedBy(model, command, preflight);
  if (stream === null || removes === undefined) return plan;
  const outstanding = outstandingAcks(model, stream, context);
  if (outstanding.size === 0) return plan;
  const named = { ...plan, losesAcks: [...outstanding.keys()] };
  if (removes.atMost === null || model.streams.get(stream)?.config?.retention === 'limits') return named;
  const all = sum([removes.atMost, ...outstanding.values()]);
  const stored = 'content' in preflight ? preflight.content?.messages : undefined;
  return { ...named, removes: { ...removes, atMost: max(removes.atMost, min(all, stored ?? all)) } };
}

/** The list that was read for the plan is newer than the model, but it can have failed, and has only one page. */
function outstandingAcks(model: ClusterModel, stream: StreamKey, { listedConsumers = [] }: PermitContext) {
  const polled = consumersAtRisk(consumersOf(model, stream), [...model.servers.values()]);
  const outstanding = new Map<ConsumerKey, Count>(polled.map(({ key, ackPending }) => [key, ackPending]));
  for (const { config, facts } of listedConsumers) {
    const key = consumerKey(stream, consumerName(nameOfConsumer(config)));
    if (config.ackPolicy === 'all' && facts.ackPending > 0) outstanding.set(key, facts.ackPending);
    else outstanding.delete(key);
  }
  return outstanding;
}
