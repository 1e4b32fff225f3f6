import type { Count } from '#domain/base/count.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import { isRecord } from '#lib/is-record.ts';
import type { Result } from '#lib/result.ts';
import {
  ApiError,
  runStoreOperation,
  type BucketAddress,
  type BucketClient,
  type StoreError,
} from './account-stores.ts';
import { readInOrder } from './ordered-consumer.ts';
import { isToken } from './subject.ts';
import type { Transport } from './transport.ts';

/*
 * Reads and writes object store entries directly, because the client library's own code does not validate them: a
 * malformed entry could close its connection or make it purge the wrong chunks. It also misplaces the entries of names
 * outside ASCII, and creates a store that is missing.
 */

/** An object's entry, as stored. */
export interface StoredEntry {
  /** The last token of its subject. */
  readonly entry: string;
  /** Untrusted: any client of the account may have written it. */
  readonly body: Uint8Array;
  /** Its sequence. */
  readonly revision: Count;
}

/** Subject of one object's entry, or of all with `>`. */
export const entrySubject = (bucket: string, entry: string) => `$O.${bucket}.M.${entry}`;

/** Subject of one object's chunks, or of all with `*`. */
export const chunksSubject = (bucket: string, chunks: string) => `$O.${bucket}.C.${chunks}`;

/** Calls `take` with the latest entry of each object, until there are no more or it returns false. */
export function listEntries(
  transport: Transport,
  place: BucketAddress,
  take: (entry: StoredEntry, at: ServerMs) => boolean,
): Promise<Result<null, StoreError>> {
  return runStoreOperation(transport, place, 'read', async (client) => {
    const filter = entrySubject(place.bucket, '>');
    const last = await newest(client, filter);
    if (last === null) return null;
    await readInOrder(client, {
      filter,
      start: 'last_per_subject',
      through: last.revision,
      take: ({ subject, body, seq, time }) =>
        take({ entry: subject.slice(filter.length - 1), body, revision: seq }, time),
    });
    return null;
  });
}

/** Reads one entry. `null`: it does not exist. */
export function readEntry(
  transport: Transport,
  place: BucketAddress,
  entry: string,
): Promise<Result<{ readonly body: Uint8Array; readonly revision: number } | null, StoreError>> {
  return runStoreOperation(transport, place, 'read', (client) => newest(client, entrySubject(place.bucket, entry)));
}

/** Replaces this revision of an entry, and purges the chunks on one subject. */
export function replaceEntry(
  transport: Transport,
  place: BucketAddress,
  { entry, body, revision }: StoredEntry,
  chunksId: string,
): Promise<Result<null, StoreError>> {
  return runStoreOperation(transport, place, 'change', async (client) => {
    await writeEntry(client, entry, body, revision);
    await purgeChunks(client, chunksId);
    return null;
  });
}

/** The server refuses it unless the entry is still at the expected revision. 0: there is none. */
export async function writeEntry(
  client: BucketClient,
  entry: string,
  body: Uint8Array | string,
  expected: Count,
  timeout?: DurationMs,
): Promise<void> {
  const headers = { 'Nats-Rollup': ['sub'] };
  await client.write(entrySubject(client.bucket, entry), body, { headers, expected, timeout });
}

export async function purgeChunks(client: BucketClient, chunksId: string): Promise<void> {
  await client.ask('STREAM.PURGE', { filter: chunksSubject(client.bucket, chunksId) });
}

/** The untrusted fields of an entry. `null`: it does not exist. */
export async function entryFields(client: BucketClient, entry: string) {
  const found = await newest(client, entrySubject(client.bucket, entry));
  if (found === null) return null;
  const fields: unknown = JSON.parse(new TextDecoder().decode(found.body));
  if (!isRecord(fields)) throw new Error('the entry of the object is unreadable');
  return fields;
}

/** Any client may have written the id, so it must be a single token without wildcards. */
export function chunksIdOf({ nuid }: Readonly<Record<string, unknown>>): string {
  if (typeof nuid === 'string' && isToken(nuid)) return nuid;
  throw new Error('the entry of the object names pieces that are not its own');
}

/**
 * Error code for no message on the subject.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L820
 */
const nothingFound = 10037;

async function newest(client: BucketClient, subject: string) {
  try {
    const { message } = await client.ask('STREAM.MSG.GET', { last_by_subj: subject });
    const { data = '', seq } = isRecord(message) ? message : {};
    if (typeof data !== 'string' || typeof seq !== 'number') throw new Error('the response is unreadable');
    return { body: Uint8Array.fromBase64(data), revision: seq };
  } catch (error) {
    if (error instanceof ApiError && error.errorCode === nothingFound) return null;
    throw error;
  }
}
