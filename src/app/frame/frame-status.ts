import type { ClusterRow } from '#contract/features/cluster.ts';
import { worstState } from '#domain/cluster/diagnosis/worst-state.ts';
import type { Status } from '#sdk/protocol.ts';
import type { EngineState } from '#state/engine/engine-client.ts';
import { stalenessOf } from '#state/engine/use-engine-state.ts';
import type { Send } from './host-link.ts';
import { connectionProblems, type TokenState } from './token-keeper.ts';

export type FrameStatus = Omit<Status, 'sinceMs'>;

/** `worst` is `unknown` whenever the data is not live. */
export function statusOf(token: TokenState, engine: EngineState, cluster: ClusterRow | null): FrameStatus {
  if (!token.isSignedIn) {
    const why = token.failed ?? token.lost;
    if (why === null) return { state: 'connecting' };
    return { state: connectionProblems.includes(why) ? 'offline' : 'auth' };
  }
  if (cluster === null) return { state: 'connecting' };
  if (stalenessOf(engine) === null) return { state: 'live', cluster: cluster.name, worst: worstState(cluster).mark };
  const isCutOff = engine.health === 'restarting' || engine.health === 'stopped' || engine.status?.link === 'closed';
  return { state: isCutOff ? 'offline' : 'stale', cluster: cluster.name, worst: 'unknown' };
}

/** Returns a function that sends a status if it differs from the last. */
export function statusReporter(send: Send): (status: FrameStatus) => void {
  let last: Status | null = null;
  return (status) => {
    const { state, cluster, worst } = status;
    if (last?.state === state && last.cluster === cluster && last.worst === worst) return;
    last = { ...status, sinceMs: last?.state === state ? last.sinceMs : Date.now() };
    send('status', last);
  };
}
