import type { JetStreamClient } from 'nats.ws';
import type { Result } from '../lib/result';
import { chunksSubject, entrySubject, unlessStalled } from './account-objects';
import { jetstream, runStoreOperation, type BucketAddress, type StoreFault } from './account-stores';
import { consumerOpts, headers, NatsError } from './nats-library';
import type { Transport } from './transport';

/*
 * Reads and writes object store entries directly, because the client library's own code does not validate them: a
 * malformed entry could close its connection or make it purge the wrong chunks.
 */

/** An object's entry, as stored. */
export interface StoredEntry {
  /** The last token of its subject. */
  readonly entry: string;
  /** Untrusted: any client of the account may have written it. */
  readonly body: Uint8Array;
}

const streamOf = (bucket: string) => `OBJ_${bucket}`;

/** Calls `take` with the latest entry of each object, until there are no more or it returns false. */
export function listEntries(
  transport: Transport,
  { api, bucket }: BucketAddress,
  take: (entry: StoredEntry) => boolean,
): Promise<Result<null, StoreFault>> {
  return runStoreOperation(transport, 'read', async (native) => {
    const client = jetstream(native, api);
    const all = entrySubject(bucket, '>');
    if ((await newest(client, bucket, all)) === null) return null;
    const options = consumerOpts().bindStream(streamOf(bucket)).orderedConsumer().deliverLastPerSubject();
    // Uses a push consumer, like the library's own buckets. A pull consumer stalls if its first request arrives before
    // it exists.
    // oxlint-disable-next-line typescript/no-deprecated
    const reading = await client.subscribe(all, options);
    const messages = reading[Symbol.asyncIterator]();
    try {
      for (;;) {
        const next = await unlessStalled(messages.next(), new AbortController().signal);
        if (next === null) throw new Error('the store stood still');
        if (next.done) throw new Error('the reading ended');
        const { subject, data, info } = next.value;
        const wantsMore = take({ entry: subject.slice(all.length - 1), body: data });
        if (!wantsMore || info.pending === 0) return null;
      }
    } finally {
      if (!native.isClosed()) reading.unsubscribe();
    }
  });
}

/** Reads one entry. `null`: it does not exist. */
export function readEntry(
  transport: Transport,
  { api, bucket }: BucketAddress,
  entry: string,
): Promise<Result<Uint8Array | null, StoreFault>> {
  return runStoreOperation(transport, 'read', (native) =>
    newest(jetstream(native, api), bucket, entrySubject(bucket, entry)),
  );
}

/** Replaces an entry, and purges the chunks on one subject. */
export function replaceEntry(
  transport: Transport,
  { api, bucket }: BucketAddress,
  { entry, body }: StoredEntry,
  chunksId: string,
): Promise<Result<null, StoreFault>> {
  return runStoreOperation(transport, 'change', async (native) => {
    const client = jetstream(native, api);
    const rollup = headers();
    rollup.set('Nats-Rollup', 'sub');
    await client.publish(entrySubject(bucket, entry), body, { headers: rollup });
    const manager = await client.jetstreamManager(false);
    await manager.streams.purge(streamOf(bucket), { filter: chunksSubject(bucket, chunksId) });
    return null;
  });
}

/**
 * Error code for no message on the subject.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L820
 */
const nothingFound = 10037;

async function newest(client: JetStreamClient, bucket: string, subject: string): Promise<Uint8Array | null> {
  try {
    const manager = await client.jetstreamManager(false);
    return (await manager.streams.getMessage(streamOf(bucket), { last_by_subj: subject })).data;
  } catch (error) {
    if (error instanceof NatsError && error.api_error?.err_code === nothingFound) return null;
    throw error;
  }
}
