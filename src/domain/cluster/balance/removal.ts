import { add, approximate, type Count, type Limit } from '#domain/base/count.ts';
import type { StreamState } from '#domain/replies/jsz.ts';
import { excess } from './bounds.ts';
import type { StreamReading } from './reading.ts';

/** A setting by which a stream removes messages, whether or not they were read. */
export type RemovingSetting =
  | 'max_msgs'
  | 'max_bytes'
  | 'max_age'
  | 'max_msgs_per_subject'
  | 'allow_msg_ttl'
  | 'allow_rollup_hdrs';

export function acceptedBetween(before: StreamReading, now: StreamReading): number {
  return excess(now.state.lastSeq, before.state.lastSeq);
}

/** For any reason, which on a work queue or interest stream includes acks. */
export function removedBetween(before: StreamReading, now: StreamReading): number {
  return excess(add(before.state.messages, acceptedBetween(before, now)), now.state.messages);
}

/** The sequences after `position` that lie before the stream's first message. */
export function goneAfter(position: Count, { firstSeq }: StreamState): number {
  return excess(firstSeq, add(position, 1));
}

/** The likeliest setting that can have removed a message after `position` between two readings. `null`: none can. */
export function removingSetting(before: StreamReading, now: StreamReading, position: Count): RemovingSetting | null {
  if (removedBetween(before, now) === 0) return null;
  const hasFrontPassed = goneAfter(position, now.state) > goneAfter(position, before.state);
  return (hasFrontPassed ? frontLimit(before, now) : null) ?? interiorSetting(before, now);
}

/** The most messages after `position` that a setting, a purge or a deletion can have removed. */
export function mostRemovedAfter(before: StreamReading, now: StreamReading, position: Count): number {
  const removed = removedBetween(before, now);
  if (now.config.retention !== 'limits') return removingSetting(before, now, position) === null ? 0 : removed;
  const front = excess(goneAfter(position, now.state), goneAfter(position, before.state));
  const { deleted } = now.state;
  const interior = interiorSetting(before, now) === null ? excess(deleted, before.state.deleted) : deleted;
  return Math.min(removed, front + interior);
}

/** The default `max_payload`. It stands in for the size of messages that were never seen stored. */
const largeMessage = 2 ** 20;

/** These limits take the oldest messages. */
function frontLimit(before: StreamReading, now: StreamReading): RemovingSetting | null {
  const { maxMessages, maxBytes, maxAge, discard, retention } = now.config;
  const sample = now.state.messages > 0 ? now.state : before.state;
  const size = sample.messages > 0 ? approximate(sample.bytes) / approximate(sample.messages) : largeMessage;
  const overflows = ({ messages, bytes }: StreamState, added: number) => {
    if (discard === 'new') return null;
    if (exceeds(approximate(messages) + added, maxMessages)) return 'max_msgs';
    return exceeds(approximate(bytes) + 2 * size * added, maxBytes) ? 'max_bytes' : null;
  };
  const oldest = (before.state.messages > 0 ? before.state.firstTime : null) ?? before.stamp.time;
  const hasExpired = maxAge !== 'unlimited' && now.stamp.time - oldest >= maxAge;
  // Acks may have emptied it again since it was full.
  const inBetween = retention === 'limits' ? null : overflows(before.state, acceptedBetween(before, now));
  return (now.state.messages > 0 ? overflows(now.state, 1) : null) ?? (hasExpired ? 'max_age' : inBetween);
}

/** These take messages from anywhere in the stream. */
function interiorSetting(before: StreamReading, now: StreamReading): RemovingSetting | null {
  const { maxMessagesPerSubject, other } = now.config;
  const fullest = approximate(before.state.messages) - excess(before.state.subjects, 1) + acceptedBetween(before, now);
  if (other['discard_new_per_subject'] !== true && exceeds(fullest, maxMessagesPerSubject))
    return 'max_msgs_per_subject';
  if (other['allow_msg_ttl'] === true) return 'allow_msg_ttl';
  return other['allow_rollup_hdrs'] === true ? 'allow_rollup_hdrs' : null;
}

function exceeds(amount: number, limit: Limit): boolean {
  return limit !== 'unlimited' && limit > 0 && amount > limit;
}
