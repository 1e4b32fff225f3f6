import type { DurationMs, ServerMs } from '../../base/time';
import type { BucketArgs } from './client-queries';

/** What uploads that broke off have left in a store. Servers keep it for good. */
export interface ChunkQueries {
  /** `null`: not known, since some entries could not be read, and each may name pieces. */
  readonly ownerlessPieces: { readonly args: BucketArgs; readonly value: OrphanedChunks | null };
  /** Of those that are old enough; each is looked for once more. */
  readonly removeOwnerless: { readonly args: BucketArgs; readonly value: { readonly left: number } };
}

/** Pieces that no entry names. */
export interface OrphanedChunks {
  /** Nobody has added to them for an hour. */
  readonly old: ChunkTotals;
  /** An upload may be going on, here or elsewhere. */
  readonly young: ChunkTotals;
  /** There are more: they are counted when these are gone. */
  readonly isCut: boolean;
}

export interface ChunkTotals {
  readonly uploads: number;
  readonly bytes: number;
}

/** The pieces of one upload. */
export interface UploadChunks {
  readonly subject: string;
  readonly bytes: number;
  /** Nobody has added to them for long enough. */
  readonly hasRested: boolean;
}

/** A piece waits a minute at most for its acknowledgement; nobody uploads one an hour (ms). */
export const orphanIdleTime: DurationMs = 60 * 60_000;

/**
 * Has nobody added a piece for so long? `last`: when the last one was first stored. A restore brings pieces with their old times,
 * and the entries that name them later: so what is in a store is not older than the store itself.
 */
export function isIdleLongEnough(last: ServerMs, created: ServerMs, now: ServerMs, idleTime: DurationMs): boolean {
  return now - Math.max(last, created) >= idleTime;
}

export function chunkTotalsOf(chunks: readonly UploadChunks[]): ChunkTotals {
  return { uploads: chunks.length, bytes: chunks.reduce((sum, { bytes }) => sum + bytes, 0) };
}

/** Clients cut a file into pieces of one size, of which the last is what is left. */
export function totalChunkBytes(count: number, first: number, last: number): number {
  return (count - 1) * first + last;
}
