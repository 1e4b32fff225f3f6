import type { ReplicaModel } from '#domain/cluster/model/cluster-model.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { err } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { done, type HandoverAttempt } from './site-stream.ts';
import type { HandoverContext } from './step.ts';

/** A follower may be a moment behind with a removal. */
const maxLooks = 10;

/**
 * The closed stream that gives is read from its leader, so no replica may hold more than that had. This asks the servers now,
 * because a damaged replica may have become the leader since the plan.
 */
export async function proveLeaderIntact({ deps, from, signal }: HandoverContext, seen: SeenStream): HandoverAttempt {
  if (seen.servers.length < 2) return done;
  const { account, name } = from.place;
  for (let looks = 1; ; looks += 1) {
    const answered = await deps.read({ kind: 'account', account, stream: name });
    const replicas = deps.model()?.streams.get(from.key)?.replicas ?? [];
    const isFuller = ({ server, state }: ReplicaModel) =>
      server !== null && answered.has(server) && state !== null && state.messages > seen.messages;
    if (!replicas.some(isFuller)) return done;
    if (looks === maxLooks) return err({ kind: 'leaderDamaged' });
    await sleep(deps.clock, 300, signal);
  }
}
