import { maxEntryBytes, maxObjects } from '#domain/buckets/buckets.ts';
import type { BucketArgs } from '#domain/account/client-queries.ts';
import { isPlainToken } from '#domain/buckets/object-entry.ts';
import {
  chunkTotalsOf,
  isIdleLongEnough,
  orphanIdleTime,
  totalChunkBytes,
  type OrphanedChunks,
  type UploadChunks,
} from '#domain/buckets/orphaned-chunks.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { chunksSubject, listEntries } from '#transport/object-entries.ts';
import { objectInfo } from '#wire/ops/object-info.ts';
import { storeSubjectsReply } from '#wire/ops/stream-content.ts';
import { requestMessageHead } from '#commands/asset-preflight.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { serverTime } from '#commands/preflight.ts';
import { clientFailure, ownBucket } from '#commands/account/own-connection.ts';
import { streamClient } from '#commands/stream-client.ts';
import { purgeChunks } from './purge-chunks.ts';

/** Maximum uploads to measure at a time. The first and last chunk of each are read. */
const maxUploads = 100;
/** The server rebuilds the list of all chunks for each request (ms). */
const listDeadline = 20_000;

interface OrphanScan {
  readonly old: readonly UploadChunks[];
  readonly young: readonly UploadChunks[];
  readonly isCut: boolean;
}

/** Finds the chunks that belong to no object in the store. */
export async function findOrphanedChunks(deps: PipelineDeps, { stream }: BucketArgs): Queried<OrphanedChunks | null> {
  const found = await find(deps, stream, orphanIdleTime);
  if (!found.ok) return found;
  if (found.value === null) return ok(null);
  const { old, young, isCut } = found.value;
  return ok({ old: chunkTotalsOf(old), young: chunkTotalsOf(young), isCut });
}

/**
 * Removes orphaned chunks that have been idle long enough, each upload through the action pipeline. Returns how many
 * uploads remain.
 */
export async function removeOrphanedChunks(
  deps: PipelineDeps,
  { stream }: BucketArgs,
  restedFor = orphanIdleTime,
): Queried<{ readonly left: number }> {
  const found = await find(deps, stream, restedFor);
  if (!found.ok) return found;
  if (found.value === null) return err({ kind: 'unreadable' });
  let left = 0;
  for (const { subject } of found.value.old) {
    const purge = { kind: 'streamPurge', stream, filter: subject, upToSequence: null, keep: null } as const;
    const purged = await purgeChunks(deps, purge);
    if (purged !== 'removed' && purged !== 'nothing') left += 1;
  }
  return ok({ left });
}

async function find(deps: PipelineDeps, stream: StreamKey, restedFor: number): Queried<OrphanScan | null> {
  const bucket = ownBucket(deps, stream, 'OBJ_');
  if (!bucket.ok) return bucket;
  const { transport, place } = bucket.value;
  const at = streamPlace(stream);
  // List the chunks before the entries: an entry written in between refers to chunks that already exist.
  const body = JSON.stringify({ subjects_filter: chunksSubject(place.bucket, '*') });
  const there = await streamClient(deps, at).info(storeSubjectsReply, body, listDeadline);
  if (!there.ok) return there;
  const { subjects, total, created, hasUpstream: isCopy } = there.value;
  // A mirror or sourcing store receives no uploads. Its chunks arrive with their old timestamps, and their entries
  // later.
  if (subjects.length === 0 || isCopy) return ok({ old: [], young: [], isCut: false });
  const named = new Set<string>();
  const read = { entries: 0, bytes: 0, isWhole: true };
  const listed = await listEntries(transport, place, ({ body: entry }) => {
    read.entries += 1;
    read.bytes += entry.byteLength;
    const info = entry.byteLength === 0 ? null : objectInfo.read(entry);
    if (info?.ok === true && !info.value.deleted) named.add(chunksSubject(place.bucket, info.value.nuid));
    read.isWhole &&= info?.ok !== false && read.entries <= maxObjects && read.bytes <= maxEntryBytes;
    return read.isWhole;
  });
  if (!listed.ok) return err(clientFailure(listed.error));
  const now = await serverTime(deps);
  if (!read.isWhole || now === null) return ok(null);
  const prefix = chunksSubject(place.bucket, '');
  // Any client may have published there, so only plain tokens are accepted as purge filters, never wildcards.
  const orphaned = subjects.filter(
    ([subject]) => !named.has(subject) && subject.startsWith(prefix) && isPlainToken(subject.slice(prefix.length)),
  );
  const measured: UploadChunks[] = [];
  for (const [subject, count] of orphaned.slice(0, maxUploads)) {
    const first = await requestMessageHead(deps, at, JSON.stringify({ seq: 1, next_by_subj: subject }));
    const last = await requestMessageHead(deps, at, JSON.stringify({ last_by_subj: subject }));
    if (!first.ok) return first;
    if (!last.ok) return last;
    // Removed in the meantime by another client's clean-up.
    if (first.value === null || last.value === null) continue;
    const bytes = totalChunkBytes(Number(count), first.value.bytes, last.value.bytes);
    const lastCame = serverMs(Date.parse(last.value.time));
    measured.push({ subject, bytes, hasRested: isIdleLongEnough(lastCame, created, now, restedFor) });
  }
  return ok({
    old: measured.filter(({ hasRested }) => hasRested),
    young: measured.filter(({ hasRested }) => !hasRested),
    isCut: orphaned.length > maxUploads || total > subjects.length,
  });
}
