import type { StreamWithState } from '../../cluster/losses/compare';
import type { ClusterModel } from '../../cluster/model/cluster-model';
import { quorumOf } from '../../cluster/raft/quorum';
import { peersOf } from '../preconditions/group';
import type { Baseline } from './baseline';

/**
 * Whether a stream in memory may have started again from its first sequence since the baseline. Under traffic, its
 * sequences and its consumers soon pass their old positions, so that no comparison of counts shows the loss. Only a
 * message from before the baseline proves that the stream has continued.
 */
export function mayHaveStartedAgain(
  { servers }: ClusterModel,
  { stream: old, at }: Baseline,
  { state }: StreamWithState,
): boolean {
  if (old.config?.storage !== 'memory') return false;
  const peers = peersOf(old);
  const restarted = peers.filter((name) => {
    const server = servers.get(name);
    return server?.isStartOutdated ?? (server?.upSince ?? at) > at;
  });
  const hasOldMessage = state.messages !== 0 && (state.firstTime ?? Infinity) <= (old.state.lastTime ?? -Infinity);
  return restarted.length >= quorumOf(peers.length) && !hasOldMessage;
}
