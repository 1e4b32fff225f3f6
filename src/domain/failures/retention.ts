import type { AccountId } from '../base/ids';
import type { DurationMs, LocalMs } from '../base/time';
import { isSettled } from '../cluster/model/failure-state';
import { isSent, type FailedMessage } from './tracked-message';

/** Of all accounts of a cluster together. */
export const maxFailedMessages = 150_000;

/** How long a failure stays listed if there is nothing left to do about it (ms). */
export const listedAfterEnd: DurationMs = 14 * 24 * 3_600_000;

/** So many make room at once, because choosing them means looking at all. */
const droppedAtOnce = 2000;

/**
 * The failures to drop if there are too many. They come from the account that has the most, so that one account cannot
 * displace the few of another. Its settled ones go first, then the oldest.
 */
export function surplusOf(failures: ReadonlySet<FailedMessage>): readonly FailedMessage[] {
  if (failures.size <= maxFailedMessages) return [];
  const byAccount = new Map<AccountId, FailedMessage[]>();
  for (const failure of failures) {
    if (byAccount.get(failure.account)?.push(failure) === undefined) byAccount.set(failure.account, [failure]);
  }
  const most = [...byAccount.values()].reduce((a, b) => (b.length > a.length ? b : a));
  const rankOf = ({ state }: FailedMessage) => (isSettled(state) ? 0 : state === 'gone' ? 1 : 2);
  return most.sort((a, b) => rankOf(a) - rankOf(b)).slice(0, droppedAtOnce);
}

export function hasExpired({ state, at, attempt }: FailedMessage, now: LocalMs): boolean {
  const isOver = isSettled(state) || state === 'gone';
  return isOver && now - Math.max(at, isSent(attempt) ? attempt.at : 0) > listedAfterEnd;
}
