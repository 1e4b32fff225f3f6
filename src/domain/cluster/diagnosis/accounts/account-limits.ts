import { approximate } from '#domain/base/count.ts';
import {
  connectionGauge,
  leafNodeGauge,
  shareOf,
  type AccountUsage,
  type Gauge,
} from '#domain/cluster/model/account-usage.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { isNearLimit, limitName, quotaKey, streamFinder } from './quotas.ts';
import { accountSubject, surveyRule } from './survey-rule.ts';

/** A smaller limit is usually meant to be used up. */
const leastLimit = 10;

/** An account is near or at its limit of connections, leaf nodes, streams, or consumers of one stream. */
export function accountLimits(): FindingRule {
  return surveyRule(
    ({ accounts }) => accounts(),
    ({ value }, input) => {
      const streamsOf = streamFinder(input.model);
      return value.accounts.flatMap((account) => {
        const judge = judgeFor(account, input);
        return [
          ...judge('accountConnections', account.id, connectionGauge(account)),
          ...judge('accountLeafNodes', account.id, leafNodeGauge(account)),
          ...(account.jetStream?.quotas ?? []).flatMap((quota) => [
            ...judge('accountStreams', quotaKey(account, quota), quota.streams, () => ({
              setting: limitName('max_streams', quota),
            })),
            ...judge('accountConsumers', quotaKey(account, quota), quota.consumers, () => ({
              setting: limitName('max_consumers', quota),
              streams: withMostConsumers(streamsOf(account, quota)),
            })),
          ]),
        ];
      });
    },
  );
}

function judgeFor(account: AccountUsage, input: RuleInput) {
  return (code: FindingCode, key: string, gauge: Gauge, more?: () => Finding['values']): readonly RuleResult[] => {
    const id = `${code}:${key}`;
    const { used, limit } = gauge;
    if (limit === 'unlimited' || (limit !== null && limit < leastLimit)) return [];
    if (used === null || limit === null) return input.isRaised(id) ? unknown(id) : [];
    const share = shareOf(gauge) ?? 0;
    if (!isNearLimit(share, id, input)) return [];
    return bad({
      id,
      code,
      severity: share >= 1 ? 'P2' : 'P3',
      subjects: [accountSubject(account)],
      values: { used: approximate(used), limit: approximate(limit), share: { share }, ...more?.() },
      raiseAfter: 1,
    });
  };
}

function withMostConsumers(streams: readonly StreamModel[]): readonly string[] {
  const highest = streams.reduce((largest, { consumers }) => Math.max(largest, consumers?.count ?? 0), 0);
  return streams.flatMap(({ name, consumers }) => (consumers?.count === highest ? [name] : [])).slice(0, 12);
}
