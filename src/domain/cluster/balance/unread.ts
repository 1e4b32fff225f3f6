import { add, type Count } from '#domain/base/count.ts';
import { excess } from './bounds.ts';
import { deliveriesBetween, passedBetween, readsEverySequence, type ConsumerReading } from './reading.ts';
import { goneAfter, removedBetween } from './removal.ts';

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
  /** As they were at different readings, oldest first. */
  readonly backlogs: readonly EarlierBacklog[];
}

interface EarlierBacklog {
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

/** The latest backlog is always followed, and this many before it. */
const maxEarlier = 7;

export function startProof(now: ConsumerReading, earlier: readonly EarlierBacklog[] = []): UnreadProof {
  if (readsEverySequence(now)) return { by: 'sequence', gaps: mostGaps(now) };
  const backlogs = [...earlier.slice(0, maxEarlier), { left: now.pending, end: null, removed: 0 }];
  return { by: 'backlog', backlogs: backlogs.filter(({ left }) => left > 0) };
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

function byBacklog({ backlogs }: ByBacklog, before: ConsumerReading, now: ConsumerReading): Proven {
  const followed = backlogs.map((backlog) => follow(backlog, before, now));
  // The backlogs overlap, so what one proves is taken from all.
  const count = Math.max(0, ...followed.map(({ unread }) => unread));
  const open = followed
    .filter(({ isPassed, left }) => !isPassed && left > count)
    .map(({ left, end, removed }) => ({ left: left - count, end, removed: excess(removed, count) }));
  return { count, proof: startProof(now, open) };
}

function follow(
  backlog: EarlierBacklog,
  before: ConsumerReading,
  now: ConsumerReading,
): EarlierBacklog & { readonly unread: number; readonly isPassed: boolean } {
  const { state, stamp } = now.stream;
  const position = now.row.delivered.streamSeq;
  const end = backlog.end ?? (stamp.at > before.stamp.at ? state.lastSeq : null);
  const left = excess(backlog.left, Math.min(deliveriesBetween(before, now), passedBetween(before, now)));
  const stored = end === null ? Infinity : excess(end, add(position, goneAfter(position, state)));
  const waiting = Math.min(left, stored, isAtRest(before, now) ? now.pending : Infinity);
  const removed = backlog.removed + removedBetween(before.stream, now.stream);
  return { left, end, removed, unread: Math.min(left - waiting, removed), isPassed: stored === 0 };
}

/** While it delivers, its position trails its count of unprocessed messages by what is still being replicated. */
function isAtRest(before: ConsumerReading, now: ConsumerReading): boolean {
  const { lastActive } = now.row.delivered;
  const isDelivering = lastActive !== null && now.stamp.time - lastActive < 1000;
  return !isDelivering && passedBetween(before, now) === 0 && now.outstanding <= before.outstanding;
}
