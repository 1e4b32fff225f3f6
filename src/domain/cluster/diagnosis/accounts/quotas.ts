import type { AccountId } from '#domain/base/ids.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import type { AccountUsage, Quota } from '#domain/cluster/model/account-usage.ts';
import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';

/** Returns a function that finds the streams that count against a quota. They are grouped at its first call. */
export function streamFinder({ streams }: ClusterModel) {
  let byAccount: Map<AccountId, StreamModel[]> | undefined;
  return ({ id }: AccountUsage, { domain, tier }: Quota): readonly StreamModel[] => {
    byAccount ??= Map.groupBy(streams.values(), ({ account }) => account);
    return (byAccount.get(id) ?? []).filter(
      (stream) => stream.domain === domain && (tier === null || tier === `R${stream.configuredReplicas ?? 0}`),
    );
  };
}

export function quotaKey({ id }: AccountUsage, { domain, tier }: Quota): string {
  return `${id}:${domain}:${tier ?? ''}`;
}

/** Such as `max_file`, or `max_file (R3, edge)` for the limit of one tier in one domain. */
export function limitName(setting: string, { domain, tier }: Quota): string {
  const scope = [tier ?? '', domain].filter((part) => part !== '');
  return scope.length === 0 ? setting : `${setting} (${scope.join(', ')})`;
}

/** Once raised, a finding stays down to nine tenths of the threshold. */
export function isNearLimit(share: number, id: string, { thresholds, isRaised }: RuleInput): boolean {
  return share >= thresholdFor(thresholds, 'account-warn') * (isRaised(id) ? 0.9 : 1);
}
