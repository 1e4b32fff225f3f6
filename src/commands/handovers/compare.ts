/** Compares a copy with the stream that it was made from, window by window, so that memory does not grow with its size. */
import type { ServerName } from '#domain/base/ids.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { limitsSubjects, objectIn } from '#domain/handovers/settings.ts';
import { sleep, waitUntil } from '#lib/waiting.ts';
import type { ComparedRange, DigestedMessage } from '#commands/verification/reader.ts';
import { aligned, ReplicaDigests } from '#commands/verification/replica-digests.ts';
import type { HandoverStream } from './handover-stream.ts';
import { digestWindow } from './read-digests.ts';
import { attempt, forEach, stopStep } from './step-error.ts';
import { tally, type HandoverContext } from './step.ts';

/** So many sequences show whether two streams have the same history. */
const sampleSize = 10;
/** A follower may be a moment behind, and a message may expire a moment apart, so a difference must last. */
const maxLooks = 5;

export interface CopyComparison extends ComparedRange {
  readonly original: SeenStream;
  readonly copy: SeenStream;
  /** Otherwise only the copy's leader is read. A work queue can only be read there. */
  readonly withFollowers: boolean;
  /** The copy need not have what is older than its first message. */
  readonly skipsOlder?: boolean;
}

/** Reads a window of one replica, or of the leader. */
export async function digestsOf(
  stream: HandoverStream,
  { settings, servers }: SeenStream,
  range: ComparedRange,
  replica?: ServerName,
): Promise<readonly DigestedMessage[]> {
  const maxInactivity = Number(objectIn(settings['consumer_limits'])['inactive_threshold'] ?? 0) / 1e6;
  const consumer =
    settings['retention'] === 'limits'
      ? {
          server: servers.length > 1 ? (replica ?? servers[0] ?? null) : null,
          maxInactivity,
          isOfLeader: replica === undefined,
        }
      : null;
  stream.checkAborted();
  const read = await waitUntil(
    { ...stream.wait, pause: 500 },
    () => stream.site.digests({ place: stream.place, from: range.from, to: range.to, consumer }),
    (seen) => seen.ok || seen.error.kind !== 'noResponse',
  );
  if (read.ok) return read.value;
  stream.checkAborted();
  return stopStep('unread');
}

/** The last sequence that these windows all cover. */
export function endOf(range: ComparedRange, windows: readonly (readonly DigestedMessage[])[]): number {
  return Math.min(range.to, ...windows.map((one) => one[digestWindow - 1]?.seq ?? Infinity));
}

/** Proves that the copy has each message of the range, with its sequence, time, subject, headers and body. */
export function compare(context: HandoverContext, comparison: CopyComparison): Promise<void> {
  return compareRange(context, comparison, (next, equal) => {
    context.note({ verifiedTo: next - 1 });
    tally(context, { verified: context.record.tally.verified + equal });
    reportProgress(context, comparison.original, next);
  });
}

/** Repeats the comparison of what has been compared so far, and does not count those messages a second time. */
export function compareAgain(context: HandoverContext, original: SeenStream, copy: SeenStream): Promise<void> {
  const range = { from: Math.max(original.firstSeq, 1), to: Math.min(context.record.verifiedTo, original.lastSeq) };
  return compareRange(context, { ...range, original, copy, withFollowers: true }, (next) => {
    reportProgress(context, original, next);
  });
}

function reportProgress({ report }: HandoverContext, { firstSeq, lastSeq }: SeenStream, next: number): void {
  report(Math.max(0, next - firstSeq), lastSeq + 1 - firstSeq);
}

/**
 * Compares the rest of a closed original, from `start` on. A deletion makes room only in the original, so the copy's limits
 * may have removed a message that was compared: one of the first, or any under a limit per subject. Those are compared again.
 * They also show a stream in memory that has restarted, and given out the same sequences again.
 */
export async function compareClosed(
  context: HandoverContext,
  original: SeenStream,
  copy: SeenStream,
  start: number,
): Promise<void> {
  if (original.messages === 0) return;
  const streams = { original, copy, withFollowers: false };
  const first = Math.max(original.firstSeq, start);
  const comparedTo = Math.min(context.record.verifiedTo, original.lastSeq);
  const doubtedTo = limitsSubjects(copy.settings) ? comparedTo : Math.min(comparedTo, Math.max(first, copy.firstSeq));
  await compareRange(context, { ...streams, from: first, to: doubtedTo });
  await compare(context, { ...streams, from: Math.max(first, comparedTo + 1), to: original.lastSeq });
}

/** `onWindow` gets the first sequence that is not yet proved, and how many messages were equal. */
export async function compareRange(
  context: HandoverContext,
  comparison: CopyComparison,
  onWindow?: (next: number, equal: number) => void,
): Promise<void> {
  let looks = 0;
  for (let from = comparison.from; from <= comparison.to;) {
    const { next, equal, isDifferent } = await compareWindow(context, { ...comparison, from });
    looks = isDifferent ? (next === from ? looks : 0) + 1 : 0;
    if (looks === maxLooks) stopStep({ kind: 'differs', sequence: next });
    if (isDifferent) await sleep(context.deps.clock, 250 * looks * looks, context.signal);
    from = next;
    onWindow?.(next, equal);
  }
}

async function compareWindow({ from, to }: HandoverContext, comparison: CopyComparison) {
  const { original, copy, withFollowers } = comparison;
  const isEach = withFollowers && copy.servers.length > 1 && copy.settings['retention'] === 'limits';
  // The copy is read first. What a limit has removed from it by then has been removed from the original too.
  const copies: (readonly DigestedMessage[])[] = [];
  for (const replica of isEach ? copy.servers : [undefined])
    copies.push(await digestsOf(to, copy, comparison, replica));
  const range = { from: comparison.from, to: endOf(comparison, copies) };
  const originals = await digestsOf(from, original, range);
  const firstSeq = comparison.skipsOlder ? (await to.look()).firstSeq : 0;
  const sought = originals.filter(({ seq }) => seq >= firstSeq);
  const [different] = lacking(sought, copies);
  const equal = sought.filter(({ seq }) => seq < (different ?? Infinity)).length;
  return { equal, isDifferent: different !== undefined, next: different ?? endOf(range, [originals]) + 1 };
}

/** The sequences of the originals that some copy does not have as they are. */
function lacking(originals: readonly DigestedMessage[], copies: readonly (readonly DigestedMessage[])[]): number[] {
  const sides = [originals, ...copies].map((messages) => {
    const side = new ReplicaDigests();
    for (const message of messages) side.add(message);
    return side;
  });
  return [...aligned(sides, originals.at(-1)?.seq ?? 0)].flatMap(({ seq, times, digests }) => {
    const [time] = times;
    // The two ways of reading round a time differently.
    const isSame = (side: number) => digests[side] === digests[0] && Math.abs((times[side] ?? 0) - (time ?? 0)) <= 1;
    return time === undefined || sides.every((_, side) => isSame(side)) ? [] : seq;
  });
}

/** How many messages only the closed stream holds. The other is read last, so that what it loses meanwhile counts. */
export async function countOnlyIn(closed: HandoverStream, other: HandoverStream): Promise<number> {
  const [original, copy] = [await closed.look(), await other.find()];
  if (copy === null) return original.messages;
  let count = 0;
  for (let from = Math.max(original.firstSeq, 1); from <= original.lastSeq;) {
    const range = { from, to: original.lastSeq };
    const originals = await digestsOf(closed, original, range);
    const copies = await digestsOf(other, copy, { from, to: endOf(range, [originals]) });
    const end = endOf(range, [originals, copies]);
    count += lacking(originals, [copies]).filter((seq) => seq <= end).length;
    from = end + 1;
  }
  return count;
}

/** In a failover or a return, a difference means that the mirror has not kept a message, which calls for other advice. */
export async function asLack<Value>(work: () => Promise<Value>): Promise<Value> {
  const compared = await attempt(work);
  if (compared.ok) return compared.value;
  return stopStep(compared.error.kind === 'differs' ? { ...compared.error, kind: 'lacks' } : compared.error);
}

/** A stream that was deleted and created again, or has restarted in memory, has other messages under the same sequences. */
export async function proveSuccessor(
  { from, to, record }: HandoverContext,
  original: SeenStream,
  successor: SeenStream,
): Promise<void> {
  if (successor.lastSeq < record.lastSeq) stopStep('streamGone');
  const first = Math.max(original.firstSeq, successor.firstSeq, 1);
  const range = { from: first, to: Math.min(record.lastSeq, first + sampleSize) };
  if (range.to < range.from) return;
  const originals = await digestsOf(from, original, range);
  const copies = await digestsOf(to, successor, range);
  const inBoth = originals.filter(({ seq }) => copies.some((one) => one.seq === seq));
  if (lacking(inBoth, [copies]).length > 0) stopStep('streamGone');
}

/** A copy does not follow deletions and purges, so what was removed from the original meanwhile is removed here. */
export async function removeExtras({ from, to, record }: HandoverContext, original: SeenStream): Promise<void> {
  const copy = await to.look();
  await to.purge(copy, '>', original.firstSeq);
  for (let next = original.firstSeq; next <= record.lastSeq;) {
    const range = { from: next, to: record.lastSeq };
    const copies = await digestsOf(to, copy, range);
    const originals = await digestsOf(from, original, range);
    const end = endOf(range, [copies, originals]);
    const kept = new Set(originals.map(({ seq }) => seq));
    const extras = copies.filter(({ seq }) => seq <= end && !kept.has(seq));
    await forEach(extras, ({ seq }) => to.deleteMessage(copy, seq));
    next = end + 1;
  }
}
