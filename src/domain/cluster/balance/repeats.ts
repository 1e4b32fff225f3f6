import type { DurationMs, LocalMs } from '#domain/base/time.ts';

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

/** Adds a step that ends with a move of the ack floor. A job may take many polls, and so may a step. */
export function advanceRepeats(known: Repeats | null, step: Repeats): Repeats | null {
  const { since, lastAt, deliveries, messages } = step;
  if (deliveries < leastRatio * messages) return null;
  if (known === null || since - known.lastAt > repeatsAcross) return step;
  return { since: known.since, lastAt, deliveries: known.deliveries + deliveries, messages: known.messages + messages };
}
