/** What cancelling a move can lose, because older servers move a stream's consumers apart from the stream. */
import { hasFault } from '#domain/base/version.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import { anyServerHas } from '#domain/actions/commands/action.ts';

export function cancelMayRemove(model: ClusterModel, stream: StreamModel): boolean {
  const retention = stream.config?.retention;
  if (retention === 'interest') return mayReturnToEmptiedReplica(model, stream);
  return retention === 'workqueue' && cancelMaySkipDeliveries(model, stream);
}

/**
 * Before 2.15, the consumers leave the old servers without waiting for the copy, and an old replica of an interest
 * stream then deletes its messages. Cancelling keeps that replica and discards the new one.
 */
function mayReturnToEmptiedReplica(
  model: ClusterModel,
  { domain, replicas, configuredReplicas: size }: StreamModel,
): boolean {
  if (size === null || !anyServerHas(model, domain, 'consumersMoveApart')) return false;
  const leaving = replicas.length - size;
  return leaving > 0 && size - leaving < quorumOf(size);
}

/**
 * While the new server of an R1 stream is down, its consumers have no quorum to record a delivery. On 2.11, they pass
 * the messages that clients pull meanwhile, and do not return to them after the move is cancelled.
 */
function cancelMaySkipDeliveries({ servers }: ClusterModel, { replicas, configuredReplicas }: StreamModel): boolean {
  return (
    configuredReplicas === 1 &&
    replicas.some(({ server }) => hasFault(server && servers.get(server)?.version, 'cancelSkips'))
  );
}
