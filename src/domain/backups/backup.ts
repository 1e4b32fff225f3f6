import type { ConfirmedPlan, Outcome } from '#domain/actions/commands/command.ts';
import type { StreamTotals } from '#domain/actions/commands/stream-totals.ts';
import type { FileSource, FinishedFile, SinkFault } from '#domain/base/files.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { UnknownField } from '#domain/config/schema/read.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { ArchiveContents, ArchiveFault, ArchiveFormat } from './archive-reader.ts';

/**
 * The two files in a `nats` CLI backup folder. From 0.5 on the CLI names 2.15 data `stream.arc.s2` but accepts either
 * name; earlier versions accept only this one.
 */
export const backupJsonFile = 'backup.json';
export const dataFile = 'stream.tar.s2';

/** Enough for a configuration with as many subjects as fit in a request. */
export const maxBackupJsonBytes = 1024 * 1024;

/** The name of the archive that holds both files, such as `ORDERS-20261121T183000Z.tar`. */
export function backupName(stream: string, at: Date): string {
  return `${stream}-${at.toISOString().replace(/[-:]|\.\d+/g, '')}.tar`;
}

export interface BackupArgs {
  readonly stream: StreamKey;
  readonly consumers: boolean;
  /**
   * Verify all of the stream's checksums before sending (`jsck`). From 2.15 on they are always verified while reading.
   */
  readonly check: boolean;
}

/** Why a backup failed or a file is not a valid backup, besides the general query failures. */
export type BackupFault =
  | ArchiveFault
  | SinkFault
  /** Part of the transfer was lost. */
  | 'gap'
  /** The transfer stopped making progress. */
  | 'stalled'
  /** A conversion or failover has closed the stream, is filling it, or holds its consumers. */
  | 'inHandover'
  /** Contains no backup files. */
  | 'nothing'
  /** `backup.json` is missing. */
  | 'noDescription'
  /** `backup.json` cannot be parsed. */
  | 'notDescription'
  /** The data file is missing. */
  | 'noData'
  /** Contains files from several backups that cannot be told apart. */
  | 'mixed'
  /** The CLI did not finish the backup. */
  | 'unfinished'
  /** The whole archive is compressed. */
  | 'packed'
  /** Larger than `maxBackupBytes`. */
  | 'tooLarge'
  /** The file is truncated. */
  | 'cut'
  /** The file cannot be read from disk, or no longer can. */
  | 'unreadable';

export interface BackupReport {
  readonly kind: 'backup';
  /** `asking`: the server is examining the stream and has not responded yet. */
  readonly stage: 'asking' | 'receiving' | 'done';
  /** Compressed bytes received. */
  readonly bytes: number;
  /** Decompressed bytes received, to compare with `holding.bytes`. */
  readonly unpacked: number;
  /** The stream's totals as the server reported them at the start; `null` until then. */
  readonly holding: StreamTotals | null;
  readonly contents: ArchiveContents | null;
  readonly fault: BackupFault | null;
  readonly name: string;
  /** The file, once finished. */
  readonly content: FinishedFile | null;
}

/** A file selected by the user. */
export interface ChosenFile {
  /** Includes the relative path if a folder was selected. */
  readonly name: string;
  readonly content: FileSource;
}

/** The files of one backup. */
export interface BackupFolder {
  readonly name: string;
  readonly files: readonly ChosenFile[];
}

/** The metadata of a selected backup. */
export interface BackupFacts {
  readonly config: StreamConfig;
  /** Fields that Conclave does not know; they are sent back too. */
  readonly unknown: readonly UnknownField[];
  readonly holding: StreamTotals;
  /** The full state as JSON, which the restore request must include. */
  readonly state: string;
  readonly firstTime: ServerMs | null;
  readonly lastTime: ServerMs | null;
  readonly format: ArchiveFormat;
  /** Compressed size of the data, in bytes. */
  readonly size: number;
}

export interface RestoreArgs {
  /** The confirmed `streamRestore` plan. */
  readonly plan: ConfirmedPlan;
  readonly files: readonly ChosenFile[];
}

export interface RestoreReport {
  readonly kind: 'restore';
  /** The stream that the backup is restored as. */
  readonly stream: StreamKey;
  /**
   * `checking`: verifying the whole file. `restoring`: the server has all the data. `looking`: verifying the result.
   * `removing`: deleting a partially restored stream.
   */
  readonly stage: 'checking' | 'sending' | 'restoring' | 'looking' | 'removing' | 'done';
  /** Compressed bytes processed in the current stage, out of `size`. */
  readonly bytes: number;
  readonly size: number;
  /** The totals that the backup should restore. */
  readonly expected: StreamTotals | null;
  /** The stream's current totals, as reported by its leader. */
  readonly found: StreamTotals | null;
  readonly fault: BackupFault | null;
  /** `null`: no request was sent. */
  readonly outcome: Outcome | null;
  /** What an incomplete restore left behind; `null` if it completed or was rejected immediately. */
  readonly left: 'nothing' | 'removed' | 'there' | 'unknown' | null;
}
