import type { JetStreamClient, KvPutOptions } from 'nats.ws';
import { bucketOf } from '#domain/base/bucket-names.ts';
import type { Result } from '#lib/result.ts';
import { jetstream, runStoreOperation, type BucketAddress, type StoreError } from './account-stores.ts';
import { MsgHdrsImpl, RetentionPolicy } from './nats-library.ts';
import { tokens } from './subject.ts';
import type { Transport } from './transport.ts';

type KeyWriteOptions = Partial<KvPutOptions>;

/** The keys of a bucket. The library's own methods refuse keys that servers accept and other clients write. */
function keysOf(client: JetStreamClient, { api, bucket }: BucketAddress) {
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
  };
}

type BucketKeys = ReturnType<typeof keysOf>;

export function writeKeys<T>(
  transport: Transport,
  place: BucketAddress,
  run: (keys: BucketKeys) => Promise<T>,
): Promise<Result<T, StoreError>> {
  return runStoreOperation(transport, 'change', (native) => run(keysOf(jetstream(native, place.api), place)));
}

/** What the subjects of a bucket's keys begin with. A mirror keeps its upstream's subjects unless it transforms them. */
export function keyPrefix(transport: Transport, { api, bucket }: BucketAddress): Promise<Result<string, StoreError>> {
  return runStoreOperation(transport, 'read', async (native) => {
    const manager = await jetstream(native, api).jetstreamManager(false);
    const { mirror, retention } = (await manager.streams.info(`KV_${bucket}`)).config;
    // Keys are read with a consumer, which could otherwise remove them.
    if (retention !== RetentionPolicy.Limits) throw new Error('not a bucket, which has Limits retention');
    const upstream = mirror?.subject_transforms === undefined ? bucketOf(mirror?.name ?? '') : null;
    return `$KV.${upstream?.kind === 'keyValue' ? upstream.name : bucket}.`;
  });
}
