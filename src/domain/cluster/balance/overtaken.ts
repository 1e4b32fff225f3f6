import { approximate } from '#domain/base/count.ts';
import { hasNoAck } from './flows.ts';
import type { ConsumerReading } from './reading.ts';
import { acceptedBetween, removedBetween, type RemovingSetting } from './removal.ts';

/** A smaller stream is full and unprocessed for a moment with every message. */
export const leastMessages = 5;

/**
 * Whether a new message has displaced an outstanding one. The server then acknowledges that itself. A client's ack after
 * the last arrival would have left a processed message in the stream, or room for one.
 */
export function wasOvertaken(before: ConsumerReading, now: ConsumerReading, setting: RemovingSetting | null): boolean {
  const { state, config } = now.streamAfter;
  const messages = approximate(state.messages);
  if (setting !== 'max_msgs' && setting !== 'max_bytes' && setting !== 'max_msgs_per_subject') return false;
  if (now.outstanding === 0 || messages < leastMessages || hasNoAck(before, now)) return false;
  // What left while the stream and the consumer were read apart may be what was outstanding.
  if (removedBetween(now.stream, now.streamAfter) > 0) return false;
  const isAckLast = (now.row.ackFloor.lastActive ?? 0) >= (state.lastTime ?? Infinity);
  if (!isAckLast || acceptedBetween(before.streamAfter, now.streamAfter) === 0) return false;
  const { retention, maxMessages, maxMessagesPerSubject: each } = config;
  const isFull =
    messages === maxMessages || (each !== 'unlimited' && each > 1 && messages === approximate(each) * state.subjects);
  const needsAll = now.pending + now.outstanding === messages;
  return (isFull || retention === 'limits') && (needsAll || retention === 'workqueue');
}
