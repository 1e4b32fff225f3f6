import type { Command, Outcome, Plan } from '../../actions/commands/command';
import type { StreamTotals } from '../../actions/commands/stream-totals';
import type { StreamKey } from '../../base/ids';
import type { ServerMs } from '../../base/time';
import type { UnknownField } from '../../config/schema/read';
import type { StreamConfig } from '../../config/stream/fields';
import type { ArchiveContents, ArchiveFault, ArchiveFormat } from './archive-reader';
import type { RestoreLeftovers } from './restore-leftovers';

/**
 * The two files of a backup, as the `nats` tool names them in its folder. From 0.5 on it calls data of 2.15 `stream.arc.s2`, and
 * takes them under either name; earlier ones look for this name alone.
 */
export const backupJsonFile = 'backup.json';
export const dataFile = 'stream.tar.s2';

/** Bytes of a backup that a browser is given to keep or read: it holds the file on disk, within a part of what is free there. */
export const maxBackupBytes = 4 * 1024 ** 3;
/** Bytes of `backup.json`: a configuration with as many subjects as a request holds. */
export const maxBackupJsonBytes = 1024 * 1024;

/** Name of the one file that holds both, such as `ORDERS-20261121T183000Z.tar`. */
export function backupName(stream: string, at: Date): string {
  return `${stream.replace(/[^\w.-]+/g, '-')}-${at.toISOString().replace(/[-:]|\.\d+/g, '')}.tar`;
}

export interface BackupArgs {
  readonly stream: StreamKey;
  readonly consumers: boolean;
  /** All checksums of the stream are checked before anything is sent (`jsck`); from 2.15 on they always are, while it is read. */
  readonly check: boolean;
}

/** Why a backup was not made, or a file is none, beyond the failures of any question. */
export type BackupFault =
  | ArchiveFault
  /** Something of the transfer was lost on its way. */
  | 'gap'
  /** Nothing more came. */
  | 'stalled'
  /** No file of a backup in it. */
  | 'nothing'
  /** No `backup.json` in it. */
  | 'noDescription'
  /** `backup.json` cannot be read. */
  | 'notDescription'
  /** No data in it. */
  | 'noData'
  /** Files of several backups, which cannot be told apart. */
  | 'mixed'
  /** The tool did not come to the end of it. */
  | 'unfinished'
  /** Compressed as a whole. */
  | 'packed'
  /** Beyond `mostBackup`. */
  | 'tooLarge'
  /** The file ends before its end. */
  | 'cut'
  /** It cannot be read from the disk (any more). */
  | 'unreadable';

export interface BackupReport {
  readonly kind: 'backup';
  /** `asking`: the server looks at the stream, and has not said anything yet. */
  readonly stage: 'asking' | 'receiving' | 'done';
  /** Bytes that came, packed. */
  readonly bytes: number;
  /** The same unpacked, to be held against `holding.bytes`. */
  readonly unpacked: number;
  /** What the stream holds, by the server's word at the beginning; `null`: not yet told. */
  readonly holding: StreamTotals | null;
  readonly contents: ArchiveContents | null;
  readonly fault: BackupFault | null;
  readonly name: string;
  /** At the end: the file. */
  readonly content: Blob | null;
}

/** A file as somebody chose it. */
export interface ChosenFile {
  /** With the folders that it is in, where a folder was chosen. */
  readonly name: string;
  readonly content: Blob;
}

/** What belongs to one backup. */
export interface BackupFolder {
  readonly name: string;
  readonly files: readonly ChosenFile[];
}

/** What a chosen backup says of itself. */
export interface BackupFacts {
  readonly config: StreamConfig;
  /** Fields that this console does not know: they are sent back, too. */
  readonly unknown: readonly UnknownField[];
  readonly holding: StreamTotals;
  /** The whole state, as JSON: a server wants it back with the request. */
  readonly state: string;
  readonly firstTime: ServerMs | null;
  readonly lastTime: ServerMs | null;
  readonly format: ArchiveFormat;
  /** Bytes of the data, packed. */
  readonly size: number;
}

export interface BackupQueries {
  /** Reads the description and the beginning of the data. No server is asked. */
  readonly readBackup: {
    readonly args: { readonly files: readonly ChosenFile[] };
    readonly value:
      | { readonly facts: BackupFacts }
      /** One of them is to be chosen: such as the folders of the streams of an account. */
      | { readonly several: readonly BackupFolder[] }
      | { readonly fault: BackupFault };
  };
}

/** What is there of a restore that was written down without an end. */
export interface RestoreLeftoverQueries {
  readonly restoreRemains: {
    readonly args: { readonly command: Extract<Command, { kind: 'streamRestore' }> };
    readonly value: RestoreLeftovers;
  };
  /** Frees a name that servers keep without a stream. */
  readonly freeRestoredName: { readonly args: RestoreLeftoverQueries['restoreRemains']['args']; readonly value: null };
}

export interface RestoreArgs {
  /** Of a `streamRestore`, as it was agreed to. */
  readonly plan: Plan;
  readonly files: readonly ChosenFile[];
}

export interface RestoreReport {
  readonly kind: 'restore';
  /** What it comes back as. */
  readonly stream: StreamKey;
  /**
   * `checking`: the file is read to its end. `sending`. `restoring`: the server has all of it. `looking`: what came of it is
   * read. `removing`: what was restored before it ended is taken away. `done`.
   */
  readonly stage: 'checking' | 'sending' | 'restoring' | 'looking' | 'removing' | 'done';
  /** Bytes of the present stage, packed, of `size`. */
  readonly bytes: number;
  readonly size: number;
  /** What is to come back. */
  readonly expected: StreamTotals | null;
  /** What the stream holds now, by its leader's word. */
  readonly found: StreamTotals | null;
  readonly fault: BackupFault | null;
  /** `null`: nothing was asked of a server. */
  readonly outcome: Outcome | null;
  /** What is left of a restore that did not come to its end; `null`: it did, or was refused at once. */
  readonly left: 'nothing' | 'removed' | 'there' | 'unknown' | null;
}
