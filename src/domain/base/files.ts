import type { Result } from '#lib/result.ts';

/** The largest backup to save or read. The browser or the service keeps the file on disk. */
export const maxBackupBytes = 4 * 1024 ** 3;

/** A file that the user has chosen: a `Blob`, or in the service a stand-in that reads from the page's `Blob`. */
export interface FileSource {
  readonly size: number;
  slice(start: number, end: number): FileSource;
  /** Rejects if the file can no longer be read. */
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** A file on the service's disk. */
export interface DownloadLink {
  /** Relative to the page. */
  readonly address: string;
  readonly size: number;
}

/** A download or backup that the page can save. */
export type FinishedFile = Blob | DownloadLink;

/** Starts a SHA-256 hash. The service has its platform's, whereas a browser's takes no file in parts. */
export type Sha256 = () => { update(bytes: Uint8Array): unknown; digest(): Uint8Array };

/** Why the service could not store a download. */
export type SinkFault = 'diskFull' | 'diskFailed';

/** Collects a download or backup. Calls take effect in order, and after a fault all later ones report it too. */
export interface FileSink {
  /** Resolves once the bytes are stored, which paces the sender. */
  write(bytes: Uint8Array): Promise<Result<null, SinkFault>>;
  /**
   * In the service, lets a browser fetch a file of this size while the rest is written. Call it after a write. The
   * browser gets the last byte only after `finish`, so a file that is discarded never arrives whole. From now on,
   * the sink owns the bytes that it is given, and may store them later.
   */
  stream?(size: number): DownloadLink;
  /** `head` goes before everything that was written, for a format that starts with the size of its data. */
  finish(head?: Uint8Array<ArrayBuffer>): Promise<Result<FinishedFile, SinkFault>>;
  /** Frees what was written. */
  discard(): Promise<void>;
}
