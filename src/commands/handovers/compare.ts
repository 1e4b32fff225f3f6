/** Compares a copy with the stream that it was made from, window by window, so that memory does not grow with its size. */
import type { ServerName } from '#domain/base/ids.ts';
import type { HandoverTrouble } from '#domain/handovers/handover.ts';
import type { SeenStream } from '#domain/handovers/plan.ts';
import { limitsSubjects, objectIn } from '#domain/handovers/settings.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import type { ComparedRange, DigestedMessage } from '#commands/verification/reader.ts';
import { digestWindow } from './read-digests.ts';
import { done, failedRequest, forEach, type HandoverAttempt, type SiteStream } from './site-stream.ts';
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
  stream: SiteStream,
  { settings, servers }: SeenStream,
  range: ComparedRange,
  replica?: ServerName,
): HandoverAttempt<readonly DigestedMessage[]> {
  const { clock, signal, ms } = stream.patience;
  const maxInactivity = Number(objectIn(settings['consumer_limits'])['inactive_threshold'] ?? 0) / 1e6;
  const consumer =
    settings['retention'] === 'limits'
      ? {
          server: servers.length > 1 ? (replica ?? servers[0] ?? null) : null,
          maxInactivity,
          isOfLeader: replica === undefined,
        }
      : null;
  const until = clock.now() + ms;
  while (!signal.aborted) {
    const read = await stream.site.digests({ place: stream.place, from: range.from, to: range.to, consumer });
    if (read.ok) return read;
    if (read.error.kind !== 'noResponse' || clock.now() > until) return err({ kind: 'unread' });
    await sleep(clock, 500, signal);
  }
  return failedRequest({ kind: 'aborted' });
}

/** The last sequence that these windows all cover. */
export function endOf(range: ComparedRange, windows: readonly (readonly DigestedMessage[])[]): number {
  return Math.min(range.to, ...windows.map((one) => one[digestWindow - 1]?.seq ?? Infinity));
}

/** Proves that the copy has each message of the range, with its sequence, time, subject, headers and body. */
export function compare(context: HandoverContext, comparison: CopyComparison): HandoverAttempt {
  return compareRange(context, comparison, (next, equal) => {
    context.note({ verifiedTo: next - 1 });
    tally(context, { verified: context.record.tally.verified + equal });
    reportProgress(context, comparison.original, next);
  });
}

/** Repeats the comparison of what has been compared so far, and does not count those messages a second time. */
export function compareAgain(context: HandoverContext, original: SeenStream, copy: SeenStream): HandoverAttempt {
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
): HandoverAttempt {
  if (original.messages === 0) return done;
  const streams = { original, copy, withFollowers: false };
  const first = Math.max(original.firstSeq, start);
  const comparedTo = Math.min(context.record.verifiedTo, original.lastSeq);
  const doubtedTo = limitsSubjects(copy.settings) ? comparedTo : Math.min(comparedTo, Math.max(first, copy.firstSeq));
  const again = await compareRange(context, { ...streams, from: first, to: doubtedTo });
  return again.ok
    ? compare(context, { ...streams, from: Math.max(first, comparedTo + 1), to: original.lastSeq })
    : again;
}

/** `onWindow` gets the first sequence that is not yet proved, and how many messages were equal. */
export async function compareRange(
  context: HandoverContext,
  comparison: CopyComparison,
  onWindow?: (next: number, equal: number) => void,
): HandoverAttempt {
  let looks = 0;
  for (let from = comparison.from; from <= comparison.to;) {
    const window = await compareWindow(context, { ...comparison, from });
    if (!window.ok) return window;
    const { next, equal, isDifferent } = window.value;
    looks = isDifferent ? (next === from ? looks : 0) + 1 : 0;
    if (looks === maxLooks) return err({ kind: 'differs', sequence: next });
    if (isDifferent) await sleep(context.deps.clock, 250 * looks * looks, context.signal);
    from = next;
    onWindow?.(next, equal);
  }
  return done;
}

async function compareWindow({ from, to }: HandoverContext, comparison: CopyComparison) {
  const { original, copy, withFollowers } = comparison;
  const isEach = withFollowers && copy.servers.length > 1 && copy.settings['retention'] === 'limits';
  // The copy is read first. What a limit has removed from it by then has been removed from the original too.
  const copies: (readonly DigestedMessage[])[] = [];
  for (const replica of isEach ? copy.servers : [undefined]) {
    const read = await digestsOf(to, copy, comparison, replica);
    if (!read.ok) return read;
    copies.push(read.value);
  }
  const range = { from: comparison.from, to: endOf(comparison, copies) };
  const originals = await digestsOf(from, original, range);
  if (!originals.ok) return originals;
  const later = comparison.skipsOlder ? await to.look() : null;
  if (later?.ok === false) return later;
  const sought = later ? originals.value.filter(({ seq }) => seq >= later.value.firstSeq) : originals.value;
  const equal = Math.min(...copies.map((one) => equalPrefix(sought, one)));
  const different = sought[equal];
  return ok({
    equal,
    isDifferent: different !== undefined,
    next: different?.seq ?? endOf(range, [originals.value]) + 1,
  });
}

/** How many of the originals, from the first on, are among the copies. Both are in the order of their sequences. */
function equalPrefix(originals: readonly DigestedMessage[], copies: readonly DigestedMessage[]): number {
  let at = 0;
  const missing = originals.findIndex(({ seq, time, digest }) => {
    while ((copies[at]?.seq ?? Infinity) < seq) at += 1;
    const copy = copies[at];
    // The two ways of reading round a time differently.
    return copy?.seq !== seq || copy.digest !== digest || Math.abs(copy.time - time) > 1;
  });
  return missing < 0 ? originals.length : missing;
}

/** In a failover or a return, a difference means that the mirror has not kept a message, which calls for other advice. */
export function asLack<Value>(compared: Result<Value, HandoverTrouble>): Result<Value, HandoverTrouble> {
  return !compared.ok && compared.error.kind === 'differs' ? err({ ...compared.error, kind: 'lacks' }) : compared;
}

/** A stream that was deleted and created again, or has restarted in memory, has other messages under the same sequences. */
export async function proveSuccessor(
  { from, to, record }: HandoverContext,
  original: SeenStream,
  successor: SeenStream,
): HandoverAttempt {
  if (successor.lastSeq < record.lastSeq) return err({ kind: 'streamGone' });
  const first = Math.max(original.firstSeq, successor.firstSeq, 1);
  const range = { from: first, to: Math.min(record.lastSeq, first + sampleSize) };
  if (range.to < range.from) return done;
  const originals = await digestsOf(from, original, range);
  if (!originals.ok) return originals;
  const copies = await digestsOf(to, successor, range);
  if (!copies.ok) return copies;
  const inBoth = originals.value.filter(({ seq }) => copies.value.some((one) => one.seq === seq));
  return equalPrefix(inBoth, copies.value) === inBoth.length ? done : err({ kind: 'streamGone' });
}

/** A copy does not follow deletions and purges, so what was removed from the original meanwhile is removed here. */
export async function removeExtras({ from, to, record }: HandoverContext, original: SeenStream): HandoverAttempt {
  const copy = await to.look();
  if (!copy.ok) return copy;
  const purged = await to.purge('>', original.firstSeq);
  if (!purged.ok) return purged;
  for (let next = original.firstSeq; next <= record.lastSeq;) {
    const range = { from: next, to: record.lastSeq };
    const copies = await digestsOf(to, copy.value, range);
    if (!copies.ok) return copies;
    const originals = await digestsOf(from, original, range);
    if (!originals.ok) return originals;
    const end = endOf(range, [copies.value, originals.value]);
    const kept = new Set(originals.value.map(({ seq }) => seq));
    const extras = copies.value.filter(({ seq }) => seq <= end && !kept.has(seq));
    const removed = await forEach(extras, ({ seq }) => to.deleteMessage(seq));
    if (!removed.ok) return removed;
    next = end + 1;
  }
  return done;
}
