import { sha256 } from '@noble/hashes/sha2.js';
import type { Sha256 } from '#domain/base/files.ts';
import { urlSafeBase64 } from '#domain/buckets/object-entry.ts';
import { isRecord } from '#lib/is-record.ts';
import type { Result } from '#lib/result.ts';
import { runStoreOperation, type BucketAddress, type StoreError } from './account-stores.ts';
import { chunksIdOf, chunksSubject, entryFields } from './object-entries.ts';
import { readInOrder } from './ordered-consumer.ts';
import type { Transport } from './transport.ts';

/**
 * Downloads an object. `take` is called with each chunk and the object's size, and the next chunk waits for it. It
 * is whole if its size and digest are as its entry says. `null`: there is no such object.
 */
export function getObject(
  transport: Transport,
  place: BucketAddress,
  { entry }: { readonly entry: string },
  take: (chunk: Uint8Array, size: number) => Promise<void>,
  signal: AbortSignal,
  newHash: Sha256 = () => sha256.create(),
): Promise<Result<{ readonly info: unknown; readonly isWhole: boolean } | null, StoreError>> {
  return runStoreOperation(transport, place, 'read', async (client) => {
    const info = await entryFields(client, entry);
    if (info === null || info['deleted']) return null;
    const { options, digest, size } = info;
    if (isRecord(options) && options['link']) throw new Error('a link to another object');
    if (typeof digest !== 'string' || !digest.startsWith(digestType)) throw new Error('unknown digest type');
    const hash = newHash();
    let received = 0;
    const takeChunk = async ({ body: data }: { readonly body: Uint8Array }) => {
      received += data.byteLength;
      if (!Number.isInteger(size) || received > Number(size)) return false;
      hash.update(data);
      await take(data, Number(size));
      return true;
    };
    if (size !== 0) {
      const filter = chunksSubject(place.bucket, chunksIdOf(info));
      await readInOrder(client, { filter, start: 'all', take: takeChunk }, signal);
    }
    const isWhole = received === size && isDigest(digest.slice(digestType.length), hash.digest());
    if (!isWhole && (await entryFields(client, entry))?.['nuid'] !== info['nuid'])
      throw new Error('the object was replaced meanwhile');
    return { info, isWhole };
  });
}

const digestType = 'SHA-256=';

/** Clients write a digest in hex or in either alphabet of Base64, with or without padding. */
function isDigest(text: string, digest: Uint8Array): boolean {
  const plain = (base64: string) => base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return text.toLowerCase() === digest.toHex() || plain(text) === plain(urlSafeBase64(digest));
}
