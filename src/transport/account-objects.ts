import { sha256 } from '@noble/hashes/sha2.js';
import { urlSafeBase64 } from '#domain/buckets/object-entry.ts';
import type { Sha256, FileSource } from '#domain/base/files.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { Result } from '#lib/result.ts';
import { runStoreOperation, type BucketAddress, type BucketClient, type StoreError } from './account-stores.ts';
import { nuid } from './nats-library.ts';
import { chunksIdOf, chunksSubject, entryFields, purgeChunks, writeEntry } from './object-entries.ts';
import type { Transport } from './transport.ts';

/** How long to wait for one chunk's acknowledgement when a large file has many (ms). */
const chunkTimeout: DurationMs = 60_000;
/** Maximum chunks awaiting acknowledgement. */
const maxUnacknowledged = 8;
/** Most bytes per file read. */
const readSize = 256 * 1024;
/** Bytes per chunk, as in other clients. */
const maxChunkSize = 128 * 1024;

export interface Upload {
  readonly entry: string;
  readonly name: string;
  /** Empty: that of the object which it replaces, whose metadata and headers it always keeps. */
  readonly description: string;
  readonly content: FileSource;
  /** Of the entry that it overwrites. 0: there is none. */
  readonly revision: number;
}

/** Progress callbacks of an upload. */
export interface UploadListener {
  /**
   * Called with the chunk subject before each chunk is sent. Chunks are kept if the upload fails, because an entry may
   * still refer to them.
   */
  readonly begun: (subject: string) => void;
  /** Called with the number of bytes that the stream has stored. */
  readonly acknowledged: (bytes: number) => void;
}

/**
 * Uploads a file, and resolves with its entry, still to be decoded. The library's own upload sends all chunks at once,
 * and purges them even if only the entry's acknowledgement was lost.
 */
export function putObject(
  transport: Transport,
  place: BucketAddress,
  { entry, name, description, content, revision }: Upload,
  listener: UploadListener,
  signal: AbortSignal,
  newHash: Sha256 = () => sha256.create(),
): Promise<Result<unknown, StoreError>> {
  return runStoreOperation(transport, place, 'change', async (client) => {
    if (name === '') throw new Error('name cannot be empty');
    const { native, bucket } = client;
    const chunkSize = Math.min(maxChunkSize, native.info?.max_payload || maxChunkSize);
    const old = await entryFields(client, entry);
    // A link need not name any chunks.
    const oldId = old?.['nuid'] === undefined ? null : chunksIdOf(old);
    const id = nuid.next();
    const chunks = chunksOf(content, chunkSize, signal);
    const sent = await sendChunks(client, chunksSubject(bucket, id), chunks, newHash(), listener);
    if (sent.size !== content.size) throw new Error('the file was not read in full');
    const kept = old?.['deleted'] === true ? null : old;
    const info = {
      bucket,
      name,
      description: description === '' ? kept?.['description'] : description,
      metadata: kept?.['metadata'],
      headers: kept?.['headers'],
      nuid: id,
      size: sent.size,
      chunks: sent.count,
      digest: sent.digest,
      options: { max_chunk_size: chunkSize },
      mtime: new Date().toISOString(),
      deleted: false,
    };
    await writeEntry(client, entry, JSON.stringify(info), revision, chunkTimeout);
    // The new object is complete, even if the old chunks stay.
    if (oldId !== null) await purgeChunks(client, oldId).catch(() => undefined);
    const stored = await entryFields(client, entry);
    if (stored?.['digest'] !== sent.digest || stored['size'] !== content.size) {
      throw new Error('what the store has is not what was sent');
    }
    return stored;
  });
}

async function sendChunks(
  client: BucketClient,
  subject: string,
  chunks: AsyncIterable<Uint8Array>,
  hash: ReturnType<Sha256>,
  { begun, acknowledged }: UploadListener,
) {
  const acks: Promise<void>[] = [];
  let count = 0;
  let size = 0;
  try {
    for await (const chunk of chunks) {
      begun(subject);
      hash.update(chunk);
      count += 1;
      const ack = client.write(subject, chunk, { timeout: chunkTimeout }).then(() => {
        size += chunk.byteLength;
        acknowledged(size);
      });
      // It may fail before its turn to be awaited.
      ack.catch(() => undefined);
      acks.push(ack);
      if (acks.length >= maxUnacknowledged) await acks.shift();
    }
    await Promise.all(acks);
  } finally {
    // After a failure the chunks are purged, so none may be stored later.
    await Promise.allSettled(acks);
  }
  return { count, size, digest: `SHA-256=${urlSafeBase64(hash.digest())}` };
}

async function* chunksOf(content: FileSource, chunkSize: number, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const step = readSize - (readSize % chunkSize);
  for (let at = 0; at < content.size && !signal.aborted; at += step) {
    const read = new Uint8Array(await content.slice(at, at + step).arrayBuffer());
    for (let from = 0; from < read.length; from += chunkSize) yield read.subarray(from, from + chunkSize);
  }
  if (signal.aborted) throw new Error('stopped');
}
