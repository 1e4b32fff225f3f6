import { add, approximate, compare, subtract, type Count } from '../../base/count';
import type { DurationMs, LocalMs, ServerMs } from '../../base/time';
import { alignToSamePoll } from './same-poll';
import { storeRate, uncertainty, type StorePosition } from './store-position';

/** Lamp 3: messages behind, by the copy's own `last_seq` against the leader's. Messages, never entries. */
export type StoreStatus =
  | { readonly kind: 'leader' }
  | { readonly kind: 'complete' }
  | { readonly kind: 'behind'; readonly messages: Count; readonly catchUp: CatchUp | null }
  /** A copy that is silent, or answers but has not said for a round where it is: its last known position against the leader's present one. */
  | { readonly kind: 'atMost'; readonly messages: Count; readonly asOf: LocalMs }
  | { readonly kind: 'unknown' };

export interface CatchUp {
  /** 0 to 1. */
  readonly share: number;
  /** Messages a second. */
  readonly rate: number;
  readonly left: DurationMs | null;
}

/** Copies store a message one after the other, and a poll lands in between: what is missing for less than that (ms) is on its way. */
const inFlightTime: DurationMs = 1_000;
/** So few are taken to be on their way, the newest being young, until the next look. */
const maxInFlightMessages = 10;

/**
 * Lamp 3 of a follower that answers: its own `last_seq` against the leader's. `evenLog`: the leader's row says that nothing is
 * missing.
 */
export function storeStatus(leader: StorePosition, replica: StorePosition, isLogInSync: boolean): StoreStatus {
  const then = alignToSamePoll(leader, replica);
  const messages = subtract(then.leader.lastSeq, then.copy.lastSeq);
  if (compare(messages, 0) <= 0 || !isBehind(then.leader, then.copy, messages, isLogInSync))
    return { kind: 'complete' };
  return { kind: 'behind', messages, catchUp: catchUp(then.leader, then.copy, messages) };
}

/** Does the copy lack messages that are not just on their way? */
function isBehind(leader: StorePosition, replica: StorePosition, messages: Count, isLogInSync: boolean): boolean {
  const { before } = leader;
  if (before && replica.time - before.time >= inFlightTime && compare(before.lastSeq, replica.lastSeq) > 0) return true;
  const age = (written: ServerMs | null) => (written === null ? null : replica.time - (written + leader.shift));
  const [newest, held] = [age(leader.lastTime), age(replica.lastTime)];
  if (newest !== null && newest > inFlightTime) return true;
  if (held !== null && held <= inFlightTime) return false;
  if (newest !== null && compare(messages, maxInFlightMessages) <= 0) return false;
  const rate = slowerRate(leader, replica);
  if (isLogInSync && (rate === null || leader.time - replica.time > inFlightTime)) return false;
  const written = ((rate ?? 0) * inFlightTime) / 1000 + uncertainty(rate ?? 0, leader, replica);
  return approximate(messages) > written;
}

/** What a leader took in a burst excuses no copy that did not take it, too, and none that has only come. */
function slowerRate(leader: StorePosition, replica: StorePosition): number | null {
  const rate = storeRate(leader);
  return rate === null ? null : Math.min(rate, storeRate(replica) ?? 0);
}

/** Lamp 3 of a silent copy: never complete, since nobody says so now. */
export function lastKnownStoreStatus(
  leader: { readonly lastSeq: Count },
  last: { readonly lastSeq: Count; readonly asOf: LocalMs } | null,
): StoreStatus {
  if (!last) return { kind: 'unknown' };
  const messages = subtract(leader.lastSeq, last.lastSeq);
  return compare(messages, 0) > 0 ? { kind: 'atMost', messages, asOf: last.asOf } : { kind: 'unknown' };
}

/**
 * Progress by the store itself. What the leader no longer keeps is not fetched: a copy that ends before the leader's
 * first message has all of those to go, and no more. `left` is known only while it gains on the leader.
 */
function catchUp(leader: StorePosition, replica: StorePosition, messages: Count): CatchUp | null {
  const rate = storeRate(replica);
  if (rate === null || rate <= 0) return null;
  const span = Math.max(approximate(add(subtract(leader.lastSeq, leader.firstSeq), 1)), 0);
  const missing = Math.min(approximate(messages), span);
  const gain = rate - (storeRate(leader) ?? 0);
  return { share: span > 0 ? 1 - missing / span : 0, rate, left: gain > 0 ? (missing / gain) * 1000 : null };
}
