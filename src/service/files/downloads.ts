import { randomUUID } from 'node:crypto';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '#domain/base/clock.ts';
import type { FileSink } from '#domain/base/files.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { causeOf, createFolder } from '#service/state/files.ts';
import { newAddress } from './addresses.ts';
import { DiskSink, removeDownload } from './disk-sink.ts';

/** How long a finished download can be saved (ms). */
const keptFor: DurationMs = 60 * 60_000;
/** Downloads leave this much of the disk free, so that the audit log and the history can still be written (bytes). */
export const reservedBytes = 64 * 1024 * 1024;

/** The free space is measured again after this many bytes. */
const measureEvery = 8 * 1024 * 1024;

/** A download that has an address. Its content is `head`, followed by the file at `path`. */
export interface KeptDownload {
  /** The `holderKey` of the person who started it. Nobody else can save it. */
  readonly owner: string;
  readonly path: string;
  readonly head: Uint8Array;
  readonly size: number;
  readonly readyBytes: DiskSink['readyBytes'];
  /** A browser has received all of it, so it may make way for a new one. */
  isSaved: boolean;
  /** Called when a browser first asks for it; `null` from then on. */
  onFetch: (() => void) | null;
  cancelExpiry?: () => void;
}

export interface DownloadsOptions {
  readonly folder: string;
  readonly clock: Pick<Clock, 'after'>;
  readonly warn: (text: string) => void;
  readonly freeBytes?: (folder: string) => Promise<number>;
}

/**
 * The objects and backups on their way to a browser. The disk takes them as fast as the servers send, so a slow browser
 * holds neither the service's memory nor a server. None outlives the service.
 */
export class Downloads {
  /** By address, oldest first. */
  readonly #kept = new Map<string, KeptDownload>();
  #isClosed = false;
  /** Bytes that may be written before the disk is measured again. */
  #room = 0;

  private constructor(private readonly options: DownloadsOptions) {}

  /** Removes what a killed service has left behind. */
  static async open(options: DownloadsOptions): Promise<Downloads> {
    const { folder, warn } = options;
    await removeDownload(folder, warn);
    await createFolder(folder).catch((error: unknown) => {
      warn(`Cannot create ${folder} (${causeOf(error)}). Downloads and backups fail until it can be.`);
    });
    return new Downloads(options);
  }

  openDownload(owner: string, onFetch: KeptDownload['onFetch'] = null): FileSink {
    const path = join(this.options.folder, randomUUID());
    this.#room = 0;
    const sink: DiskSink = new DiskSink({
      path,
      makeRoom: (bytes) => this.#makeRoom(bytes),
      offer: (head, size) => {
        const address = newAddress();
        const readyBytes = (sent: number) => sink.readyBytes(sent);
        this.#kept.set(address, { owner, path, head, size, readyBytes, onFetch, isSaved: false });
        return { address, size };
      },
      onEnd: (link, isFinished) => link && this.#ended(link.address, isFinished),
      warn: this.options.warn,
    });
    return sink;
  }

  at(address: string, person: string): KeptDownload | undefined {
    const download = this.#kept.get(address);
    return download?.owner === person ? download : undefined;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { cancelExpiry } of this.#kept.values()) cancelExpiry?.();
    this.#kept.clear();
    await removeDownload(this.options.folder, this.options.warn);
  }

  #ended(address: string, isFinished: boolean): void {
    const download = this.#kept.get(address);
    if (!isFinished) this.#forget(address);
    else if (download) download.cancelExpiry = this.options.clock.after(keptFor, () => void this.#remove(address));
  }

  async #makeRoom(bytes: number): Promise<boolean> {
    this.#room -= bytes;
    if (this.#room > 0) return true;
    const { folder, freeBytes = freeOnDisk } = this.options;
    // The disk may have been full or read-only at the start.
    if (!this.#isClosed) await createFolder(folder);
    for (;;) {
      const room = (await freeBytes(folder)) - bytes - reservedBytes;
      this.#room = Math.min(room, measureEvery);
      if (room >= 0) return true;
      const [oldest] = [...this.#kept].find(([, { isSaved }]) => isSaved) ?? [];
      if (oldest === undefined) return false;
      await this.#remove(oldest);
    }
  }

  async #remove(address: string): Promise<void> {
    const download = this.#kept.get(address);
    this.#forget(address);
    if (download) await removeDownload(download.path, this.options.warn);
  }

  #forget(address: string): void {
    this.#kept.get(address)?.cancelExpiry?.();
    this.#kept.delete(address);
  }
}

async function freeOnDisk(folder: string): Promise<number> {
  const { bavail, bsize } = await statfs(folder);
  return bavail * bsize;
}
