import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { deliveriesBetween, type ConsumerReading } from './reading.ts';

/** A time in which a consumer has kept finishing messages, each only after several deliveries. */
export interface Repeats {
  readonly since: LocalMs;
  readonly lastAt: LocalMs;
  readonly deliveries: number;
  /** At most. */
  readonly messages: number;
}

/** It lasts through a pause of the work that is no longer than this (ms). */
export const repeatsAcross: DurationMs = 90_000;
/** Deliveries for each message. A NAK now and then stays far below it. */
const leastRatio = 1.75;

/** `messages`: the most first deliveries between the readings. */
export function advanceRepeats(
  known: Repeats | null,
  before: ConsumerReading,
  now: ConsumerReading,
  messages: number,
): Repeats | null {
  // A message that keeps failing holds the ack floor, and is another trouble.
  if (messages === 0 || now.row.ackFloor.streamSeq <= before.row.ackFloor.streamSeq) return known;
  const [deliveries, lastAt] = [deliveriesBetween(before, now), now.stamp.at];
  if (deliveries < leastRatio * messages) return null;
  if (known === null || before.stamp.at - known.lastAt > repeatsAcross)
    return { since: before.stamp.at, lastAt, deliveries, messages };
  return { since: known.since, lastAt, deliveries: known.deliveries + deliveries, messages: known.messages + messages };
}
