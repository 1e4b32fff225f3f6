import { add, type Count } from '../../base/count';
import { excess } from './bounds';
import { deliveriesBetween, passedBetween, readsEverySequence, type ConsumerReading } from './reading';
import { goneAfter, removedBetween } from './removal';

/*
 * No server counts the messages that were removed before a consumer got them. There are two ways to prove a least
 * number. Redeliveries can hide some of them, and never add any.
 */

/** What the proof carries from one reading to the next. */
export type UnreadProof = BySequence | ByBacklog;

/** Without a filter: a sequence that is gone ahead of the consumer, or was passed without a delivery, was not read. */
interface BySequence {
  readonly by: 'sequence';
  /** Empty sequences ahead of it that are counted already, or were empty from the start. */
  readonly gaps: number;
}

/** With a filter: of an earlier backlog, what was not delivered and cannot be waiting any more was not read. */
interface ByBacklog {
  readonly by: 'backlog';
  /** Not accounted for yet. */
  readonly left: number;
  /** No message of that backlog has a higher sequence. Known one reading later. */
  readonly end: Count | null;
  /** What the stream has removed since. A backlog also shrinks when a server corrects its count. */
  readonly removed: number;
}

interface Proven {
  readonly count: number;
  readonly proof: UnreadProof;
}

export function startProof(now: ConsumerReading): UnreadProof {
  return readsEverySequence(now)
    ? { by: 'sequence', gaps: mostGaps(now) }
    : { by: 'backlog', left: now.pending, end: null, removed: 0 };
}

export function proveUnread(proof: UnreadProof, before: ConsumerReading, now: ConsumerReading): Proven {
  if (proof.by === 'backlog') return byBacklog(proof, before, now);
  return readsEverySequence(now) ? bySequence(proof, before, now) : { count: 0, proof: startProof(now) };
}

/** The most empty sequences that can lie ahead of a consumer without a filter. */
export function mostGaps({ row, pending, stream: { state }, isOneReply }: ConsumerReading): number {
  const position = row.delivered.streamSeq;
  const front = goneAfter(position, state);
  const notWaiting = excess(state.lastSeq, add(position, isOneReply ? pending : 0));
  return Math.max(front, Math.min(notWaiting, front + state.deleted));
}

function bySequence({ gaps }: BySequence, before: ConsumerReading, now: ConsumerReading): Proven {
  const { state } = now.stream;
  const position = now.row.delivered.streamSeq;
  const skipped = excess(passedBetween(before, now), deliveriesBetween(before, now));
  const front = goneAfter(position, state);
  const notWaiting = isAtRest(before, now) ? excess(state.lastSeq, add(position, now.pending)) : 0;
  const ahead = Math.max(
    front,
    excess(state.lastSeq, add(position, state.messages)),
    Math.min(notWaiting, front + state.deleted, gaps + removedBetween(before.stream, now.stream)),
  );
  const count = excess(skipped + ahead, gaps);
  const hasPassedAll = position >= before.stream.state.lastSeq;
  return {
    count,
    proof: { by: 'sequence', gaps: hasPassedAll ? ahead : Math.min(gaps + count - skipped, front + state.deleted) },
  };
}

function byBacklog(proof: ByBacklog, before: ConsumerReading, now: ConsumerReading): Proven {
  const { state, stamp } = now.stream;
  const position = now.row.delivered.streamSeq;
  const end = proof.end ?? (stamp.at > before.stamp.at ? state.lastSeq : null);
  const undelivered = excess(proof.left, Math.min(deliveriesBetween(before, now), passedBetween(before, now)));
  const stored = end === null ? Infinity : excess(end, add(position, goneAfter(position, state)));
  const waiting = Math.min(stored, isAtRest(before, now) ? now.pending : Infinity);
  const removed = proof.removed + removedBetween(before.stream, now.stream);
  const count = Math.min(excess(undelivered, Math.min(undelivered, waiting)), removed);
  // That backlog may stay for ever, while later messages go.
  const shrunk = isAtRest(before, now) ? excess(before.pending, now.pending) : 0;
  const later = Math.min(shrunk, removedBetween(before.stream, now.stream));
  if (later > count) return { count: later, proof: startProof(now) };
  const left = undelivered - count;
  const isSettled = left === 0 || stored === 0 || readsEverySequence(now);
  return { count, proof: isSettled ? startProof(now) : { by: 'backlog', left, end, removed: removed - count } };
}

/** While it delivers, its position trails its count of unprocessed messages by what is still being replicated. */
function isAtRest(before: ConsumerReading, now: ConsumerReading): boolean {
  const { lastActive } = now.row.delivered;
  const isDelivering = lastActive !== null && now.stamp.time - lastActive < 1000;
  return !isDelivering && passedBetween(before, now) === 0 && now.outstanding <= before.outstanding;
}
