import type { JetStreamClient, ObjectInfo, ObjectStore } from 'nats.ws';
import type { FileSource } from '../domain/base/files';
import type { DurationMs } from '../domain/base/time';
import type { Result } from '../lib/result';
import { jetstream, runStoreOperation, type BucketAddress, type StoreFault } from './account-stores';
import { isToken } from './subject';
import type { Transport } from './transport';

/** How long to wait for one chunk's acknowledgement when a large file has many (ms). */
const chunkTimeout: DurationMs = 60_000;
/** Maximum chunks awaiting acknowledgement. On its own, the library would send all of them at once. */
const maxUnacknowledged = 8;
/** Bytes per file read. */
const readSize = 256 * 1024;
/** A download that stalls for this long (ms) will not resume. */
const stallTimeout: DurationMs = 20_000;

/**
 * More replicas than any server allows, so that opening a missing store cannot create it.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/stream.go#L711
 */
const preventCreation = { replicas: 99 };

/** Opens an existing object store for access to `entry` only. */
export async function storeAt(client: JetStreamClient, bucket: string, entry: string): Promise<ObjectStore> {
  const store = await client.views.os(bucket, { ...preventCreation });
  // The library's own encoding of an entry's subject fails for names outside Latin-1, and other clients cannot find
  // what it writes.
  return Object.assign(store, { _metaSubject: () => entrySubject(bucket, entry) });
}

/** Subject of one object's entry, or of all with `>`. */
export const entrySubject = (bucket: string, entry: string) => `$O.${bucket}.M.${entry}`;

/** Subject of one object's chunks, or of all with `*`. */
export const chunksSubject = (bucket: string, chunks: string) => `$O.${bucket}.C.${chunks}`;

export interface Upload {
  readonly entry: string;
  readonly name: string;
  readonly description: string;
  readonly content: FileSource;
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

/** Uploads a file. Resolves with the store's info about the object. */
export function putObject(
  transport: Transport,
  { api, bucket }: BucketAddress,
  { entry, name, description, content }: Upload,
  { begun, acknowledged }: UploadListener,
  signal: AbortSignal,
): Promise<Result<unknown, StoreFault>> {
  return runStoreOperation(transport, 'change', async (native) => {
    const client = jetstream(native, api);
    const acks = new UploadAcks(acknowledged);
    const own = new Set<string>();
    const publish = client.publish.bind(client);
    client.publish = (subject, data, options) => {
      if (subject.startsWith(chunksSubject(bucket, ''))) {
        own.add(subject);
        begun(subject);
      }
      return acks.follow(publish(subject, data, options), sizeOf(data));
    };
    preventChunkPurge(client, own);
    const objects = await storeAt(client, bucket, entry);
    assertOwnChunks(await objects.info(name));
    const put = await objects.put({ name, description }, chunksOf(content, acks, signal), { timeout: chunkTimeout });
    const stored = await objects.info(name);
    if (stored?.digest !== put.digest || stored.size !== content.size) {
      throw new Error('what the store has is not what was sent');
    }
    return rawInfo(stored);
  });
}

/**
 * The library purges its chunks on any failure, even if only the entry's acknowledgement was lost, which would leave an
 * object without chunks. Instead, the `begun` listener removes them once it knows that no entry refers to them.
 */
function preventChunkPurge(client: JetStreamClient, own: ReadonlySet<string>): void {
  const managerOf = client.jetstreamManager.bind(client);
  client.jetstreamManager = async (checkAPI) => {
    const manager = await managerOf(checkAPI);
    const purge = manager.streams.purge.bind(manager.streams);
    manager.streams.purge = (stream, options) =>
      own.has(options?.filter ?? '') ? Promise.resolve({ success: true, purged: 0 }) : purge(stream, options);
    return manager;
  };
}

/**
 * The library purges a replaced object's chunks by the id in its entry. Any client may have written that id, so it must
 * be a single token without wildcards. Links need not have one.
 */
function assertOwnChunks(info: ObjectInfo | null): void {
  const id: unknown = info?.nuid;
  if (id === undefined || (typeof id === 'string' && isToken(id))) return;
  throw new Error('the entry of the object names pieces that are not its own');
}

/** An object's raw info, still to be decoded: the library passes on whatever the store contains. */
export function rawInfo(info: object): unknown {
  return 'info' in info ? info.info : info;
}

/**
 * Tracks pending acknowledgements. The library checks them only after sending the whole file, but a failure must stop
 * it sooner.
 */
class UploadAcks {
  #bytes = 0;
  #waiting = 0;
  #failed: Error | null = null;
  #wake: () => void = () => undefined;

  constructor(private readonly acknowledged: (bytes: number) => void) {}

  follow<T>(ack: Promise<T>, size: number): Promise<T> {
    this.#waiting += 1;
    const over = () => {
      this.#waiting -= 1;
      this.#wake();
    };
    ack.then(
      () => {
        this.#bytes += size;
        this.acknowledged(this.#bytes);
        over();
      },
      (error: unknown) => {
        this.#failed ??= error instanceof Error ? error : new Error('not acknowledged');
        over();
      },
    );
    return ack;
  }

  /** Resolves when there is room for more chunks. Rejects if one was not acknowledged. */
  async room(): Promise<void> {
    while (this.#failed === null && this.#waiting >= maxUnacknowledged) {
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    if (this.#failed !== null) throw this.#failed;
  }

  /** Resolves when no chunks are in flight. */
  async settled(): Promise<void> {
    while (this.#waiting > 0) await new Promise<void>((resolve) => (this.#wake = resolve));
  }
}

function chunksOf(content: FileSource, acks: UploadAcks, signal: AbortSignal): ReadableStream<Uint8Array> {
  let at = 0;
  return new ReadableStream<Uint8Array>(
    {
      async pull(controller) {
        try {
          await acks.room();
          if (signal.aborted) throw new Error('stopped');
          if (at >= content.size) {
            controller.close();
            return;
          }
          const chunk = new Uint8Array(await content.slice(at, at + readSize).arrayBuffer());
          at += chunk.byteLength;
          controller.enqueue(chunk);
        } catch (error) {
          // The chunks sent so far are purged afterwards, so none may be stored after that.
          await acks.settled();
          throw error;
        }
      },
    },
    { highWaterMark: 0 },
  );
}

function sizeOf(data: Uint8Array | string | undefined): number {
  return typeof data === 'string' ? data.length : (data?.byteLength ?? 0);
}

/** `null`: timed out or aborted. */
export async function unlessStalled<T>(work: Promise<T>, signal: AbortSignal): Promise<T | null> {
  let cancel: () => void = () => undefined;
  const over = new Promise<null>((resolve) => {
    const end = () => resolve(null);
    const timer = setTimeout(end, stallTimeout);
    signal.addEventListener('abort', end);
    if (signal.aborted) end();
    cancel = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
    };
  });
  const first = await Promise.race([work, over]);
  cancel();
  return first;
}
