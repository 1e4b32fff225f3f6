/** Losses that a restart during a change of peers can cause, and that traffic then hides from every comparison of counts. */
import { compare } from '#domain/base/count.ts';
import { hasFault } from '#domain/base/version.ts';
import type { StreamWithState } from '#domain/cluster/losses/compare.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { hasOldMessages, processSince } from '#domain/cluster/model/identity.ts';
import { quorumOf } from '#domain/cluster/raft/quorum.ts';
import { peersOf } from '#domain/actions/preconditions/group.ts';
import type { Baseline } from './baseline.ts';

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
  return restartedPeers(model, baseline).length >= quorumOf(peersOf(old).length) && !hasOldMessages(old.state, state);
}

/**
 * Before 2.15, the only server of a stream can acknowledge messages by itself after its restart, which the new replica
 * never gets. Later messages take their sequences.
 */
function mayHaveLostWrites(model: ClusterModel, baseline: Baseline, { state }: StreamWithState): boolean {
  const { stream: old } = baseline;
  if (peersOf(old).length > 1 || compare(state.lastSeq, old.state.lastSeq) <= 0) return false;
  return restartedPeers(model, baseline).some(({ version }) => hasFault(version, 'crashDuringCopy'));
}

function restartedPeers({ servers }: ClusterModel, { stream, at }: Baseline): readonly ServerModel[] {
  return peersOf(stream)
    .flatMap((name) => servers.get(name) ?? [])
    .filter((server) => processSince(server, at) === 'replaced');
}
