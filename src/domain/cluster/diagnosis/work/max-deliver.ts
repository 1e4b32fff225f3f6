import { isSettled } from '../../model/failure-state';
import { oncePer } from '../../../../lib/once-per';
import { approximate } from '../../../base/count';
import type { DurationMs } from '../../../base/time';
import { excess } from '../../balance/bounds';
import { toLocalTime } from '../../facts/stamp';
import type { FindingRule } from '../finding-rule';
import type { FailureAdvisory } from '../rule-input';
import { byConsumer } from './advisories';
import { standstillIds } from './consumer-flow';
import { eachConsumer } from './row-rule';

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
