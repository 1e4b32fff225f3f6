import { randomUUID } from 'node:crypto';
import { statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { Clock } from '#domain/base/clock.ts';
import type { DownloadLink, FileSink } from '#domain/base/files.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { causeOf, createFolder } from '#service/state/files.ts';
import { newAddress } from './addresses.ts';
import { DiskSink, removeDownload } from './disk-sink.ts';

/** How long a finished download can be saved (ms). */
const keptFor: DurationMs = 60 * 60_000;
/** Downloads leave this much of the disk free, so that the audit log and the history can still be written (bytes). */
export const reservedBytes = 64 * 1024 * 1024;

/** A finished download. Its content is `head`, followed by the file at `path`. */
export interface KeptDownload {
  /** The `holderKey` of the person who started it. Nobody else can save it. */
  readonly owner: string;
  readonly path: string;
  readonly head: Uint8Array;
  readonly size: number;
  /** A browser has received all of it, so it may make way for a new one. */
  isSaved: boolean;
  /** Called when a browser first asks for it; `null` from then on. */
  onFetch: (() => void) | null;
  readonly cancelExpiry: () => void;
}

export interface DownloadsOptions {
  readonly folder: string;
  readonly clock: Pick<Clock, 'after'>;
  readonly warn: (text: string) => void;
  readonly freeBytes?: (folder: string) => Promise<number>;
}

/** The objects and backups that wait on disk for a browser to save them. None outlives the service. */
export class Downloads {
  /** By address, oldest first. */
  readonly #kept = new Map<string, KeptDownload>();
  #isClosed = false;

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
    return new DiskSink({
      path,
      makeRoom: (bytes) => this.#makeRoom(bytes),
      offer: (head, size) => this.#offer({ owner, path, head, size, onFetch }),
      warn: this.options.warn,
    });
  }

  at(address: string, person: string): KeptDownload | undefined {
    const download = this.#kept.get(address);
    return download?.owner === person ? download : undefined;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const { cancelExpiry } of this.#kept.values()) cancelExpiry();
    this.#kept.clear();
    await removeDownload(this.options.folder, this.options.warn);
  }

  #offer(download: Omit<KeptDownload, 'isSaved' | 'cancelExpiry'>): DownloadLink {
    const address = newAddress();
    const cancelExpiry = this.options.clock.after(keptFor, () => void this.#remove(address));
    this.#kept.set(address, { ...download, isSaved: false, cancelExpiry });
    return { address, size: download.size };
  }

  async #makeRoom(bytes: number): Promise<boolean> {
    const { folder, freeBytes = freeOnDisk } = this.options;
    // The disk may have been full or read-only at the start.
    if (!this.#isClosed) await createFolder(folder);
    while ((await freeBytes(folder)) - bytes < reservedBytes) {
      const [oldest] = [...this.#kept].find(([, { isSaved }]) => isSaved) ?? [];
      if (oldest === undefined) return false;
      await this.#remove(oldest);
    }
    return true;
  }

  async #remove(address: string): Promise<void> {
    const download = this.#kept.get(address);
    if (download === undefined) return;
    this.#kept.delete(address);
    download.cancelExpiry();
    await removeDownload(download.path, this.options.warn);
  }
}

async function freeOnDisk(folder: string): Promise<number> {
  const { bavail, bsize } = await statfs(folder);
  return bavail * bsize;
}
