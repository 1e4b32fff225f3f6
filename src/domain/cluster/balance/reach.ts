import { approximate, subtract, type Count } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { overlapBetween } from '#domain/base/subjects.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import { between, excess, none, plus, type Bounds } from './bounds.ts';
import type { ConsumerLedger } from './consumer-ledger.ts';
import { hasMaxDeliver } from './flows.ts';
import { readsEverySequence, type ConsumerReading, type StreamReading } from './reading.ts';
import { acceptedBetween, removedBetween, removingSetting } from './removal.ts';
import { extendSpell, isRecent, type LossSpell } from './spell.ts';

/** One reading of each consumer of a stream, summed up. */
interface Round {
  readonly consumers: readonly ConsumerLedger[];
  readonly stream: StreamReading;
  /** Of the latest reading. */
  readonly at: LocalMs;
  readonly finished: number;
  /** Of those, at least this many lately reached `max_deliver`. */
  readonly givenUp: number;
  /** Unprocessed or outstanding. */
  readonly needed: number;
}

/** An acknowledged message is removed within this time. */
const removalDelay: DurationMs = 500;
/** Of a round's acks, this share is allowed to be later all the same. */
const lateShare = 0.25;

/**
 * A work queue or interest stream should hold what its consumers still need, and remove what they have finished with.
 * This finds the messages for which that does not add up. `docs/internals/balance.md` has the equations.
 */
export class Reach {
  /** `null`: unknown. */
  unreachable: Bounds | null = null;
  discarded = none;
  /** The latest discarded messages that no consumer counts as its own loss. */
  unclaimed: LossSpell | null = null;
  #round: Round | null = null;
  #storedBefore = 0;
  /** The highest sequence that any replica or consumer has reported. */
  #highest: Count = 0;
  /** Removed and not explained. Negative: finished, and perhaps not removed yet. `null`: unknown. */
  #surplus: number | null = null;

  /** `null`: not all of its consumers are known. */
  enter(latest: StreamReading, consumers: readonly ConsumerLedger[] | null): void {
    const before = this.#round;
    if (consumers === null) {
      this.unreachable = null;
      return;
    }
    const readings = consumers.map((one) => one.latest);
    const stream = readings.reduce(
      (first, one) => (one.stream.stamp.at <= first.stamp.at ? one.stream : first),
      latest,
    );
    if (before !== null && stream.stamp.at <= before.at) return;
    const at = readings.reduce((last, { stamp }) => (stamp.at > last ? stamp.at : last), stream.stamp.at);
    const finished = consumers.reduce((sum, one) => sum + one.finished.most, 0);
    const givenUp = consumers.reduce((sum, one) => sum + (one.givenUp?.count ?? 0), 0);
    const needed = readings.reduce((sum, one) => sum + one.pending + one.outstanding, 0);
    const now = (this.#round = { consumers, stream, at, finished, givenUp, needed });
    // One that has delivered nothing may be waiting for its `opt_start_seq`.
    const positions = readings.flatMap(({ row: { delivered } }) =>
      delivered.consumerSeq > 0 ? delivered.streamSeq : [],
    );
    for (const sequence of [latest.state.lastSeq, ...positions]) if (sequence > this.#highest) this.#highest = sequence;
    if (before === null) return;
    this.#countStored(before, now, latest);
    this.#countRemoved(before, now);
  }

  #countStored(before: Round, now: Round, leader: StreamReading): void {
    const { state, config, stamp } = now.stream;
    const needs = now.consumers.map(({ latest }) => latest.pending + latest.outstanding);
    // The consumers of an interest stream may need the same messages.
    const least =
      config.retention === 'workqueue' ? now.needed : needs.reduce((largest, one) => Math.max(largest, one), 0);
    const moved = Math.max(acceptedBetween(before.stream, now.stream), removedBetween(before.stream, now.stream));
    const rate = needs.length === 0 ? 0 : moved / (stamp.at - before.stream.stamp.at);
    const underWay = Math.ceil(rate * (now.at - stamp.at + removalDelay));
    // A consumer reports beside its own server's replica, which may have removed more or less than the leader's.
    const ofLeader = excess(leader.state.messages, acceptedBetween(now.stream, leader));
    const isLeaderAhead = leader.state.firstSeq > state.firstSeq;
    const isFirstStuck =
      !isLeaderAhead &&
      state.messages > 0 &&
      before.stream.state.messages > 0 &&
      state.firstSeq === before.stream.state.firstSeq;
    // After a rollup, an ack floor can lie beyond a message that is still outstanding.
    const isFirstPassed =
      isFirstStuck && state.messages > least && now.consumers.every(({ latest }) => hasPassed(latest, state.firstSeq));
    // Only these were stored whenever a consumer was read.
    const storedThroughout = now.consumers.reduce(
      (count, { latest }) => Math.min(count, excess(state.messages, removedBetween(now.stream, latest.streamAfter))),
      isLeaderAhead ? ofLeader : approximate(state.messages),
    );
    const stored = Math.max(
      excess(storedThroughout, now.needed + Math.ceil(rate * removalDelay)),
      isFirstPassed ? 1 : 0,
    );
    const arrived = now.consumers.reduce(
      (count, { latest }) => Math.max(count, acceptedBetween(now.stream, latest.streamAfter)),
      0,
    );
    // A consumer may go on counting messages that a rollup has removed.
    const inReach = config.other['allow_rollup_hdrs'] === true ? 0 : excess(least, underWay + arrived);
    const atMost = excess(Math.max(approximate(state.messages), ofLeader), inReach);
    // One round alone may have met a batch of acks.
    this.unreachable = between(needs.length === 0 ? stored : Math.min(stored, this.#storedBefore), atMost);
    this.#storedBefore = stored;
  }

  #countRemoved(before: Round, now: Round): void {
    const removed = removedBetween(before.stream, now.stream);
    const setting = removingSetting(before.stream, now.stream, 0);
    const { consumers, needed } = now;
    const isSameSet = consumers.length === before.consumers.length && consumers.every((one) => one.since <= before.at);
    const keepsAll =
      now.stream.config.retention === 'workqueue' ||
      (isSameSet && consumers.some(({ latest }) => readsEverySequence(latest)));
    const finished = now.finished - before.finished;
    // The stream and its consumers are read apart, so what they finish meanwhile may be in one count and not in the other.
    const isQuiet = !keepsAll && consumers.every(({ latest }) => isSettled(latest, now.stream));
    const readApart = Math.ceil(Math.abs(finished) * (isQuiet ? lateShare : 1));
    // Negative if this round has met a replica that is behind.
    const gone = approximate(subtract(goneFrom(now.stream), goneFrom(before.stream)));
    const explained = finished - (keepsAll ? 0 : keptAfterFailing(before, now));
    const surplusSoFar = isSameSet && this.#surplus !== null ? this.#surplus + gone - explained : -Infinity;
    const surplus = Math.max(surplusSoFar, -readApart - this.#mostToBeRemoved(now));
    // A leader counts a delivery as outstanding before its replicated position includes it.
    const notReplicated =
      now.stream.config.replicas > 1 ? consumers.reduce((sum, { latest }) => sum + latest.outstanding, 0) : 0;
    const proven = Math.max(0, surplus - readApart - notReplicated);
    this.#surplus = isSameSet ? surplus - proven : null;
    // Older servers remove a message that is given up from an interest stream.
    const mayGiveUp = consumers.some(({ latest }) => hasMaxDeliver(latest.config));
    this.discarded = plus(this.discarded, between(proven, setting === null && keepsAll && !mayGiveUp ? 0 : removed));
    const isClaimed = consumers.some(({ lost, givenUp }) => isRecent(lost, now.at) || isRecent(givenUp, now.at));
    // A consumer's own loss does not explain what becomes of the messages outside the filters.
    if (!isClaimed || !keepsAll || now.stream.state.messages > needed)
      this.unclaimed = extendSpell(this.unclaimed, { since: before.at, lastAt: now.at, count: proven, setting });
  }

  /** Of the messages that consumers have finished with. */
  #mostToBeRemoved({ consumers, needed, stream: { config, state } }: Round): number {
    // What one consumer of an interest stream has finished with may stay for another.
    const hasSeveral = config.retention === 'interest' && consumers.length > 1;
    const stored = excess(state.messages, hasSeveral && needed > 0 && mayShareMessages(consumers) ? 0 : needed);
    if (config.replicas === 1) return hasSeveral ? stored : 0;
    // A replica that catches up lacks sequences, and gets the acks after the messages.
    return excess(this.#highest, state.lastSeq) + stored;
  }
}

/** More filters than this are not compared with each other. */
const maxCompared = 50;

function mayShareMessages(consumers: readonly ConsumerLedger[]): boolean {
  const filters = consumers.map(({ latest }) => latest.config.filterSubjects);
  if (filters.some((own) => own.length === 0) || filters.flat().length > maxCompared) return true;
  return filters.some((own, index) => overlapBetween(own, filters.slice(0, index).flat()) !== null);
}

/** Newer servers keep a message that was given up, so it explains no removal. */
function keptAfterFailing(before: Round, now: Round): number {
  const unneeded = ({ stream, needed }: Round) => excess(stream.state.messages, needed);
  return Math.min(excess(now.givenUp, before.givenUp), excess(unneeded(now), unneeded(before)));
}

function goneFrom({ state }: StreamReading): Count {
  return subtract(state.lastSeq, state.messages);
}

/** Whether all that a consumer had finished with was removed when the stream was read. Replicas take their time. */
function isSettled({ row, stamp }: ConsumerReading, stream: StreamReading): boolean {
  const activeAt = Math.max(row.ackFloor.lastActive ?? 0, row.delivered.lastActive ?? 0);
  return stream.config.replicas === 1 && stamp.time - activeAt > stamp.at - stream.stamp.at + removalDelay;
}

function hasPassed({ row, pending, outstanding }: ConsumerReading, sequence: Count): boolean {
  return pending + outstanding === 0 || (floorOf(row) ?? 0) >= sequence;
}
