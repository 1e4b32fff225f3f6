import type { Count } from '../base/count';
import type { FileSource } from '../base/files';
import type { StreamKey } from '../base/ids';
import type { BackupArgs, BackupReport, RestoreArgs, RestoreReport } from '../backups/backup';
import type { KeysReport, TransferReport } from '../buckets/buckets';
import type { SubjectWatchArgs, SubjectWatchReport } from '../live-subjects/watch';
import type { PublishManyArgs, PublishManyReport } from '../publishing/publish';
import type { AccountQueryFailure } from './queries';

export interface BucketArgs {
  /** The bucket's stream. */
  readonly stream: StreamKey;
}

export interface KeyArgs extends BucketArgs {
  readonly key: string;
}

/** `revision`: the key's expected revision; 0: it must not exist; `null`: any. */
export interface KeyWriteArgs extends KeyArgs {
  readonly write:
    | { readonly kind: 'put'; readonly value: Uint8Array; readonly revision: Count | null }
    | { readonly kind: 'delete' | 'purge'; readonly revision: Count | null };
}

/** A job, which runs until it finishes, is stopped, or loses its connection or its page. */
export type JobRequest =
  | { readonly kind: 'publishMany'; readonly args: PublishManyArgs }
  | { readonly kind: 'keys'; readonly args: BucketArgs & { readonly filter: string } }
  | { readonly kind: 'watch'; readonly args: SubjectWatchArgs }
  | { readonly kind: 'upload'; readonly args: BucketArgs & UploadArgs }
  | { readonly kind: 'download'; readonly args: BucketArgs & { readonly entry: string; readonly name: string } }
  | { readonly kind: 'backup'; readonly args: BackupArgs }
  | { readonly kind: 'restore'; readonly args: RestoreArgs };

export interface UploadArgs {
  readonly name: string;
  readonly description: string;
  readonly content: FileSource;
  /** The revision of the object of this name that it may replace, which purges that object's chunks. */
  readonly replaces?: Count;
}

export type JobId = number;
export type JobReport =
  | PublishManyReport
  | KeysReport
  | SubjectWatchReport
  | TransferReport
  | BackupReport
  | RestoreReport;

/** A job's progress. */
export interface JobUpdate {
  /** Pass this back as `after`. */
  readonly revision: number;
  readonly report: JobReport;
  /** `null` while the job runs. */
  readonly end: JobEnd | null;
}

export type JobEnd =
  | { readonly kind: 'done' }
  | { readonly kind: 'stopped' }
  | { readonly kind: 'failed'; readonly failure: AccountQueryFailure };
