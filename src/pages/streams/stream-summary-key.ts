import { isChanging } from '#domain/actions/preconditions/group.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionOf, type Condition } from '#domain/cluster/model/health.ts';

const disagreements: readonly FindingCode[] = [
  'replicasDiffer',
  'replicaConfigDiffers',
  'replicaPeersDiffer',
  'replicaDetached',
];

/** Picks the sentence that best describes a stream: its condition or a special case. */
export function streamSummaryKey(
  stream: StreamModel,
  findings: readonly Pick<Finding, 'code'>[] = [],
): Condition | 'disagreeing' | 'offline' | 'named' | 'single' | 'stuckChange' {
  const { source, group, offline } = stream;
  const condition = conditionOf(stream);
  const isStopped = condition === 'noQuorum' || condition === 'electing' || condition === 'leaderless';
  if (offline !== null) return 'offline';
  if (source === 'named') return 'named';
  if (condition === 'healthy' && group.quorum.of === 1) return 'single';
  if (condition === 'healthy' && findings.some(({ code }) => disagreements.includes(code))) return 'disagreeing';
  return isStopped && isChanging(stream) ? 'stuckChange' : condition;
}
