import type { Bounds } from '#domain/cluster/balance/bounds.ts';
import { ackWait, takes } from './combinations.ts';
import type { Diary, Published, Span, WorkerDiary } from './diary.ts';

/** For how long a report or a delivery may be on its way on a busy machine (ms). */
export const transit = 1500;

/** 1: true. 0: false. `maybe`: it happened too close to the report to tell which came first. */
type Truth = number;
const maybe: Truth = 0.5;
const [all, any] = [Math.min, (...truths: Truth[]) => Math.max(0, ...truths)];
const not = (truth: Truth): Truth => 1 - truth;

function happened(span: Span | undefined, read: Span): Truth {
  if (span === undefined || span.from > read.to) return 0;
  return span.to < read.from ? 1 : maybe;
}

export const flows = [
  'accepted',
  'delivered',
  'acknowledged',
  'failed',
  'removedUnread',
  'waiting',
  'outstanding',
  'unheld',
] as const;
type Flow = (typeof flows)[number];

/** Where one message was for one consumer when the server read its figures. */
function fateOf(diary: Diary, worker: WorkerDiary, message: Published, read: Span): Record<Flow, Truth> {
  const { received, reader, diedAt } = worker;
  const record = received.get(message.seq);
  const accepted = happened(message.accepted, read);
  const removed = happened(message.removed, read);
  const skipped = skippedFrom(diary, worker, message);
  if (record === undefined) {
    const lost = any(removed, reader.filter.length > 0 && skipped <= read.to ? maybe : 0);
    const never = { delivered: 0, acknowledged: 0, failed: 0, outstanding: 0, unheld: 0 };
    return { ...never, accepted, removedUnread: lost, waiting: all(accepted, not(lost)) };
  }
  const [first] = record.deliveries;
  // Whatever held up the publisher's reply has held up a delivery that came with it.
  const sentFrom = first - transit > message.accepted.to ? first - transit : message.accepted.from;
  const delivered = happened({ from: sentFrom, to: first }, read);
  const swept = Math.min(skipped, sweptFrom(diary, worker, message));
  const isSwept = swept <= Math.min(read.to, record.acked?.to ?? Infinity) ? maybe : 0;
  // The server may count a message that a rollup took as outstanding until it tries to deliver it again.
  const gone = any(isSwept, diary.combination.limit === 'rollup' ? all(removed, maybe) : removed);
  const inTime = reader.ackPolicy === 'none' ? 1 : all(not(isSwept), ackedInTime(diary, message, record.acked));
  const acked = reader.ackPolicy === 'none' ? delivered : happened(record.acked, read);
  const givenUp = happened(record.givenUp, read);
  const outstanding = all(delivered, not(acked), not(gone), not(givenUp));
  const due = Math.max(...record.deliveries) + ackWait;
  return {
    accepted,
    delivered,
    acknowledged: all(acked, inTime),
    failed: all(delivered, any(givenUp, all(gone, not(inTime)))),
    removedUnread: 0,
    waiting: all(accepted, not(delivered)),
    outstanding,
    unheld: diedAt === undefined ? 0 : all(outstanding, happened({ from: due - transit, to: due }, read)),
  };
}

/** A rollup of one subject can move a consumer past the stored messages of its other subjects. */
function skippedFrom({ published }: Diary, { reader }: WorkerDiary, { seq }: Published): number {
  if (reader.filter.length === 1 && !reader.filter.includes('*')) return Infinity;
  return (
    published.find((one) => one.isRollup && one.seq > seq && takes(reader, one.subject))?.accepted.from ?? Infinity
  );
}

/** With the ack policy `all`, most versions drop the earlier outstanding messages with one that a limit removes. */
function sweptFrom(diary: Diary, { reader, received }: WorkerDiary, { seq }: Published): number {
  if (reader.ackPolicy !== 'all') return Infinity;
  const ownAck = received.get(seq)?.acked?.to ?? Infinity;
  const later = diary.published.filter(
    (one) => one.seq > seq && (one.removed?.from ?? Infinity) < ownAck && received.has(one.seq),
  );
  const taken = later.filter((one) => ackedInTime(diary, one, received.get(one.seq)?.acked) < 1);
  return Math.min(...taken.map(({ removed }) => removed?.from ?? Infinity));
}

/** Whether the ack came before a limit removed the message. */
function ackedInTime(diary: Diary, message: Published, acked: Span | undefined): Truth {
  if (acked === undefined) return 0;
  const wasRemoved = happened(message.removed, acked);
  return wasRemoved === maybe && !mayBeDisplaced(diary, message, acked) ? 1 : not(wasRemoved);
}

/** Only time or a later message makes a limit remove one. */
function mayBeDisplaced({ combination: { limit }, published }: Diary, message: Published, { to }: Span): boolean {
  if (['none', 'roomy', 'messagesNew', 'bytesNew', 'perSubjectNew'].includes(limit)) return false;
  if (limit === 'age' || limit === 'ttl') return to - message.accepted.from > 39_000;
  const later = published.filter(({ seq, accepted }) => seq > message.seq && accepted.from <= to);
  if (limit === 'messages' || limit === 'bytes') return later.length >= 20;
  const sameSubject = later.filter(({ subject }) => subject === message.subject);
  return sameSubject.length >= (limit === 'latest' || limit === 'rollup' ? 1 : 8);
}

function count(truths: readonly Truth[]): Bounds {
  return { least: truths.filter((one) => one === 1).length, most: truths.filter((one) => one > 0).length };
}

function sums(fates: readonly Record<Flow, Truth>[]) {
  const entries = flows.map((flow) => [flow, count(fates.map((fate) => fate[flow]))]);
  return Object.fromEntries(entries) as Record<Flow, Bounds>;
}

/** What a consumer's counts were at some moment of `read`. */
export function consumerCounts(diary: Diary, worker: WorkerDiary, read: Span) {
  const own = diary.published.filter(({ subject }) => takes(worker.reader, subject));
  return sums(own.map((message) => fateOf(diary, worker, message, read)));
}

export function streamCounts(diary: Diary, read: Span) {
  const messages = diary.published.map((message) => {
    const workers = diary.workers.filter(({ reader }) => takes(reader, message.subject));
    const fates = workers.map((worker) => fateOf(diary, worker, message, read));
    const accepted = happened(message.accepted, read);
    const isNeverStored = diary.combination.retention === 'interest' && workers.length === 0;
    const removed = isNeverStored ? accepted : happened(message.removed, read);
    const isFinished = any(...fates.map(({ acknowledged }) => acknowledged));
    const isWanted = any(...fates.flatMap(({ waiting, outstanding }) => [waiting, outstanding]));
    const [discarded, unreachable] = [all(removed, not(isFinished)), all(accepted, not(removed), not(isWanted))];
    return { accepted, discarded, unreachable, isUncovered: workers.length === 0 };
  });
  const kept = diary.combination.retention === 'limits' ? [] : messages;
  return {
    accepted: count(messages.map(({ accepted }) => accepted)),
    discarded: count(kept.map(({ discarded }) => discarded)),
    unreachable: count(kept.map(({ unreachable }) => unreachable)),
    /** Accepted by a work queue or interest stream on a subject that no consumer has. */
    uncovered: count(kept.filter(({ isUncovered }) => isUncovered).map(({ accepted }) => accepted)),
  };
}
