import { approximate, type Count } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import { between, exactly, excess, type Bounds } from './bounds.ts';
import { deliveriesBetween, passedBetween, readsEverySequence, type ConsumerReading } from './reading.ts';
import { acceptedBetween, goneAfter, mostRemovedAfter } from './removal.ts';
import { mostGaps } from './unread.ts';

/* How many of a consumer's messages moved between two readings. */

/** Servers count deliveries and redeliveries together. */
export function firstDeliveries(before: ConsumerReading, now: ConsumerReading, removedUnread: Bounds): Bounds {
  const passed = passedBetween(before, now);
  const atMost = Math.min(excess(deliveriesBetween(before, now), leastRedeliveries(before, now)), passed);
  if (now.config.ackPolicy === 'none' || now.config.maxDeliver === 1) return exactly(atMost);
  const left = readsEverySequence(before) ? passed - mostGaps(before) : before.pending - now.pending;
  const least = Math.max(left - removedUnread.most, now.outstanding - before.outstanding);
  return between(Math.min(least, atMost), atMost);
}

/** A message that came and was given up between the readings still counts as redelivered. */
function leastRedeliveries(before: ConsumerReading, now: ConsumerReading): number {
  if (!hasMaxDeliver(now.config) || now.config.maxDeliver === 1 || !hasSameLeader(before, now)) return 0;
  // A replicated position trails that count.
  if (now.stream.config.replicas > 1) return 0;
  return excess(excess(now.row.redelivered, before.row.redelivered), before.outstanding + now.outstanding);
}

/** What was delivered, removed or added to the backlog must have arrived. A removal may be proven late, so it is no least. */
export function acceptedFor(before: ConsumerReading, now: ConsumerReading, delivered: Bounds, removed: Bounds): Bounds {
  const ofStream = acceptedBetween(before.stream, now.stream);
  if (now.isOneReply && readsEverySequence(before)) return exactly(ofStream);
  const growth = now.pending - before.pending;
  const cap = now.isOneReply ? ofStream : Infinity;
  // A message that the stream had at the last reading may have reached the consumer's figures only since.
  const seen = growth + delivered.most;
  // A rollup upsets the server's count of unprocessed messages.
  const atMost = mayHaveRolledUp(before, now) ? acceptedBetween(before.stream, now.streamAfter) : seen + removed.most;
  return between(Math.min(growth + delivered.least, cap), Math.max(seen, Math.min(atMost, cap)));
}

function mayHaveRolledUp(before: ConsumerReading, now: ConsumerReading): boolean {
  return now.stream.config.other['allow_rollup_hdrs'] === true && acceptedBetween(before.stream, now.streamAfter) > 0;
}

/** The most of its messages after `position` that can have been taken from it. */
export function mostTakenAfter(before: ConsumerReading, now: ConsumerReading, position: Count): number {
  const removed = mostRemovedAfter(before.stream, now.streamAfter, position);
  // A rollup of one subject can move a consumer with several subjects past messages that stay.
  const isWider = now.config.filterSubjects.length !== 1 || /[*>]/.test(now.config.filterSubjects.join());
  const maySkip = isWider && mayHaveRolledUp(before, now);
  return (
    removed +
    (maySkip ? Math.min(excess(floorOf(now.row) ?? 0, position), approximate(now.streamAfter.state.messages)) : 0)
  );
}

/** The most that can have stopped being outstanding without an ack. `hadRemoval`: a setting has removed messages before. */
export function mostFailed(
  before: ConsumerReading,
  now: ConsumerReading,
  delivered: Bounds,
  hadRemoval: boolean,
): number {
  const { config } = now;
  if (config.ackPolicy === 'none') return 0;
  const finished = excess(before.outstanding + delivered.most, now.outstanding);
  const floor = floorOf(before.row) ?? 0;
  // A message may go on counting as outstanding after its removal, until its `ack_wait` is over.
  const mayLinger = hadRemoval || now.stream.config.retention === 'limits';
  const lingering = mayLinger ? Math.min(before.outstanding, goneAfter(floor, before.stream.state)) : 0;
  const removed = mostTakenAfter(before, now, floor) + lingering;
  // The server acknowledges a removed message itself, and most versions let that count for all earlier ones.
  if (removed > 0 && config.ackPolicy === 'all') return finished;
  if (!hasMaxDeliver(config)) return Math.min(finished, removed);
  return config.maxDeliver === 1 ? finished : Math.min(finished, removed + mostGivenUp(before, now, delivered));
}

/**
 * A message that was given up counts as redelivered for as long as it is stored. A replicated interest stream removes it
 * within minutes, so there any message that was redelivered at the earlier reading or since can have been given up.
 */
function mostGivenUp(before: ConsumerReading, now: ConsumerReading, delivered: Bounds): number {
  const { retention, replicas } = now.stream.config;
  const counted = approximate(now.row.redelivered);
  if (retention !== 'interest' || replicas === 1) return counted;
  const redeliveredEarlier = Math.min(before.outstanding, approximate(before.row.redelivered));
  return Math.max(counted, redeliveredEarlier + excess(deliveriesBetween(before, now), delivered.least));
}

export function hasMaxDeliver({ maxDeliver, ackPolicy }: ReportedConsumerConfig): boolean {
  return ackPolicy !== 'none' && maxDeliver !== 'unlimited' && maxDeliver > 0;
}

/** Only a leader that has stayed knows when it last got an ack. */
export function hasNoAck(before: ConsumerReading, now: ConsumerReading): boolean {
  return hasSameLeader(before, now) && now.row.ackFloor.lastActive === before.row.ackFloor.lastActive;
}

export function hasSameLeader(before: ConsumerReading, now: ConsumerReading): boolean {
  return before.stamp.id === now.stamp.id && deepEqual(before.row.group.leadership, now.row.group.leadership);
}
