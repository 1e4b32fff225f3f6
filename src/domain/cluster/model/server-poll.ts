import type { ServerName } from '../../base/ids';
import type { LocalMs } from '../../base/time';

/** A poll that is not part of the model, because only one screen needs it. */
export interface ServerPoll {
  readonly at: LocalMs;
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
