import { approximate } from '#domain/base/count.ts';
import { deepEqual } from '#domain/base/equality.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { clearlyLater, toLocalTime } from '#domain/cluster/facts/stamp.ts';
import { floorOf } from '#domain/cluster/model/consumer-floor.ts';
import { hasClient, isOfCopy, longestWait } from '#domain/cluster/model/consumer-plan.ts';
import type { ConsumerBalance } from './balance.ts';
import { between, exactly, excess, less, none, plus, type Bounds } from './bounds.ts';
import { courseAt, type Course } from './course.ts';
import {
  acceptedFor,
  firstDeliveries,
  hasMaxDeliver,
  hasNoAck,
  hasSameLeader,
  mostFailed,
  mostTakenAfter,
} from './flows.ts';
import { wasOvertaken } from './overtaken.ts';
import { deliveriesBetween, passedBetween, type ConsumerReading, type StreamReading } from './reading.ts';
import { removingSetting, type RemovingSetting } from './removal.ts';
import { advanceRepeats, type Repeats } from './repeats.ts';
import { extendSpell, type LossSpell } from './spell.ts';
import { proveUnread, startProof, type UnreadProof } from './unread.ts';

/** Adds up what happened to one consumer's messages, from reading to reading. */
export class ConsumerLedger {
  /** The latest messages that were removed before it had processed them. */
  lost: LossSpell | null = null;
  /** The latest that reached `max_deliver`. */
  givenUp: LossSpell | null = null;
  /** The latest that were displaced while a client had them. */
  overtaken: LossSpell | null = null;
  /** The latest reading before which a setting can have removed one of its messages. */
  removal: { readonly at: LocalMs; readonly setting: RemovingSetting } | null = null;
  /** The latest reading that showed more redeliveries than a NAK now and then causes. */
  redeliveringAt: LocalMs | null = null;
  /** The latest at which most outstanding messages had been redelivered, within reach of a removing setting. */
  failingNearLimit: Pick<ConsumerReading, 'row' | 'stamp'> | null = null;
  repeats: Repeats | null = null;
  /** The first reading from its present leader, if it had another. */
  electedAt: LocalMs | null = null;
  /** It has had no responding leader since the latest reading. */
  wasSilent = false;
  ahead = 0;
  /** Of its unprocessed messages, those that it cannot finish by the next reading at its present pace. */
  standing: number;
  readonly since: LocalMs;
  readonly #outstandingAtFirst: number;
  #accepted = none;
  #delivered = none;
  #failed = none;
  #removedUnread = none;
  #proof: UnreadProof;
  /** A loss may be proven long after the removal, so this stays for as long as there is a backlog. */
  #setting: RemovingSetting | null = null;
  /** At most this many of the messages that count as redelivered were given up earlier. */
  #givenUpBefore: number;
  /** The latest delivery or in-progress ack, or a later time. */
  #deliveredAt: LocalMs;
  #unheld: Bounds;
  /** Since the ack floor last moved. */
  #deliveries = 0;
  #messages = 0;
  #course: Course;

  /** `previous`: the ledger that this one cannot continue. */
  constructor(
    public latest: ConsumerReading,
    previous?: ConsumerLedger,
  ) {
    const { row, stamp, outstanding } = latest;
    this.since = stamp.at;
    this.#outstandingAtFirst = outstanding;
    this.standing = hasClient(row) ? 0 : latest.pending;
    this.#proof = startProof(latest);
    this.#givenUpBefore = approximate(row.redelivered);
    this.#deliveredAt = lastDeliveryAt(latest);
    this.#unheld = this.#unheldAt(latest);
    this.#course = courseOf(latest, previous);
  }

  /** Its latest report, and its course up to there. */
  get followed() {
    return { row: this.latest.row, at: this.latest.stamp.at, course: this.#course, wasSilent: this.wasSilent };
  }

  /** Figures cannot be compared across a re-creation, a reset or a change of the filter. */
  continuesWith({ row, config }: ConsumerReading): boolean {
    const { created, delivered } = this.latest.row;
    const isRewound = row.delivered.consumerSeq < delivered.consumerSeq;
    return row.created === created && !isRewound && deepEqual(config.filterSubjects, this.latest.config.filterSubjects);
  }

  enter(now: ConsumerReading): void {
    const before = this.latest;
    const setting = removingSetting(before.stream, now.streamAfter, floorOf(before.row) ?? 0);
    this.#setting = setting ?? (before.pending > 0 ? this.#setting : null);
    const mayBeReset = isOfCopy(now.config) && passedBetween(before, now) > 0;
    const { count: unread, proof } = mayBeReset
      ? { count: 0, proof: startProof(now) }
      : proveUnread(this.#proof, before, now);
    const taken = between(unread, mostTakenAfter(before, now, before.row.delivered.streamSeq));
    const removedUnread = plus(taken, this.#emptiedBetween(before, now));
    const delivered = firstDeliveries(before, now, removedUnread);
    // Nobody held them, so nobody can have acknowledged them.
    const isAbandoned = this.#unheld.least > 0 && setting !== null && deliveriesBetween(before, now) === 0;
    const expired = isAbandoned ? excess(before.outstanding, now.outstanding) : 0;
    const givenUp = this.#givenUpBetween(before, now, delivered);
    const overtaken = wasOvertaken(before, now, setting) ? 1 : 0;
    const [since, lastAt] = [before.stamp.at, now.stamp.at];
    const lost = (isBeforeItsTime(now, this.#setting) ? 0 : unread) + expired;

    this.lost = extendSpell(this.lost, { since, lastAt, count: lost, setting: this.#setting });
    this.givenUp = extendSpell(this.givenUp, { since, lastAt, count: givenUp, setting: null });
    this.overtaken = extendSpell(this.overtaken, { since, lastAt, count: overtaken, setting });
    this.#countRepeats(before, now, delivered.most, givenUp > 0);
    if (!hasSameLeader(before, now)) this.electedAt = now.stamp.at;
    if (setting !== null) this.removal = { at: now.stamp.at, setting };
    if ((now.row.redelivered > 0 && now.outstanding > 0) || deliveriesBetween(before, now) > 2 * delivered.most)
      this.redeliveringAt = now.stamp.at;
    if (setting !== null && isMostlyRedelivered(now)) this.failingNearLimit = { row: now.row, stamp: now.stamp };
    this.#accepted = plus(this.#accepted, acceptedFor(before, now, delivered, removedUnread));
    this.#delivered = plus(this.#delivered, delivered);
    this.#removedUnread = plus(this.#removedUnread, removedUnread);
    this.#failed = plus(
      this.#failed,
      between(Math.max(expired, givenUp, overtaken), mostFailed(before, now, delivered, this.removal !== null)),
    );
    this.#proof = proof;
    this.standing = excess(Math.min(before.pending, now.pending), 3 * deliveriesBetween(before, now));
    const { lastActive } = now.row.delivered;
    if (lastActive !== null || deliveriesBetween(before, now) > 0) this.#deliveredAt = lastDeliveryAt(now);
    this.#unheld = this.#unheldAt(now);
    this.#course = courseOf(now, this);
    this.wasSilent = false;
    this.latest = now;
  }

  /** Only a state of the stream that is later than the consumer's position can show that it is ahead. */
  compareWith({ stamp, state }: StreamReading): void {
    const { consumerSeq, streamSeq } = this.latest.row.delivered;
    // One that has delivered nothing may be waiting for its `opt_start_seq`.
    const ahead = consumerSeq === 0 ? 0 : excess(streamSeq, state.lastSeq);
    if (ahead < this.ahead || stamp.at - this.latest.stamp.at >= clearlyLater) this.ahead = ahead;
  }

  /** Messages that it has finished with, by an ack or otherwise. */
  get finished(): Bounds {
    return less(plus(this.#delivered, exactly(this.#outstandingAtFirst)), this.#outstanding);
  }

  /** After a rollup, the server may go on counting messages that the ack of a later one has covered. */
  get #outstanding(): Bounds {
    const { config, outstanding } = this.latest;
    const isUnsure = config.ackPolicy === 'all' && this.removal?.setting === 'allow_rollup_hdrs';
    return between(isUnsure ? 0 : outstanding, outstanding);
  }

  get balance(): ConsumerBalance {
    const { row, stamp, pending } = this.latest;
    return {
      kind: 'consumer',
      key: row.key,
      since: this.since,
      asOf: stamp.at,
      accepted: this.#accepted,
      delivered: this.#delivered,
      acknowledged: less(this.finished, this.#failed),
      failed: this.#failed,
      removedUnread: this.#removedUnread,
      waiting: exactly(pending),
      outstanding: this.#outstanding,
      unheld: this.#unheld,
      ahead: this.ahead,
    };
  }

  /** `messages`: the most first deliveries between the readings. */
  #countRepeats(before: ConsumerReading, now: ConsumerReading, messages: number, hasGivenUp: boolean): void {
    this.#deliveries += deliveriesBetween(before, now);
    this.#messages += messages;
    // A message that keeps failing holds the ack floor, and is another trouble.
    if (!hasGivenUp && (this.#messages === 0 || now.row.ackFloor.streamSeq <= before.row.ackFloor.streamSeq)) return;
    const step = {
      since: before.stamp.at,
      lastAt: now.stamp.at,
      deliveries: this.#deliveries,
      messages: this.#messages,
    };
    this.repeats = hasGivenUp ? null : advanceRepeats(this.repeats, step);
    this.#deliveries = this.#messages = 0;
  }

  /** A restart empties a stream that is in the memory of one server. The loss has a finding of its own. */
  #emptiedBetween(before: ConsumerReading, { stream: { config, state } }: ConsumerReading): Bounds {
    const isEmptied =
      config.storage === 'memory' && config.replicas === 1 && state.lastSeq < before.stream.state.lastSeq;
    return isEmptied ? between(this.standing, Infinity) : none;
  }

  /** A waiting client gets an overdue message again at once. */
  #unheldAt({ row, stamp, outstanding }: ConsumerReading): Bounds {
    if (outstanding === 0 || hasClient(row)) return none;
    return between(stamp.at - this.#deliveredAt > longestWait(row) ? outstanding : 0, outstanding);
  }

  /** A message that was given up still counts as redelivered, and no longer as outstanding. */
  #givenUpBetween(before: ConsumerReading, now: ConsumerReading, delivered: Bounds): number {
    if (!hasMaxDeliver(now.config)) return 0;
    const old = Math.min(this.#givenUpBefore, approximate(now.row.redelivered));
    const added = excess(now.row.redelivered, now.outstanding + old);
    this.#givenUpBefore = old + added;
    // With a `max_deliver` of 1, newer servers count none as redelivered.
    const leftWithoutAck = now.config.maxDeliver === 1 && hasNoAck(before, now);
    return Math.max(added, leftWithoutAck ? excess(before.outstanding + delivered.least, now.outstanding) : 0);
  }
}

function courseOf({ row, stamp, streamAfter }: ConsumerReading, earlier: ConsumerLedger | undefined): Course {
  return courseAt({ row, at: stamp.at, lastSeq: streamAfter.state.lastSeq }, earlier?.followed);
}

/** With `max_deliver`, the count of redelivered messages includes those that were given up. */
function isMostlyRedelivered({ row, config, outstanding }: ConsumerReading): boolean {
  return outstanding > 0 && !hasMaxDeliver(config) && row.redelivered >= outstanding / 2;
}

/** A new leader does not know, so the time of its report stands in. */
function lastDeliveryAt({ row, stamp }: ConsumerReading): LocalMs {
  return toLocalTime(row.delivered.lastActive ?? stamp.time, stamp);
}

/** A new consumer that starts at the oldest message of a full stream misses a few that were due anyway. */
function isBeforeItsTime(
  { row, stream: { config, state } }: ConsumerReading,
  setting: RemovingSetting | null,
): boolean {
  const takesOldest = setting === 'max_age' || setting === 'max_bytes' || setting === 'max_msgs';
  const isOlder = state.messages > 0 && (state.firstTime ?? Infinity) < (row.created ?? 0);
  return takesOldest && isOlder && config.retention === 'limits';
}
