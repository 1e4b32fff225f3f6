/** What a change to a consumer removes from a stream with Interest or Work Queue retention. */
import { add, compare, max, min, subtract, type Count } from '#domain/base/count.ts';
import { anyHas, type ServerVersions } from '#domain/base/version.ts';
import { filtersOf, nameOfConsumer, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { StreamSourceConfig } from '#domain/config/stream/source-fields.ts';
import {
  attemptsOf,
  covers,
  everything,
  mostExhausted,
  mostKeptBy,
  mostOn,
  mostUnkept,
  overlaps,
  unacknowledged,
} from './interest.ts';
import {
  between,
  none,
  storedBefore,
  sum,
  upTo,
  type CountBounds,
  type ConsumerInterest,
  type StoredMessages,
} from './stored-messages.ts';

/** Over a longer range of sequences, servers do not look for the messages that a deleted consumer alone kept. */
const longestCleanUp = 100_000;

/** Interest retention. `consumer`: `null` if it does not respond. */
export function byDeletion(stored: StoredMessages, consumer: ConsumerInterest | null): CountBounds {
  const { messages, consumerCount, firstSeq, lastSeq } = stored;
  if (consumer === null) return upTo(messages);
  // With its last consumer, the stream is purged.
  if (consumerCount <= 1) return between(unacknowledged(consumer), messages);
  if (mostKeptBy(consumer, stored) === 0) return none;
  const isCleanedUp = compare(subtract(lastSeq, firstSeq), longestCleanUp) <= 0;
  return between(
    isCleanedUp ? notKeptByOthers(stored, consumer, unacknowledged(consumer)) : 0,
    mostUnkept(stored, othersThan(consumer, stored), filtersOf(consumer.config)),
  );
}

/**
 * A reset acknowledges every message before `to`, including those that reached `max_deliver`. A work queue drops them
 * only at its next check.
 */
export function byReset(stored: StoredMessages, consumer: ConsumerInterest, to: Count, isQueue: boolean): CountBounds {
  const { config, facts } = consumer;
  const before = storedBefore(stored, to);
  const passes = (position: Count) => compare(to, add(position, 1)) > 0;
  const released = sum([
    mostExhausted(consumer, stored),
    passes(facts.ackFloor.streamSeq) ? facts.ackPending : 0,
    passes(facts.delivered.streamSeq) ? facts.pending : 0,
  ]);
  const atMost = min(released, mostUnkept(stored, othersThan(consumer, stored), filtersOf(config)));
  // Of what it has yet to acknowledge, no more than the messages from `to` on can stay.
  const skipped = subtract(unacknowledged(consumer), subtract(stored.messages, before.atLeast));
  return between(isQueue ? 0 : notKeptByOthers(stored, consumer, skipped), min(atMost, before.atMost));
}

/**
 * Interest retention. A stream without consumers can still hold messages, for example after a restore. Its first
 * consumer decides which of them stay.
 */
export function byCreation({ messages, consumerCount }: StoredMessages, config: ConsumerConfig): CountBounds {
  const keepsAll = config.deliverPolicy === 'all' && covers(filtersOf(config), everything) && !expires(config);
  return consumerCount > 0 || keepsAll ? none : upTo(messages);
}

/** Another stream starts to mirror or source this one. `versions`: those of this stream's domain. */
export interface Sourcing {
  readonly source: StreamSourceConfig;
  readonly versions: ServerVersions;
}

/** A mirror or a source acknowledges what it copies. Under Interest retention the stream's consumers still keep theirs. */
export function bySourcing(
  { messages, consumerCount }: StoredMessages,
  { source, versions }: Sourcing,
  isQueue: boolean,
): CountBounds {
  return isQueue || anyHas(versions, 'sourcingDrops') || consumerCount === 0 || source.consumer !== null
    ? upTo(messages)
    : none;
}

/** A changed setting of a consumer, and the most that it removes. None of them is sure to remove anything at once. */
export type ConsumerCause = (stored: StoredMessages) => Count;

export function consumerCauses(
  consumer: ConsumerInterest,
  after: ConsumerConfig,
  isQueue: boolean,
): readonly ConsumerCause[] {
  const { config: before } = consumer;
  const [was, is] = [filtersOf(before), filtersOf(after)];
  const causes = [
    !isQueue && !covers(is, was) && ((stored: StoredMessages) => byNarrowing(stored, consumer, is)),
    isQueue && !covers(was, is) && ((stored: StoredMessages) => byWidening(stored, consumer, is)),
    !isQueue && expiresSooner(before, after) && ((stored: StoredMessages) => byDeletion(stored, consumer).atMost),
    attemptsOf(after) < attemptsOf(before) && ((stored: StoredMessages) => byFewerAttempts(stored, consumer, after)),
  ];
  return causes.filter((one) => one !== false);
}

/** Whether the server deletes the consumer after less inactivity than before. */
export function expiresSooner(before: ConsumerConfig, after: ConsumerConfig): boolean {
  return (
    after.inactiveThreshold > 0 && (before.inactiveThreshold <= 0 || after.inactiveThreshold < before.inactiveThreshold)
  );
}

function expires({ durableName, inactiveThreshold }: ConsumerConfig): boolean {
  return durableName === '' || inactiveThreshold > 0;
}

/** The messages on the subjects that it gives up go, unless another consumer keeps them. */
function byNarrowing(stored: StoredMessages, consumer: ConsumerInterest, after: readonly string[]): Count {
  const before = filtersOf(consumer.config);
  const unkept = mostUnkept(stored, othersThan(consumer, stored), before);
  return [mostKeptBy(consumer, stored), unkept, mostOn(stored, before, after)].reduce(min);
}

/** A work queue takes the messages that are behind the consumer's position on its new subjects for acknowledged. */
function byWidening(stored: StoredMessages, { config, facts }: ConsumerInterest, after: readonly string[]): Count {
  return min(storedBefore(stored, add(facts.delivered.streamSeq, 1)).atMost, mostOn(stored, after, filtersOf(config)));
}

/** Outstanding messages that have used up the new number of attempts are given up. */
function byFewerAttempts(stored: StoredMessages, consumer: ConsumerInterest, after: ConsumerConfig): Count {
  const { ackPending, redelivered } = consumer.facts;
  const exhausted = after.maxDeliver === 1 ? ackPending : min(ackPending, redelivered);
  return min(exhausted, mostUnkept(stored, othersThan(consumer, stored), filtersOf(consumer.config)));
}

function othersThan({ config }: ConsumerInterest, { consumers = [] }: StoredMessages): readonly ConsumerInterest[] {
  return consumers.filter((other) => nameOfConsumer(other.config) !== nameOfConsumer(config));
}

/** How many of the messages that a consumer gives up are surely kept by no other. */
function notKeptByOthers(stored: StoredMessages, consumer: ConsumerInterest, givenUp: Count): Count {
  const others = othersThan(consumer, stored);
  if (others.length !== stored.consumerCount - 1) return 0;
  const rivals = others.filter(({ config }) => overlaps(config, consumer.config));
  return max(subtract(givenUp, sum(rivals.map((rival) => mostKeptBy(rival, stored)))), 0);
}
