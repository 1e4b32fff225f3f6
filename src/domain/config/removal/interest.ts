/** Which stored messages consumers keep in a stream with Interest or Work Queue retention. */
import { add, compare, max, min, subtract, type Count } from '#domain/base/count.ts';
import { isSubset, overlapBetween } from '#domain/base/subjects.ts';
import { filtersOf, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import {
  between,
  storedBefore,
  sum,
  type CountBounds,
  type ConsumerInterest,
  type StoredMessages,
} from './stored-messages.ts';

/** The messages that a consumer has yet to acknowledge. */
export function unacknowledged({ facts }: ConsumerInterest): Count {
  return add(facts.pending, facts.ackPending);
}

/**
 * The most messages that a consumer keeps after they have reached `max_deliver`. Its counters leave out those below its
 * ack floor.
 */
export function mostExhausted(consumer: ConsumerInterest, stored: StoredMessages): Count {
  const { config, facts } = consumer;
  if (attemptsOf(config) === Infinity) return facts.redelivered;
  const delivered = storedBefore(stored, add(facts.delivered.streamSeq, 1)).atMost;
  return max(min(delivered, subtract(mostOn(stored, filtersOf(config)), unacknowledged(consumer))), 0);
}

/** One that starts with the last message of each subject keeps more than it has yet to deliver. */
export function mostKeptBy(consumer: ConsumerInterest, stored: StoredMessages): Count {
  if (consumer.config.deliverPolicy === 'last_per_subject') return stored.messages;
  return min(add(unacknowledged(consumer), mostExhausted(consumer, stored)), stored.messages);
}

export function attemptsOf({ maxDeliver }: ConsumerConfig): Count {
  return maxDeliver === 'unlimited' || maxDeliver <= 0 ? Infinity : maxDeliver;
}

/** The most messages that match `filters` but not `except`. */
export function mostOn(stored: StoredMessages, filters: readonly string[], except: readonly string[] = []): Count {
  const { messages, bySubject } = stored;
  if (bySubject === undefined) return messages;
  const matching = [...bySubject].filter(([subject]) => covers(filters, [subject]) && !covers(except, [subject]));
  return sum(matching.map(([, count]) => count));
}

/** The most messages that none of these consumers keeps, among those on the subjects of `filters`. */
export function mostUnkept(stored: StoredMessages, consumers: readonly ConsumerInterest[], filters: readonly string[]) {
  // Unlike the counters, a position does not depend on the moment at which it was read.
  const byPosition = consumers
    .filter(({ config }) => covers(filtersOf(config), filters))
    .map(({ facts }) => storedBefore(stored, add(facts.delivered.streamSeq, 1)).atMost);
  return byPosition.reduce(min, subtract(stored.messages, leastKept(consumers)));
}

/** Consumers whose filters do not overlap keep different messages, so their numbers add up. */
function leastKept(consumers: readonly ConsumerInterest[]): Count {
  const apart: ConsumerInterest[] = [];
  for (const consumer of consumers.toSorted((a, b) => compare(unacknowledged(b), unacknowledged(a))))
    if (unacknowledged(consumer) !== 0 && !apart.some((one) => overlaps(one.config, consumer.config)))
      apart.push(consumer);
  return sum(apart.map(unacknowledged));
}

/** What a stream loses when it switches to Interest retention: the messages that no consumer keeps. */
export function withoutInterest(stored: StoredMessages): CountBounds {
  const { consumers = [], consumerCount } = stored;
  const atMost = mostUnkept(stored, consumers, everything);
  // Each consumer is checked against its own subjects, so a message on no consumer's subjects can stay for a while.
  const isSure =
    consumers.length === consumerCount &&
    consumers.some(({ config }) => covers(filtersOf(config), everything)) &&
    consumers.every(({ config }) => attemptsOf(config) === Infinity);
  if (!isSure) return between(0, atMost);
  const floor = consumers.map(({ facts }) => facts.ackFloor.streamSeq).reduce(min);
  return between(storedBefore(stored, add(floor, 1)).atLeast, atMost);
}

export const everything: readonly string[] = ['>'];

export function covers(wide: readonly string[], narrow: readonly string[]): boolean {
  return narrow.every((filter) => wide.some((one) => isSubset(filter, one)));
}

export function overlaps(a: ConsumerConfig, b: ConsumerConfig): boolean {
  return overlapBetween(filtersOf(a), filtersOf(b)) !== null;
}
