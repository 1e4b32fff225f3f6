import { isSettled } from '#domain/cluster/model/failure-state.ts';
import { oncePer } from '#lib/once-per.ts';
import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import { toLocalTime } from '#domain/cluster/facts/stamp.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import type { FailureAdvisory } from '#domain/cluster/diagnosis/rule-input.ts';
import { byConsumer } from './advisories.ts';
import { standstillIds } from './consumer-flow.ts';
import { eachConsumer } from './row-rule.ts';

const exhaustedIn = oncePer((all: readonly FailureAdvisory[]) =>
  byConsumer(all.filter(({ event }) => event === 'maxDeliveries')),
);

/** The polls count a failure at most this long after its advisory (ms). */
const countDelay: DurationMs = 30_000;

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
    const open = told.filter(({ state }) => !isSettled(state));
    const areAllTold = told.length > 0 && (counted?.lastAt ?? -Infinity) <= lastAt + countDelay;
    if (areAllTold && open.length === 0) return null;
    const values = {
      failed: Math.max(told.length, counted?.count ?? 0, early),
      deliveries: approximate(limit),
      last: { time: lastAt },
      sequences: open.slice(-5).map(({ sequence }) => String(sequence)),
    };
    const since = told[0]?.at ?? lastAt;
    return { code: 'consumerMaxDeliver', severity: 'P2', values, since, causedBy: standstillIds(row, stream) };
  });
  return (input) => {
    advisoriesOf = exhaustedIn(input.failedMessages);
    return rule(input);
  };
}
