import { approximate } from '../../../base/count';
import type { ConsumerKey } from '../../../base/ids';
import type { LocalMs } from '../../../base/time';
import type { ConsumerModel } from '../../model/cluster-model';
import type { FindingRule } from '../finding-rule';
import type { FailureAdvisory } from '../rule-input';
import type { Case } from './case';
import { standstillIds } from './consumer-flow';
import { eachConsumer } from './row-rule';

/** Failures that the consumer's own figures prove. */
interface Tally {
  /** At most this many of the messages that count as redelivered had failed before. */
  readonly old: number;
  readonly failed: number;
  readonly lastAt: LocalMs | null;
}

/** Messages have recently reached `max_deliver`. Those that a client terminates are given up on purpose. */
export function maxDeliver(): FindingRule {
  let advisories = new Map<ConsumerKey, FailureAdvisory[]>();
  const rule = eachConsumer<Tally>('consumerMaxDeliver', (one) => {
    const { row, stream, model } = one;
    const limit = row.config?.maxDeliver ?? 'unlimited';
    if (limit === 'unlimited' || limit <= 0) return null;
    const from = model.now - one.threshold('failed-within');
    const tally = (one.kept = tallyOf(one, from));
    const created = row.created ?? -Infinity;
    const told = advisories.get(row.key)?.filter(({ at, time }) => at >= from && (time ?? Infinity) >= created) ?? [];
    const lastAt = told.at(-1)?.at ?? tally.lastAt;
    if (lastAt === null) return null;
    const values = {
      failed: Math.max(told.length, tally.failed),
      deliveries: approximate(limit),
      last: { time: lastAt },
      sequences: told.slice(-5).map(({ sequence }) => sequence),
    };
    const since = told[0]?.at ?? lastAt;
    return { code: 'consumerMaxDeliver', severity: 'P2', values, since, causedBy: standstillIds(row, stream) };
  });
  return (input) => {
    advisories = new Map();
    for (const advisory of input.failedMessages) {
      if (advisory.event !== 'maxDeliveries') continue;
      const known = advisories.get(advisory.consumer);
      if (known) known.push(advisory);
      else advisories.set(advisory.consumer, [advisory]);
    }
    return rule(input);
  };
}

/**
 * Advisories reach only the consumer's account. But a failed message still counts as redelivered and no longer as
 * outstanding, which the system account can see.
 */
function tallyOf(one: Case<ConsumerModel, Tally>, from: number): Tally {
  const { row, stamp } = one;
  const redelivered = approximate(row.redelivered);
  // All failures of a new consumer are recent.
  const isNew = row.created !== null && one.local(row.created) >= from;
  const { earlier = { old: isNew ? 0 : redelivered, failed: 0, lastAt: null } } = one;
  const { failed, lastAt } = (earlier.lastAt ?? from) >= from ? earlier : { failed: 0, lastAt: null };
  const old = Math.min(earlier.old, redelivered);
  const added = redelivered - approximate(row.ackPending) - old;
  return added > 0 ? { old: old + added, failed: failed + added, lastAt: stamp.at } : { old, failed, lastAt };
}
