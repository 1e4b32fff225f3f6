import type { DurationMs, ServerMs } from '#domain/base/time.ts';

/** Chunks that no entry refers to. */
export interface OrphanedChunks {
  /** No chunk has been added for an hour. */
  readonly old: ChunkTotals;
  /** An upload may still be running, here or elsewhere. */
  readonly young: ChunkTotals;
  /** There are more, which are counted once these are removed. */
  readonly isCut: boolean;
}

export interface ChunkTotals {
  readonly uploads: number;
  readonly bytes: number;
}

/** The chunks of one upload. */
export interface UploadChunks {
  readonly subject: string;
  readonly bytes: number;
  /** No chunk has been added for long enough. */
  readonly hasRested: boolean;
}

/** A chunk waits at most a minute for its acknowledgement, and no client uploads one per hour (ms). */
export const orphanIdleTime: DurationMs = 60 * 60_000;

/**
 * Whether no chunk was added for `idleTime`. `last`: when the last one was first stored. A restore brings chunks with
 * their old times before the entries that refer to them, so no chunk counts as older than the store itself.
 */
export function isIdleLongEnough(last: ServerMs, created: ServerMs, now: ServerMs, idleTime: DurationMs): boolean {
  return now - Math.max(last, created) >= idleTime;
}

export function chunkTotalsOf(chunks: readonly UploadChunks[]): ChunkTotals {
  return { uploads: chunks.length, bytes: chunks.reduce((sum, { bytes }) => sum + bytes, 0) };
}

/** Clients split a file into chunks of equal size; the last holds the remainder. */
export function totalChunkBytes(count: number, first: number, last: number): number {
  return (count - 1) * first + last;
}
