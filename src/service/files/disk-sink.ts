import { open, rm, type FileHandle } from 'node:fs/promises';
import type { DownloadLink, FileSink, SinkFault } from '#domain/base/files.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { freePayload } from '#service/free-bytes.ts';
import { causeOf, errorCode, fileMode } from '#service/state/files.ts';

/** A file that is streamed goes to the disk, and on to the browser, in steps of this size. */
const batchBytes = 1024 * 1024;

export interface DiskSinkOptions {
  readonly path: string;
  /** Whether this many more bytes may be written. */
  readonly makeRoom: (bytes: number) => Promise<boolean>;
  /** Gives the file an address. `size` includes the head. */
  readonly offer: (head: Uint8Array, size: number) => DownloadLink;
  /** The file is finished or discarded. */
  readonly onEnd: (link: DownloadLink | null, isFinished: boolean) => void;
  readonly warn: (text: string) => void;
}

/** Writes one download to a file that only the service's user can read. A browser may follow it as it grows. */
export class DiskSink implements FileSink {
  #handle: FileHandle | null = null;
  #size = 0;
  #last: Promise<Result<null, SinkFault>> = Promise.resolve(ok(null));
  #waiting: Uint8Array[] = [];
  #waitingBytes = 0;
  #link: DownloadLink | null = null;
  #state: 'growing' | 'finished' | 'discarded' = 'growing';
  #change = Promise.withResolvers<null>();

  constructor(private readonly options: DiskSinkOptions) {}

  write(bytes: Uint8Array): Promise<Result<null, SinkFault>> {
    this.#waiting.push(bytes);
    this.#waitingBytes += bytes.byteLength;
    return this.#link !== null && this.#waitingBytes < batchBytes ? this.#last : this.#flush();
  }

  stream(size: number): DownloadLink {
    return (this.#link ??= this.options.offer(new Uint8Array(), size));
  }

  async finish(head = new Uint8Array()): Promise<Result<DownloadLink, SinkFault>> {
    // An empty object needs a file too.
    const written = await this.#flush();
    if (!written.ok) return written;
    try {
      await this.#handle?.close();
    } catch (error) {
      return err(this.#faultOf(error));
    }
    const link = (this.#link ??= this.options.offer(head, head.byteLength + this.#size));
    this.#end('finished');
    return ok(link);
  }

  async discard(): Promise<void> {
    const writing = this.#last;
    // A late write must not create the file again.
    this.#last = Promise.resolve(err('diskFailed'));
    this.#end('discarded');
    await writing;
    await this.#handle?.close().catch(() => undefined);
    await removeDownload(this.options.path, this.options.warn);
  }

  /**
   * Waits until a browser may have more than `sent` bytes of the file, and tells how many. It gets the last one only
   * of a finished file. `null`: the file will never be whole.
   */
  async readyBytes(sent: number): Promise<number | null> {
    while (this.#state === 'growing') {
      const ready = Math.min(this.#size, (this.#link?.size ?? 0) - 1);
      if (ready > sent) return ready;
      await this.#change.promise;
    }
    return this.#state === 'finished' ? this.#size : null;
  }

  #end(state: 'finished' | 'discarded'): void {
    this.#state = state;
    this.options.onEnd(this.#link, state === 'finished');
    this.#changed();
  }

  #changed(): void {
    this.#change.resolve(null);
    this.#change = Promise.withResolvers();
  }

  #flush(): Promise<Result<null, SinkFault>> {
    const [parts, size] = [this.#waiting, this.#waitingBytes];
    [this.#waiting, this.#waitingBytes] = [[], 0];
    this.#last = this.#last.then((before) => (before.ok ? this.#append(parts, size) : before));
    return this.#last;
  }

  async #append(parts: readonly Uint8Array[], size: number): Promise<Result<null, SinkFault>> {
    try {
      if (!(await this.options.makeRoom(size))) return err('diskFull');
      this.#handle ??= await open(this.options.path, 'ax', fileMode);
      // A write that fills the disk ends short, without an error.
      if ((await this.#handle.writev(parts)).bytesWritten < size) return err('diskFull');
      if (this.#link !== null) parts.forEach(freePayload);
      this.#size += size;
      this.#changed();
      return ok(null);
    } catch (error) {
      return err(this.#faultOf(error));
    }
  }

  #faultOf(error: unknown): SinkFault {
    if (errorCode(error) === 'ENOSPC' || errorCode(error) === 'EDQUOT') return 'diskFull';
    this.options.warn(`Cannot write ${this.options.path} (${causeOf(error)}). Check the disk and its permissions.`);
    return 'diskFailed';
  }
}

/** Removes a file or a folder. Never rejects. */
export async function removeDownload(path: string, warn: (text: string) => void): Promise<void> {
  try {
    await rm(path, { force: true, recursive: true });
  } catch (error) {
    warn(`Cannot remove ${path} (${causeOf(error)}). Remove it yourself: it holds data of the cluster.`);
  }
}
