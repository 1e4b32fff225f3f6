import { isChanging } from '#domain/actions/preconditions/group.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf, type Condition } from '#domain/cluster/model/health.ts';

/** Picks the sentence that best describes a stream: its condition or a special case. */
export function streamSummaryKey(stream: StreamModel): Condition | 'offline' | 'named' | 'single' | 'stuckChange' {
  const { source, group, offline } = stream;
  const condition = conditionOf(stream);
  const isStopped = condition === 'noQuorum' || condition === 'electing' || condition === 'leaderless';
  if (offline !== null) return 'offline';
  if (source === 'named') return 'named';
  if (condition === 'healthy' && group.quorum.of === 1) return 'single';
  return isStopped && isChanging(stream) ? 'stuckChange' : condition;
}
