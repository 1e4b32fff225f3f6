import type { Count } from '#domain/base/count.ts';
import type { FileSource } from '#domain/base/files.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { BackupArgs, BackupReport, RestoreArgs, RestoreReport } from '#domain/backups/backup.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { KeysReport, TransferReport } from '#domain/buckets/buckets.ts';
import type { SubjectWatchArgs, SubjectWatchReport } from '#domain/live-subjects/watch.ts';
import type { PublishManyArgs, PublishManyReport } from '#domain/publishing/publish.ts';
import type { AccountQueryError } from './queries.ts';

export interface BucketArgs {
  /** The bucket's stream. */
  readonly stream: StreamKey;
}

export interface KeyArgs extends BucketArgs {
  readonly key: string;
}

/** `revision`: the key's expected revision; 0: it must not exist; `null`: any. */
export interface KeyWriteArgs extends KeyArgs {
  /** When the revision that the person has seen was written. */
  readonly seenAt?: ServerMs;
  readonly write:
    /** `revision` 0: the key must have no value. `ttl` applies unless the key's value has one, which is kept. */
    | { readonly kind: 'put'; readonly value: Uint8Array; readonly revision: Count | null; readonly ttl?: string }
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
  /** That object's time. */
  readonly modified?: string;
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
  | { readonly kind: 'failed'; readonly failure: AccountQueryError };
