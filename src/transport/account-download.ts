import type { JetStreamClient, JsMsg } from 'nats.ws';
import type { Result } from '../lib/result';
import { rawInfo, storeAt, unlessStalled, type Upload } from './account-objects';
import { jetstream, runStoreOperation, type BucketAddress, type StoreFault } from './account-stores';
import type { Transport } from './transport';

/**
 * Downloads an object. `take` is called with each chunk and the object's size, and the next chunk waits for it. The
 * digest is verified by the time this resolves. `null`: there is no such object.
 */
export function getObject(
  transport: Transport,
  { api, bucket }: BucketAddress,
  { entry, name }: Pick<Upload, 'entry' | 'name'>,
  take: (chunk: Uint8Array, size: number) => Promise<void>,
  signal: AbortSignal,
): Promise<Result<{ readonly info: unknown } | null, StoreFault>> {
  return runStoreOperation(transport, 'read', async (native) => {
    const client = jetstream(native, api);
    const objects = await storeAt(client, bucket, entry);
    const found = await objects.info(name);
    if (found === null || found.deleted) return null;
    // The library would create the linked bucket if it did not exist.
    if (found.options?.link) throw new Error('a link to another object');
    interceptChunks(client, (chunk) => take(chunk, found.size), signal);
    const object = await objects.get(name);
    if (object === null) return null;
    // This reports the same failure as the data stream.
    object.error.catch(() => undefined);
    const reader = object.data.getReader();
    for (;;) {
      const next = await unlessStalled(reader.read(), signal);
      if (next === null) {
        void reader.cancel();
        throw new Error('the download stood still');
      }
      if (next.done) return { info: rawInfo(object.info) };
    }
  });
}

/**
 * The library's data stream buffers without limit. Taking each chunk before the library sees it also delays its
 * responses to flow control, so the server sends no faster than the chunks are stored.
 */
function interceptChunks(
  client: JetStreamClient,
  take: (chunk: Uint8Array) => Promise<void>,
  signal: AbortSignal,
): void {
  // oxlint-disable-next-line typescript/no-deprecated
  const subscribe = client.subscribe.bind(client);
  Object.assign(client, {
    async subscribe(...args: Parameters<typeof subscribe>) {
      // oxlint-disable-next-line typescript/no-deprecated
      const subscription = await subscribe(...args);
      return {
        unsubscribe: () => subscription.unsubscribe(),
        async *[Symbol.asyncIterator](): AsyncGenerator<JsMsg> {
          for await (const message of subscription) {
            if (signal.aborted) return;
            await take(message.data);
            yield message;
          }
        },
      };
    },
  });
}
