import { approximate } from '../../../base/count';
import { excess } from '../../balance/bounds';
import { toLocalTime } from '../../facts/stamp';
import type { FindingRule } from '../finding-rule';
import { byConsumer } from './advisories';
import { standstillIds } from './consumer-flow';
import { eachConsumer } from './row-rule';

/** Messages have recently reached `max_deliver`. Those that a client terminates are given up on purpose. */
export function maxDeliver(): FindingRule {
  let advisoriesOf = byConsumer([]);
  const rule = eachConsumer<never>('consumerMaxDeliver', (one) => {
    const { row, stream, model, sources } = one;
    const limit = row.config?.maxDeliver ?? 'unlimited';
    if (limit === 'unlimited' || limit <= 0) return null;
    const from = model.now - one.threshold('failed-within');
    // Advisories reach only the consumer's account. The balance needs none.
    const spell = sources.balances.consumerLedgers.get(row.key)?.givenUp;
    const counted = spell && spell.lastAt >= from ? spell : null;
    // All failures of a new consumer are recent, also those from before its first poll.
    const isNew = row.created !== null && toLocalTime(row.created, one.stamp) >= from;
    const early = isNew ? excess(row.redelivered, row.ackPending) : 0;
    const told = advisoriesOf(row, from);
    const lastAt = told.at(-1)?.at ?? counted?.lastAt ?? (early > 0 ? one.stamp.at : null);
    if (lastAt === null) return null;
    const values = {
      failed: Math.max(told.length, counted?.count ?? 0, early),
      deliveries: approximate(limit),
      last: { time: lastAt },
      sequences: told.slice(-5).map(({ sequence }) => sequence),
    };
    const since = told[0]?.at ?? lastAt;
    return { code: 'consumerMaxDeliver', severity: 'P2', values, since, causedBy: standstillIds(row, stream) };
  });
  return (input) => {
    advisoriesOf = byConsumer(input.failedMessages.filter(({ event }) => event === 'maxDeliveries'));
    return rule(input);
  };
}
