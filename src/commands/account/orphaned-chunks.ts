import { maxEntryBytes, maxObjects } from '../../domain/account/queries/buckets';
import type { BucketArgs } from '../../domain/account/queries/client-queries';
import { isPlainToken } from '../../domain/account/queries/object-entry';
import {
  chunkTotalsOf,
  isIdleLongEnough,
  orphanIdleTime,
  totalChunkBytes,
  type OrphanedChunks,
  type UploadChunks,
} from '../../domain/account/queries/orphaned-chunks';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { serverMs } from '../../domain/base/time';
import { err, ok, type Result } from '../../lib/result';
import { chunksSubject } from '../../transport/account-objects';
import { listEntries } from '../../transport/object-entries';
import { objectInfo } from '../../wire/ops/object-info';
import { storeSubjectsReply } from '../../wire/ops/stream-content';
import { requestMessageHead } from '../asset-preflight';
import type { PipelineDeps } from '../deps';
import { serverTime } from '../preflight';
import { requestApi } from './api-request';
import { clientFailure, ownBucket } from './own-connection';
import { purgeChunks } from './purge-chunks';

/** Uploads that are measured in one go: the first and the last piece of each are read. */
const maxUploads = 100;
/** The server makes the list of all pieces anew (ms). */
const listDeadline = 20_000;

/** `JSNoMessageFoundErr` */
const noMessage = 10037;

interface OrphanScan {
  readonly old: readonly UploadChunks[];
  readonly young: readonly UploadChunks[];
  readonly isCut: boolean;
}

/** What no object of a store is made of. */
export async function findOrphanedChunks(
  deps: PipelineDeps,
  { stream }: BucketArgs,
): Promise<Result<OrphanedChunks | null, AccountQueryFailure>> {
  const found = await find(deps, stream, orphanIdleTime);
  if (!found.ok) return found;
  if (found.value === null) return ok(null);
  const { old, young, isCut } = found.value;
  return ok({ old: chunkTotalsOf(old), young: chunkTotalsOf(young), isCut });
}

/** Removes what has rested, each by the pipe of all deletions; tells how many uploads it was not done of. */
export async function removeOrphanedChunks(
  deps: PipelineDeps,
  { stream }: BucketArgs,
  restedFor = orphanIdleTime,
): Promise<Result<{ readonly left: number }, AccountQueryFailure>> {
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

async function find(
  deps: PipelineDeps,
  stream: StreamKey,
  restedFor: number,
): Promise<Result<OrphanScan | null, AccountQueryFailure>> {
  const bucket = ownBucket(deps, stream, 'OBJ_');
  if (!bucket.ok) return bucket;
  const { transport, place } = bucket.value;
  const at = streamPlace(stream);
  // Before the entries: one that is written meanwhile names pieces that are there already.
  const body = JSON.stringify({ subjects_filter: chunksSubject(place.bucket, '*') });
  const there = await requestApi(deps, at, ['STREAM', 'INFO', at.name], body, storeSubjectsReply, listDeadline);
  if (!there.ok) return there;
  const { subjects, total, created, hasUpstream: isCopy } = there.value;
  // Nobody uploads into a copy: its pieces come with their old times, and the entries that name them later.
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
  // Any client may have published there: purged by a subject with a wildcard, the pieces of every object would go.
  const orphaned = subjects.filter(
    ([subject]) => !named.has(subject) && subject.startsWith(prefix) && isPlainToken(subject.slice(prefix.length)),
  );
  const measured: UploadChunks[] = [];
  for (const [subject, count] of orphaned.slice(0, maxUploads)) {
    const first = await requestMessageHead(deps, at, JSON.stringify({ seq: 1, next_by_subj: subject }));
    const last = await requestMessageHead(deps, at, JSON.stringify({ last_by_subj: subject }));
    if (first.ok && last.ok) {
      const bytes = totalChunkBytes(Number(count), first.value.bytes, last.value.bytes);
      const lastCame = serverMs(Date.parse(last.value.time));
      measured.push({ subject, bytes, hasRested: isIdleLongEnough(lastCame, created, now, restedFor) });
      continue;
    }
    // Gone meanwhile: somebody else cleans up.
    const failure = first.ok ? last : first;
    if (!failure.ok && !(failure.error.kind === 'refused' && failure.error.code === noMessage)) return failure;
  }
  return ok({
    old: measured.filter(({ hasRested }) => hasRested),
    young: measured.filter(({ hasRested }) => !hasRested),
    isCut: orphaned.length > maxUploads || total > subjects.length,
  });
}
