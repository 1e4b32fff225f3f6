import { MsgHdrsImpl, type KV, type KvEntry, type NatsConnection } from 'nats.ws';
import { bucketOf } from '../domain/config/stream/bucket-names';
import type { Result } from '../lib/result';
import { jetstream, runStoreOperation, type BucketAddress, type Intent, type StoreFault } from './account-stores';
import type { Transport } from './transport';

/** One state of a key, as the client library tells it. */
export type StoredKey = Pick<KvEntry, 'key' | 'revision' | 'operation' | 'created' | 'length' | 'value'>;

/** Does something with a bucket of keys. Nothing is made: one that is not there is refused. */
export async function withKeys<T>(
  transport: Transport,
  place: BucketAddress,
  intent: Intent,
  run: (keys: KV) => Promise<T>,
): Promise<Result<T, StoreFault>> {
  // A question of its own: where it is not answered, nothing was changed.
  const found = await runStoreOperation(transport, 'read', (native) => keysPlace(native, place, intent));
  if (!found.ok) return found;
  const { api, bucket } = found.value;
  const options = { bindOnly: true, streamName: streamOf(place) };
  return runStoreOperation(transport, intent, async (native) =>
    run(await jetstream(native, api).views.kv(bucket, options)),
  );
}

const streamOf = ({ bucket }: BucketAddress) => `KV_${bucket}`;

/**
 * The bucket under whose name the keys are. What a mirror holds keeps the subjects of its origin unless it transforms them, and
 * the origin alone takes what is written, in its own domain.
 */
async function keysPlace(native: NatsConnection, place: BucketAddress, intent: Intent): Promise<BucketAddress> {
  const manager = await jetstream(native, place.api).jetstreamManager(false);
  const { mirror } = (await manager.streams.info(streamOf(place))).config;
  const upstream = bucketOf(mirror?.name ?? '');
  if (mirror === undefined || upstream?.kind !== 'keyValue') return place;
  if (intent === 'change') return { api: mirror.external?.api || place.api, bucket: upstream.name };
  return mirror.subject_transforms === undefined ? { api: place.api, bucket: upstream.name } : place;
}

/** Tells every state of keys that match, the present ones first, until the signal. Values are left out. */
export function watchKeys(
  transport: Transport,
  place: BucketAddress,
  filter: string,
  listener: { readonly key: (entry: StoredKey) => void; readonly complete: () => void },
  signal: AbortSignal,
): Promise<Result<null, StoreFault>> {
  return withKeys(transport, place, 'read', async (keys) => {
    const watch = await keys.watch({ key: filter, headers_only: true, initializedFn: listener.complete });
    const stop = () => watch.stop();
    signal.addEventListener('abort', stop);
    if (signal.aborted) stop();
    for await (const entry of watch) listener.key(entry);
    if (!signal.aborted) throw new Error('the watch ended');
    return null;
  });
}

/** All states of a key that are kept, the oldest first. */
export async function keyHistory(keys: KV, key: string): Promise<readonly StoredKey[]> {
  const entries: StoredKey[] = [];
  for await (const entry of await keys.history({ key })) entries.push(entry);
  return entries;
}

/**
 * What was done to a key. A marker that the server left where a limit took the last value (2.11+, ADR-43) says why, which
 * the library takes for an empty value; a word that it does not know is one of a client's own, with a value.
 */
export function operationOf(entry: StoredKey): StoredKey['operation'] {
  const reason = 'sm' in entry ? markerReason(entry.sm) : '';
  if (reason !== '') return reason === 'Remove' ? 'DEL' : 'PURGE';
  const { operation } = entry;
  return operation === 'DEL' || operation === 'PURGE' ? operation : 'PUT';
}

function markerReason(message: unknown): string {
  const headers: unknown = typeof message === 'object' && message !== null && 'headers' in message && message.headers;
  return headers instanceof MsgHdrsImpl ? headers.get('Nats-Marker-Reason') : '';
}
