import { open, rm, type FileHandle } from 'node:fs/promises';
import type { DownloadLink, FileSink, SinkFault } from '#domain/base/files.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { causeOf, errorCode, fileMode } from '#service/state/files.ts';

export interface DiskSinkOptions {
  readonly path: string;
  /** Whether this many more bytes may be written. */
  readonly makeRoom: (bytes: number) => Promise<boolean>;
  /** Takes over the finished file. `size` includes the head. */
  readonly offer: (head: Uint8Array, size: number) => DownloadLink;
  readonly warn: (text: string) => void;
}

/** Writes one download to a file that only the service's user can read. */
export class DiskSink implements FileSink {
  #handle: FileHandle | null = null;
  #size = 0;
  #last: Promise<Result<null, SinkFault>> = Promise.resolve(ok(null));

  constructor(private readonly options: DiskSinkOptions) {}

  write(bytes: Uint8Array): Promise<Result<null, SinkFault>> {
    this.#last = this.#last.then((before) => (before.ok ? this.#append(bytes) : before));
    return this.#last;
  }

  async finish(head = new Uint8Array()): Promise<Result<DownloadLink, SinkFault>> {
    // An empty object needs a file too.
    const written = await this.write(new Uint8Array());
    if (!written.ok) return written;
    try {
      await this.#handle?.close();
    } catch (error) {
      return err(this.#faultOf(error));
    }
    return ok(this.options.offer(head, head.byteLength + this.#size));
  }

  async discard(): Promise<void> {
    const writing = this.#last;
    // A late write must not create the file again.
    this.#last = Promise.resolve(err('diskFailed'));
    await writing;
    await this.#handle?.close().catch(() => undefined);
    await removeDownload(this.options.path, this.options.warn);
  }

  async #append(bytes: Uint8Array): Promise<Result<null, SinkFault>> {
    try {
      if (!(await this.options.makeRoom(bytes.byteLength))) return err('diskFull');
      this.#handle ??= await open(this.options.path, 'ax', fileMode);
      await this.#handle.appendFile(bytes);
      this.#size += bytes.byteLength;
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
