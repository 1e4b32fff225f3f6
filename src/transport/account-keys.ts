import type { JetStreamClient, KV, KvEntry, KvPutOptions, NatsConnection } from 'nats.ws';
import type { Clock } from '#domain/base/clock.ts';
import type { Result } from '#lib/result.ts';
import { jetstream, runStoreOperation, type BucketAddress, type StoreError } from './account-stores.ts';
import { onAllDelivered } from './all-delivered.ts';
import { onAbort } from './listeners.ts';
import { MsgHdrsImpl, RetentionPolicy } from './nats-library.ts';
import { tokens } from './subject.ts';
import type { Transport } from './transport.ts';

/** One revision of a key. `key` is its subject after `$KV.`, so it begins with the name of a bucket. */
export type StoredKey = Pick<KvEntry, 'key' | 'revision' | 'operation' | 'created' | 'length' | 'value'>;

interface KeyReading {
  readonly clock: Pick<Clock, 'after'>;
  readonly signal: AbortSignal;
}

interface KeysAddress extends BucketAddress {
  /** The bucket that is named in the subject of the oldest message, if that is known. */
  readonly storedAs?: string | undefined;
}

type KeyWriteOptions = Partial<KvPutOptions>;

/** The keys of a bucket. The library's own methods refuse keys that servers accept and other clients write. */
function keysOf(client: JetStreamClient, { api, bucket }: BucketAddress, named = bucket) {
  const prefix = api === '$JS.API' ? '$KV' : `${api}.$KV`;
  const write = async (key: string, marks: Record<string, string[]>, options: KeyWriteOptions, value?: Uint8Array) => {
    const headers = MsgHdrsImpl.fromRecord(marks);
    const expect = options.previousSeq === undefined ? {} : { lastSubjectSequence: options.previousSeq };
    const ack = await client.publish([prefix, bucket, ...tokens(key)].join('.'), value, { headers, expect });
    return ack.seq;
  };
  return {
    put: (key: string, value: Uint8Array, options: KeyWriteOptions, ttl: string | null) =>
      write(key, ttl === null ? {} : { 'Nats-TTL': [ttl] }, options, value),
    delete: (key: string, options: KeyWriteOptions) => write(key, { 'KV-Operation': ['DEL'] }, options),
    purge: (key: string, options: KeyWriteOptions) =>
      write(key, { 'KV-Operation': ['PURGE'], 'Nats-Rollup': ['sub'] }, options),
    /** A view in which {@link standIn} means `filter`. */
    async matching(filter: string): Promise<Pick<KV, 'watch' | 'history'>> {
      tokens(filter.replace(/[*>]/g, '_'));
      const codec = {
        key: { encode: () => `${named}.${filter}`, decode: same },
        value: { encode: same, decode: same },
      };
      return Object.assign(await client.views.kv(bucket, { bindOnly: true, codec }), { prefix: '$KV' });
    },
  };
}

type BucketKeys = ReturnType<typeof keysOf>;

/** The library checks a filter before its codec encodes it, so it gets this one and the codec supplies the real one. */
const standIn = 'filter';
const same = <T>(value: T) => value;

/** Reads from a key-value bucket. Never creates one: a missing bucket is an error. */
export async function withKeys<T>(
  transport: Transport,
  place: KeysAddress,
  run: (keys: Pick<BucketKeys, 'matching'>) => Promise<T>,
): Promise<Result<T, StoreError>> {
  const found = await runStoreOperation(transport, 'read', (native) => nameInSubjects(native, place));
  if (!found.ok) return found;
  return runStoreOperation(transport, 'read', (native) =>
    run(keysOf(jetstream(native, place.api), place, found.value)),
  );
}

export function writeKeys<T>(
  transport: Transport,
  place: BucketAddress,
  run: (keys: BucketKeys) => Promise<T>,
): Promise<Result<T, StoreError>> {
  return runStoreOperation(transport, 'change', (native) => run(keysOf(jetstream(native, place.api), place)));
}

/**
 * The token after `$KV.` in the keys' subjects. A mirror keeps that of its origin. A bucket that was restored under
 * another name keeps the old one, and stores later writes under its own.
 */
async function nameInSubjects(native: NatsConnection, { api, bucket, storedAs }: KeysAddress): Promise<string> {
  const manager = await jetstream(native, api).jetstreamManager(false);
  const { mirror, retention } = (await manager.streams.info(`KV_${bucket}`)).config;
  // Keys are read with a consumer, which could otherwise remove them.
  if (retention !== RetentionPolicy.Limits) throw new Error('not a bucket, which has Limits retention');
  if (mirror !== undefined) return storedAs ?? '*';
  return (storedAs ?? bucket) === bucket ? bucket : '*';
}

/** Reports every revision of the matching keys, current ones first, until the signal aborts. Values are omitted. */
export async function watchKeys(
  transport: Transport,
  place: KeysAddress,
  filter: string,
  listener: { readonly key: (entry: StoredKey) => void; readonly complete: () => void },
  { clock, signal }: KeyReading,
): Promise<Result<null, StoreError>> {
  let resumeFromRevision = 0;
  for (;;) {
    const { link } = transport;
    const watched = await withKeys(transport, place, async (keys) => {
      const filling = new AbortController();
      const complete = () => {
        filling.abort();
        listener.complete();
      };
      const options = { key: standIn, headers_only: true, initializedFn: complete, resumeFromRevision };
      const view = await keys.matching(filter);
      const watch = await view.watch(options);
      onAbort(signal, () => watch.stop());
      onAbort(filling.signal, onAllDelivered(watch, clock, complete));
      try {
        for await (const entry of watch) {
          resumeFromRevision = entry.revision + 1;
          listener.key(entry);
        }
      } finally {
        filling.abort();
      }
      if (!signal.aborted) throw new Error('the watch ended');
      return null;
    });
    // After a renewal of the credentials, the watch goes on over the new link.
    if (signal.aborted || transport.state !== 'live' || transport.link === link) return watched;
  }
}

/** Calls `take` with all retained revisions of a key, oldest first. */
export async function keyHistory(
  keys: Pick<BucketKeys, 'matching'>,
  key: string,
  take: (entry: StoredKey) => void,
  { clock, signal }: KeyReading,
): Promise<void> {
  const view = await keys.matching(key);
  const entries = await view.history({ key: standIn });
  const stop = () => entries.stop();
  const listeners = [onAbort(signal, stop), onAllDelivered(entries, clock, stop)];
  try {
    for await (const entry of entries) take(entry);
  } finally {
    for (const forget of listeners) forget();
  }
}

/**
 * The operation that produced a revision. When a limit removes the last value, the server leaves a marker with the
 * reason (2.11+, ADR-43), which the library mistakes for an empty value. An unknown operation is client-defined and has
 * a value.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L694
 */
export function operationOf(entry: StoredKey): StoredKey['operation'] {
  const reason = headerOf(entry, 'Nats-Marker-Reason');
  if (reason !== '') return reason === 'Remove' ? 'DEL' : 'PURGE';
  const { operation } = entry;
  return operation === 'DEL' || operation === 'PURGE' ? operation : 'PUT';
}

export function headerOf(entry: StoredKey, name: string): string {
  const message = 'sm' in entry ? entry.sm : null;
  const headers: unknown = typeof message === 'object' && message !== null && 'headers' in message && message.headers;
  return headers instanceof MsgHdrsImpl ? headers.get(name) : '';
}
