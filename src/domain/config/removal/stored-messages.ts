import { add, compare, max, min, subtract, type Count } from '#domain/base/count.ts';
import type { Removal } from '#domain/base/removal.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';
import type { ConsumerFacts } from '#domain/config/consumer/info.ts';
import type { StoredData } from '#domain/config/stream/stored-data.ts';

/** A consumer's settings and position, as its leader reports them. */
export interface ConsumerInterest {
  readonly config: ConsumerConfig;
  readonly facts: Pick<ConsumerFacts, 'delivered' | 'ackFloor' | 'ackPending' | 'pending' | 'redelivered'>;
}

/** What is known about a stream's messages. Each optional part takes a request of its own, and narrows the bounds. */
export interface StoredMessages extends StoredData {
  /** As reported together with the totals. */
  readonly retention?: string;
  /** The sequences between the first and the last that have no message. */
  readonly gaps?: readonly Count[];
  readonly bySubject?: ReadonlyMap<string, Count>;
  /** May be fewer than `consumerCount`. */
  readonly consumers?: readonly ConsumerInterest[];
  /** For each time that was asked about, the first sequence stored at or after it. */
  readonly sequenceAt?: ReadonlyMap<number, Count>;
}

export type StoredRange = Pick<StoredMessages, 'messages' | 'firstSeq' | 'lastSeq' | 'gaps'>;

/** A number of messages. Unlike a {@link Removal}, it can be none. */
export interface CountBounds {
  readonly atLeast: Count;
  readonly atMost: Count;
  readonly likely?: Count;
}

export const exactly = (messages: Count): CountBounds => ({ atLeast: messages, atMost: messages });
export const upTo = (messages: Count): CountBounds => between(0, messages);
export const none = exactly(0);

/** Counters that were read at different times can contradict each other. The upper bound is the one to trust. */
export function between(atLeast: Count, atMost: Count): CountBounds {
  const upper = max(atMost, 0);
  return { atLeast: min(max(atLeast, 0), upper), atMost: upper };
}

export function asRemoval(bounds: CountBounds): Removal | undefined {
  return bounds.atMost === 0 ? undefined : bounds;
}

export function sum(counts: Iterable<Count>): Count {
  return [...counts].reduce<Count>((total, one) => add(total, one), 0);
}

export function gapCount({ messages, firstSeq, lastSeq }: StoredRange): Count {
  return messages === 0 ? 0 : subtract(add(subtract(lastSeq, firstSeq), 1), messages);
}

/** The stored messages before a sequence. */
export function storedBefore(stored: StoredRange, sequence: Count): CountBounds {
  const { messages, firstSeq, lastSeq, gaps } = stored;
  if (messages === 0 || compare(sequence, firstSeq) <= 0) return none;
  if (compare(sequence, lastSeq) > 0) return exactly(messages);
  const span = subtract(sequence, firstSeq);
  if (gaps !== undefined) return exactly(subtract(span, gaps.filter((gap) => gap < sequence).length));
  return between(max(subtract(span, gapCount(stored)), 1), min(span, messages));
}
