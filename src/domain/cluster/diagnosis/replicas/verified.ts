import type { ServerName } from '#domain/base/ids.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import {
  isOfStream,
  rebuildSource,
  sequencesOf,
  type DatedComparison,
} from '#domain/cluster/verification/comparison.ts';
import type { FindingCandidate } from '#domain/cluster/diagnosis/finding-rule.ts';
import { oldestVersion } from '#domain/cluster/diagnosis/oldest-version.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { about } from './assets.ts';

/** A stream whose latest verification found a difference. */
export interface Verified {
  readonly asset: StreamModel;
  readonly comparison: DatedComparison;
  readonly odd: readonly ServerName[];
}

export function verifiedDifference({ comparisons }: RuleInput, asset: StreamModel): Verified | null {
  const comparison = comparisons?.get(asset.key);
  if (comparison === undefined || comparison.faults.length === 0 || !isOfStream(comparison, asset)) return null;
  return { asset, comparison, odd: [...new Set(comparison.faults.map(({ server }) => server))].sort() };
}

export function describeVerified(
  model: ClusterModel,
  first: Verified,
  others: readonly { readonly asset: StreamModel }[],
): Omit<FindingCandidate, 'id'> {
  const { asset, comparison, odd } = first;
  return {
    code: 'replicasDiffer',
    severity: 'P1',
    ...about(model, [first, ...others], {
      servers: odd,
      version: oldestVersion(model),
      fullest: rebuildSource(comparison, asset) ?? '',
      leader: asset.replicas.find(({ role }) => role === 'leader')?.server ?? '',
      sequences: { text: comparison.faults.map((fault) => `${sequencesOf(fault)} (${fault.server})`).join(' / ') },
      hasMajority: Number(comparison.hasMajority),
      verifiedAt: { time: comparison.at },
    }),
    since: comparison.at,
    raiseAfter: 1,
  };
}
