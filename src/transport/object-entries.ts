import type { ConsumerOptsBuilder, JetStreamClient, JetStreamPublishOptions, JsMsg, NatsConnection } from 'nats.ws';
import type { DurationMs } from '#domain/base/time.ts';
import { isRecord } from '#lib/is-record.ts';
import type { Result } from '#lib/result.ts';
import { jetstream, runStoreOperation, type BucketAddress, type StoreError } from './account-stores.ts';
import { onAbort } from './listeners.ts';
import { consumerOpts, headers, NatsError } from './nats-library.ts';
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
  readonly revision: number;
}

const streamOf = (bucket: string) => `OBJ_${bucket}`;

/** Subject of one object's entry, or of all with `>`. */
export const entrySubject = (bucket: string, entry: string) => `$O.${bucket}.M.${entry}`;

/** Subject of one object's chunks, or of all with `*`. */
export const chunksSubject = (bucket: string, chunks: string) => `$O.${bucket}.C.${chunks}`;

/** A reading that stalls for this long (ms) will not resume. */
const stallTimeout: DurationMs = 20_000;

/** Calls `take` with the latest entry of each object, until there are no more or it returns false. */
export function listEntries(
  transport: Transport,
  { api, bucket }: BucketAddress,
  take: (entry: StoredEntry, timestampNanos: number) => boolean,
): Promise<Result<null, StoreError>> {
  return runStoreOperation(transport, 'read', async (native) => {
    const client = jetstream(native, api);
    const all = entrySubject(bucket, '>');
    if ((await newest(client, bucket, all)) === null) return null;
    const latest = consumerOpts().deliverLastPerSubject();
    await readInOrder(native, { api, bucket }, all, latest, ({ subject, data, seq, info }) =>
      take({ entry: subject.slice(all.length - 1), body: data, revision: seq }, info.timestampNanos),
    );
    return null;
  });
}

/**
 * Calls `take` with each message on a subject, until there are no more or it returns false. Responses to flow control
 * wait for it, so the server sends no faster than the messages are taken.
 */
export async function readInOrder(
  native: NatsConnection,
  { api, bucket }: BucketAddress,
  subject: string,
  options: ConsumerOptsBuilder,
  take: (message: JsMsg) => boolean | Promise<boolean>,
  signal = new AbortController().signal,
): Promise<void> {
  const ordered = options.bindStream(streamOf(bucket)).orderedConsumer();
  // Uses a push consumer, like the library's own buckets. A pull consumer stalls if its first request arrives before
  // it exists.
  // oxlint-disable-next-line typescript/no-deprecated
  const reading = await jetstream(native, api).subscribe(subject, ordered);
  const messages = reading[Symbol.asyncIterator]();
  const takeNext = async () => {
    const next = await messages.next();
    if (next.done || signal.aborted) throw new Error('the reading ended');
    const { pending } = next.value.info;
    return (await take(next.value)) && pending > 0;
  };
  try {
    for (;;) {
      const hasMore = await unlessStalled(takeNext(), signal);
      if (hasMore === null) throw new Error('the store stood still');
      if (!hasMore) return;
    }
  } finally {
    if (!native.isClosed()) reading.unsubscribe();
  }
}

/** Reads one entry. `null`: it does not exist. */
export function readEntry(
  transport: Transport,
  { api, bucket }: BucketAddress,
  entry: string,
): Promise<Result<Omit<StoredEntry, 'entry'> | null, StoreError>> {
  return runStoreOperation(transport, 'read', (native) =>
    newest(jetstream(native, api), bucket, entrySubject(bucket, entry)),
  );
}

/** Replaces this revision of an entry, and purges the chunks on one subject. */
export function replaceEntry(
  transport: Transport,
  { api, bucket }: BucketAddress,
  { entry, body, revision }: StoredEntry,
  chunksId: string,
): Promise<Result<null, StoreError>> {
  return runStoreOperation(transport, 'change', async (native) => {
    const client = jetstream(native, api);
    await writeEntry(client, entrySubject(bucket, entry), body, revision);
    await purgeChunks(client, bucket, chunksId);
    return null;
  });
}

/** The server refuses it unless the entry is still at `revision`. 0: there is none. */
export async function writeEntry(
  client: JetStreamClient,
  subject: string,
  body: Uint8Array | string,
  revision: number,
  options?: Pick<JetStreamPublishOptions, 'timeout'>,
): Promise<void> {
  const rollup = headers();
  rollup.set('Nats-Rollup', 'sub');
  await client.publish(subject, body, { ...options, headers: rollup, expect: { lastSubjectSequence: revision } });
}

export async function purgeChunks(client: JetStreamClient, bucket: string, chunksId: string): Promise<void> {
  const manager = await client.jetstreamManager(false);
  await manager.streams.purge(streamOf(bucket), { filter: chunksSubject(bucket, chunksId) });
}

/** The untrusted fields of an entry. `null`: it does not exist. */
export async function entryFields(client: JetStreamClient, bucket: string, entry: string) {
  const found = await newest(client, bucket, entrySubject(bucket, entry));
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

async function newest(client: JetStreamClient, bucket: string, subject: string) {
  try {
    const manager = await client.jetstreamManager(false);
    const { data, seq } = await manager.streams.getMessage(streamOf(bucket), { last_by_subj: subject });
    return { body: data, revision: seq };
  } catch (error) {
    if (error instanceof NatsError && error.api_error?.err_code === nothingFound) return null;
    throw error;
  }
}

/** `null`: timed out or aborted. */
async function unlessStalled<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
  let cancel: () => void = () => undefined;
  const over = new Promise<null>((resolve) => {
    const end = () => resolve(null);
    const timer = setTimeout(end, stallTimeout);
    const forgetAbort = onAbort(signal, end);
    cancel = () => {
      clearTimeout(timer);
      forgetAbort();
    };
  });
  const first = await Promise.race([work, over]);
  cancel();
  return first;
}
