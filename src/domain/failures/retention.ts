import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { isSettled } from '#domain/cluster/model/failure-state.ts';
import { isSent, type FailedMessage } from './tracked-message.ts';

/** Of all accounts of a cluster together. */
export const maxFailedMessages = 150_000;

/** Each takes the memory of several messages, and applications may use a new consumer for every request. */
export const maxFailingConsumers = 10_000;

/** How long a failure stays listed if there is nothing left to do about it (ms). */
export const listedAfterEnd: DurationMs = 14 * 24 * 3_600_000;

/** So many make room at once, because choosing them means looking at all. */
const droppedAtOnce = { messages: 2000, consumers: 200 } as const;

type OfAccount = Pick<FailedMessage, 'account'>;

/**
 * The failures to drop if there are too many. They come from the account that has the most, so that one account cannot
 * displace the few of another. Its settled ones go first, then the oldest.
 */
export function surplusOf(failures: ReadonlySet<FailedMessage>): readonly FailedMessage[] {
  if (failures.size <= maxFailedMessages) return [];
  const rankOf = ({ state }: FailedMessage) => (isSettled(state) ? 0 : state === 'gone' ? 1 : 2);
  return ofLargestAccount(failures)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, droppedAtOnce.messages);
}

/** The consumers whose failures to drop if too many have some: the first to fail, of the account that has the most. */
export function surplusConsumersOf<Consumer extends OfAccount>(
  all: ReadonlyMap<unknown, Consumer>,
): readonly Consumer[] {
  return all.size <= maxFailingConsumers ? [] : ofLargestAccount(all.values()).slice(0, droppedAtOnce.consumers);
}

function ofLargestAccount<Item extends OfAccount>(items: Iterable<Item>): Item[] {
  const byAccount = Map.groupBy(items, ({ account }) => account);
  return [...byAccount.values()].reduce((a, b) => (b.length > a.length ? b : a));
}

export function hasExpired({ state, at, attempt }: FailedMessage, now: LocalMs): boolean {
  const isOver = isSettled(state) || state === 'gone';
  return isOver && now - Math.max(at, isSent(attempt) ? attempt.at : 0) > listedAfterEnd;
}
