import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';

export const serverPollPeriod: DurationMs = 5000;

/** A poll that is not part of the model, because only one screen needs it. */
export interface ServerPoll {
  readonly at: LocalMs;
  /** Set if the poll budget does not allow `serverPollPeriod`. */
  readonly period?: DurationMs;
  /** Known servers whose share is missing. */
  readonly unresponsive: readonly ServerName[];
}

/** Why such a poll has no result at all. */
export type PollFailure = 'notPermitted' | 'noResponse';

/** The latest result of a repeated poll. Both `null`: the first poll is running. */
export interface Polled<Value> {
  readonly value: Value | null;
  /** Why `value` is missing or no longer current. */
  readonly failure: PollFailure | null;
}
