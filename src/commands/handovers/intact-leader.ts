import type { ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { waitUntil } from '#lib/waiting.ts';
import { stopStep } from './step-error.ts';
import type { HandoverContext } from './step.ts';

/**
 * The closed stream that gives is read from its leader, so no replica may hold more than that had. This asks the servers now,
 * because a damaged replica may have become the leader since the plan.
 */
export async function proveLeaderIntact({ deps, from }: HandoverContext, seen: SeenStream): Promise<void> {
  if (seen.servers.length < 2) return;
  const { account, name } = from.place;
  const isIntact = async () => {
    const answered = await deps.read({ kind: 'account', account, stream: name });
    const isFuller = ({ server, state }: ReplicaModel) =>
      server !== null && answered.has(server) && state !== null && state.messages > seen.messages;
    return deps.model()?.streams.get(from.key)?.replicas.some(isFuller) !== true;
  };
  // A follower may be a moment behind with a removal.
  if (await waitUntil({ ...from.wait, timeout: 3000, pause: 300 }, isIntact, Boolean, () => 'fuller')) return;
  from.checkAborted();
  stopStep('leaderDamaged');
}
