import { add, type Count } from '#domain/base/count.ts';
import type { DeliveredMessage } from '#domain/messages/reading/delivered-message.ts';
import { isRecord } from '#lib/is-record.ts';
import type { Result } from '#lib/result.ts';
import { runStoreOperation, type BucketAddress, type BucketClient, type StoreError } from './account-stores.ts';
import { readInOrder, type OrderedReading } from './ordered-consumer.ts';
import { tokens } from './subject.ts';
import type { Transport } from './transport.ts';

interface KeysAddress extends BucketAddress {
  /** The bucket that is named in the subject of the oldest message, if that is known. */
  readonly storedAs?: string | undefined;
}

export type KeyWrite = { readonly key: string; readonly expected: Count | null; readonly ttl: string | null } & (
  | { readonly kind: 'put'; readonly value: Uint8Array }
  | { readonly kind: 'delete' | 'purge' }
);

const markers = { delete: { 'KV-Operation': ['DEL'] }, purge: { 'KV-Operation': ['PURGE'], 'Nats-Rollup': ['sub'] } };

/** Resolves with the new revision. The library's own methods refuse keys that servers accept and other clients write. */
export function writeKey(
  transport: Transport,
  place: BucketAddress,
  write: KeyWrite,
): Promise<Result<number, StoreError>> {
  const { api, bucket } = place;
  const { key, expected } = write;
  return runStoreOperation(transport, place, 'change', async (client) => {
    const subject = [api === '$JS.API' ? '$KV' : `${api}.$KV`, bucket, ...tokens(key)].join('.');
    if (write.kind !== 'put') return client.write(subject, '', { headers: markers[write.kind], expected });
    return client.write(subject, write.value, {
      headers: write.ttl === null ? {} : { 'Nats-TTL': [write.ttl] },
      expected,
    });
  });
}

/** Reads the revisions of the keys that match the filter. Never creates a bucket: a missing one is an error. */
export function readKeys(
  transport: Transport,
  place: KeysAddress,
  reading: OrderedReading,
  signal: AbortSignal,
): Promise<Result<void, StoreError>> {
  return runStoreOperation(transport, place, 'read', async (client) => {
    tokens(reading.filter.replace(/[*>]/g, '_'));
    const filter = `$KV.${await nameInSubjects(client, place)}.${reading.filter}`;
    await readInOrder(client, { ...reading, filter }, signal);
  });
}

/**
 * The token after `$KV.` in the keys' subjects. A mirror keeps that of its origin. A bucket that was restored under
 * another name keeps the old one, and stores later writes under its own.
 */
async function nameInSubjects(client: BucketClient, { bucket, storedAs }: KeysAddress): Promise<string> {
  const { config } = await client.ask('STREAM.INFO', null);
  // Keys are read with a consumer, which could otherwise remove them.
  if (!isRecord(config) || config['retention'] !== 'limits')
    throw new Error('not a bucket, which has Limits retention');
  if (config['mirror'] !== undefined) return storedAs ?? '*';
  return (storedAs ?? bucket) === bucket ? bucket : '*';
}

/** Reports every revision of the matching keys, current ones first, until the signal aborts. Values are omitted. */
export async function watchKeys(
  transport: Transport,
  place: KeysAddress,
  filter: string,
  listener: { readonly key: (message: DeliveredMessage) => void; readonly complete: () => void },
  signal: AbortSignal,
): Promise<StoreError | null> {
  let start: OrderedReading['start'] = 'last_per_subject';
  const take = (message: DeliveredMessage) => {
    start = add(message.seq, 1);
    listener.key(message);
    return true;
  };
  for (;;) {
    const { link } = transport;
    const watched = await readKeys(transport, place, { filter, start, take, onCaughtUp: listener.complete }, signal);
    if (watched.ok || signal.aborted) return null;
    // After a renewal of the credentials, the watch goes on over the new link.
    if (transport.state !== 'live' || transport.link === link) return watched.error;
  }
}
