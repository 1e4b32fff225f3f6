import { approximate } from '#domain/base/count.ts';
import { thresholdFor } from '#domain/session/installation/thresholds.ts';
import {
  reservedGauge,
  shareOf,
  type AccountUsage,
  type Gauge,
  type Quota,
} from '#domain/cluster/model/account-usage.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import {
  bad,
  unknown,
  type FindingCandidate,
  type FindingRule,
  type RuleResult,
} from '#domain/cluster/diagnosis/finding-rule.ts';
import type { RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { advanceGrowth, type Growth } from '#domain/cluster/diagnosis/growth.ts';
import { isNearLimit, limitName, quotaKey, streamFinder } from './quotas.ts';
import { messageSize, roomOf } from './stream-room.ts';
import { accountSubject, surveyRule } from './survey-rule.ts';

const stores = [
  { resource: 'storage', storage: 'file', setting: 'max_file' },
  { resource: 'memory', storage: 'memory', setting: 'max_mem' },
] as const;

/** A little more than the stored size of a message without a body (bytes). */
const smallMessage = 64;

/** One byte limit of an account, and what counts against it. */
interface Store {
  readonly id: string;
  readonly used: number;
  readonly limit: number;
  readonly streams: readonly StreamModel[];
  /** Bytes per ms. */
  readonly growth: number;
}

/** An account's file or memory storage is full, will be soon, nearly is, or is nearly all reserved. */
export function accountStorage(): FindingRule {
  let history = new Map<string, Growth>();
  return surveyRule(
    ({ accounts }) => accounts(),
    ({ value, asOf }, input) => {
      const streamsOf = streamFinder(input.model);
      const window = thresholdFor(input.thresholds, 'account-growth-window');
      const earlier = history;
      history = new Map();
      const judgeQuota = (account: AccountUsage, quota: Quota) =>
        stores.flatMap<RuleResult>(({ resource, storage, setting }) => {
          const id = `accountFull:${quotaKey(account, quota)}:${resource}`;
          const gauge = quota[resource];
          if (gauge.limit === 'unlimited') return [];
          if (gauge.limit === null) return unknown(id);
          const streams = streamsOf(account, quota).filter(({ config }) => (config?.storage ?? 'file') === storage);
          // A tier's usage is reported only by the account's API, which is read rarely, if at all.
          const used = quota.tier !== null && quota.streams.used !== null ? storedIn(streams) : gauge.used;
          if (used === null) return unknown(id);
          const [bytes, limit] = [approximate(used), approximate(gauge.limit)];
          const growth = advanceGrowth(earlier.get(id), asOf, bytes, window);
          if (bytes > 0) history.set(id, growth);
          const found =
            (bytes === 0 ? null : judge({ id, used: bytes, limit, streams, growth: growth.rate }, input)) ??
            judgeReserved(id, reservedGauge(quota, resource), input);
          if (found === null) return [];
          const values = {
            ...{ setting: limitName(setting, quota), used: { bytes }, limit: { bytes: limit } },
            ...{ share: { share: limit === 0 ? 1 : bytes / limit }, ...found.values },
          };
          return bad({ ...found, id, subjects: [accountSubject(account)], values, raiseAfter: 1 });
        });
      return value.accounts.flatMap((account) =>
        (account.jetStream?.quotas ?? []).flatMap((quota) => judgeQuota(account, quota)),
      );
    },
  );
}

function storedIn(streams: readonly StreamModel[]): number | null {
  if (streams.some(({ state, config }) => state === null || config === null)) return null;
  return streams.reduce((sum, { state, replicas }) => sum + approximate(state?.bytes ?? 0) * replicas.length, 0);
}

type Verdict = Pick<FindingCandidate, 'code' | 'severity' | 'values'>;

function judgeReserved(id: string, gauge: Gauge, { thresholds, isRaised }: RuleInput): Verdict | null {
  const share = shareOf(gauge);
  if (share === null || share < thresholdFor(thresholds, 'storage-reserved') * (isRaised(id) ? 0.9 : 1)) return null;
  const values = { used: { bytes: approximate(gauge.used ?? 0) }, share: { share } };
  return { code: 'accountReserved', severity: 'P3', values };
}

function judge(store: Store, input: RuleInput): Verdict | null {
  const { id, used, limit, streams, growth } = store;
  const { thresholds, model, isRaised } = input;
  const free = limit - used;
  const isNear = isNearLimit(used / limit, id, input);
  const window = thresholdFor(thresholds, 'account-growth-window');
  // Far from the limit, large messages count only in a stream that has been growing.
  const writers = streams.filter((one) => isNear || roomOf(one, model.now, isRaised(id) ? Infinity : window) > free);
  // Servers refuse the message that would exceed the limit, so the usage stops just short of it.
  if (free <= 0 || free < largestMessage(writers)) return { code: 'accountFull', severity: 'P1', values: {} };
  const horizon = thresholdFor(thresholds, 'account-full-within') * (isRaised(id) ? 1.5 : 1);
  if (growth * horizon >= free && streams.reduce((sum, one) => sum + roomOf(one, model.now, window), 0) >= free) {
    const values = { left: { duration: free / growth }, hourly: { bytes: growth * 3_600_000 } };
    return { code: 'accountFullSoon', severity: 'P3', values };
  }
  return isNear ? { code: 'accountNearlyFull', severity: 'P3', values: {} } : null;
}

/** The most that one more message of a stream's average size takes, on all its replicas. */
function largestMessage(streams: readonly StreamModel[]): number {
  return streams.reduce(
    (largest, { state, replicas }) =>
      Math.max(largest, Math.max(smallMessage, state === null ? 0 : messageSize(state)) * replicas.length),
    smallMessage,
  );
}
