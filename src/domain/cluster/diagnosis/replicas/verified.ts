import type { ServerName } from '../../../base/ids';
import type { ClusterModel, StreamModel } from '../../model/cluster-model';
import { isOfStream, rebuildSource, sequencesOf, type DatedComparison } from '../../verification/comparison';
import type { FindingCandidate } from '../finding-rule';
import { oldestVersion } from '../oldest-version';
import type { RuleInput } from '../rule-input';
import { about } from './assets';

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
