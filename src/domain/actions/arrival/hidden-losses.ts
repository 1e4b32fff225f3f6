/** Losses that a restart during a change of peers can cause, and that traffic then hides from every comparison of counts. */
import { compare } from '../../base/count';
import { isAtLeast } from '../../base/version';
import type { StreamWithState } from '../../cluster/losses/compare';
import type { ClusterModel, ServerModel } from '../../cluster/model/cluster-model';
import { quorumOf } from '../../cluster/raft/quorum';
import { peersOf } from '../preconditions/group';
import { crashSafeMoveSince } from '../preconditions/min-versions';
import type { Baseline } from './baseline';

export function mayHideLoss(model: ClusterModel, baseline: Baseline, stream: StreamWithState): boolean {
  return mayHaveStartedAgain(model, baseline, stream) || mayHaveLostWrites(model, baseline, stream);
}

/**
 * Whether a stream in memory may have started again from its first sequence since the baseline. Under traffic, its
 * sequences and its consumers soon pass their old positions. Only a message from before the baseline proves that the
 * stream has continued.
 */
function mayHaveStartedAgain(model: ClusterModel, baseline: Baseline, { state }: StreamWithState): boolean {
  const { stream: old } = baseline;
  if (old.config?.storage !== 'memory') return false;
  const hasOldMessage = state.messages !== 0 && (state.firstTime ?? Infinity) <= (old.state.lastTime ?? -Infinity);
  return restartedPeers(model, baseline).length >= quorumOf(peersOf(old).length) && !hasOldMessage;
}

/**
 * Before 2.15, the only server of a stream can acknowledge messages by itself after its restart, which the new replica
 * never gets. Later messages take their sequences.
 */
function mayHaveLostWrites(model: ClusterModel, baseline: Baseline, { state }: StreamWithState): boolean {
  const { stream: old } = baseline;
  if (peersOf(old).length > 1 || compare(state.lastSeq, old.state.lastSeq) <= 0) return false;
  return restartedPeers(model, baseline).some(({ version }) => !isAtLeast(version, crashSafeMoveSince));
}

function restartedPeers({ servers }: ClusterModel, { stream, at }: Baseline): readonly ServerModel[] {
  return peersOf(stream)
    .flatMap((name) => servers.get(name) ?? [])
    .filter(({ isStartOutdated, upSince }) => isStartOutdated ?? (upSince ?? at) > at);
}
