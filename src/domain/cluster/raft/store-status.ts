import { add, approximate, compare, subtract, type Count } from '#domain/base/count.ts';
import type { DurationMs, LocalMs, ServerMs } from '#domain/base/time.ts';
import { plainStatus } from './replica-status.ts';
import { alignToSamePoll } from './same-poll.ts';
import { storeRate, uncertainty, type StorePosition } from './store-position.ts';

/** Stream data lag: the replica's own `last_seq` against the leader's. In messages, never entries. */
export type StoreStatus =
  | { readonly kind: 'leader' }
  | { readonly kind: 'complete' }
  | {
      readonly kind: 'behind';
      readonly messages: Count;
      readonly catchUp: CatchUp | null;
      /** The leader's count of operations stands in. They are messages only during a catch-up. */
      readonly isByLeader?: true;
      /** It follows the leader's sequences, but has none of its messages, and will not fetch them. */
      readonly isEmpty?: true;
    }
  /**
   * The replica is not responding, or has not reported its position for a whole poll. Compares its last known position
   * with the leader's current one.
   */
  | { readonly kind: 'atMost'; readonly messages: Count; readonly asOf: LocalMs }
  | { readonly kind: 'unknown' };

export interface CatchUp {
  /** 0 to 1. */
  readonly share: number;
  /** Messages a second. */
  readonly rate: number;
  readonly left: DurationMs | null;
}

/**
 * Replicas store a message at slightly different times, and a poll can land in between. Messages missing for less than
 * this (ms) count as in flight.
 */
const inFlightTime: DurationMs = 1_000;
/** Up to this many missing messages count as in flight until the next poll, if the newest is recent. */
const maxInFlightMessages = 10;

/**
 * A responding follower's store status: its own `last_seq` against the leader's. `isLogInSync`: the leader's row shows
 * no lag.
 */
export function storeStatus(leader: StorePosition, replica: StorePosition, isLogInSync: boolean): StoreStatus {
  const then = alignToSamePoll(leader, replica);
  const messages = subtract(then.leader.lastSeq, then.replica.lastSeq);
  if (compare(messages, 0) <= 0 || !isBehind(then.leader, then.replica, messages, isLogInSync))
    return hasNoneOf(leader, replica)
      ? { kind: 'behind', messages: leader.messages, catchUp: null, isEmpty: true }
      : plainStatus.complete;
  return { kind: 'behind', messages, catchUp: catchUp(then.leader, then.replica, messages) };
}

/** A replica that reports later than its leader by more than this (ms) may have applied a purge or an ack in between. */
const sameMoment: DurationMs = 100;

/** Whether the replica is empty although the leader has messages that are too old to be in flight. */
function hasNoneOf(leader: StorePosition, replica: StorePosition): boolean {
  if (replica.messages !== 0 || leader.messages === 0 || leader.firstTime === null) return false;
  if (compare(leader.firstSeq, replica.lastSeq) > 0 || replica.time - leader.time > sameMoment) return false;
  return leader.time - (leader.firstTime + leader.shift) > inFlightTime;
}

/** Whether the replica has none of its leader's messages, although it is not lagging. */
export function isEmptyReplica(store: StoreStatus): boolean {
  return store.kind === 'behind' && store.isEmpty === true;
}

/** Whether the replica lacks messages that are not merely in flight. */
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

/**
 * A burst on the leader does not excuse the lag of a replica that did not store it too, or that was only just added.
 */
function slowerRate(leader: StorePosition, replica: StorePosition): number | null {
  const rate = storeRate(leader);
  return rate === null ? null : Math.min(rate, storeRate(replica) ?? 0);
}

/** An unresponsive replica's store status. Never in sync, since no current report confirms that. */
export function lastKnownStoreStatus(
  leader: { readonly lastSeq: Count },
  last: { readonly lastSeq: Count; readonly asOf: LocalMs } | null,
): StoreStatus {
  if (!last) return { kind: 'unknown' };
  const messages = subtract(leader.lastSeq, last.lastSeq);
  return compare(messages, 0) > 0 ? { kind: 'atMost', messages, asOf: last.asOf } : { kind: 'unknown' };
}

/**
 * Catch-up progress, from the store itself. Messages that the leader no longer has are not fetched, so a replica that
 * ends before the leader's first message needs only the leader's range. `left` is known only while the lag shrinks.
 */
function catchUp(leader: StorePosition, replica: StorePosition, messages: Count): CatchUp | null {
  const rate = storeRate(replica);
  if (rate === null || rate <= 0) return null;
  const span = Math.max(approximate(add(subtract(leader.lastSeq, leader.firstSeq), 1)), 0);
  const missing = Math.min(approximate(messages), span);
  const gain = rate - (storeRate(leader) ?? 0);
  return { share: span > 0 ? 1 - missing / span : 0, rate, left: gain > 0 ? (missing / gain) * 1000 : null };
}
