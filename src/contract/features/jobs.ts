import * as v from 'valibot';
import type { BackupArgs, RestoreArgs } from '#domain/backups/backup.ts';
import type { JobId, JobReport, JobRequest, JobUpdate } from '#domain/account/client-queries.ts';
import { nameOfEntry } from '#domain/buckets/object-entry.ts';
import { maxWatchDuration } from '#domain/live-subjects/watch.ts';
import { maxPublishCount, type PublishManyArgs } from '#domain/publishing/publish.ts';
import type { AuditedOperation, OperationTally } from '#domain/actions/audit/operation.ts';
import { confirmedPlan } from '#contract/arguments/command-reader.ts';
import {
  account,
  byKind,
  count,
  file,
  files,
  finite,
  shape,
  stream,
  text,
  upTo,
  whole,
} from '#contract/arguments/fields.ts';
import { limited } from '#contract/arguments/reading.ts';
import { failed, outcomeOfFailure, stopped, unconfirmed, type OperationEnding } from '#contract/audit-rule.ts';
import { mayRemove } from '#contract/command-rights.ts';
import { operation, typed } from '#contract/declare.ts';
import { jobAccess, mayStart } from '#contract/job-rights.ts';
import { publishedHeaders } from './publishing.ts';

type JobArgs<Kind extends JobRequest['kind']> = Extract<JobRequest, { readonly kind: Kind }>['args'];

const anyJob = byKind<JobRequest>({
  publishMany: {
    args: shape<PublishManyArgs>({
      stream,
      subject: text,
      body: v.string(),
      headers: publishedHeaders,
      id: v.nullable(v.string()),
      from: whole,
      count: upTo(maxPublishCount),
      every: finite,
    }),
  },
  keys: { args: shape<JobArgs<'keys'>>({ stream, filter: text }) },
  watch: { args: shape<JobArgs<'watch'>>({ account, subject: text, duration: upTo(maxWatchDuration) }) },
  upload: {
    args: shape<JobArgs<'upload'>>({
      stream,
      name: text,
      description: v.string(),
      content: file,
      replaces: v.exactOptional(limited(count, mayRemove)),
      modified: v.exactOptional(text),
    }),
  },
  download: { args: shape<JobArgs<'download'>>({ stream, entry: text, name: text }) },
  backup: { args: shape<BackupArgs>({ stream, consumers: v.boolean(), check: v.boolean() }) },
  restore: { args: shape<RestoreArgs>({ plan: confirmedPlan, files }) },
});

export const jobsContract = {
  'query:startJob': operation({
    access: jobAccess,
    args: limited(anyJob, (rights, { kind }) => mayStart(rights, kind)),
    value: typed<JobId>(),
    audit: { entry: jobEntry, end: async (job, _, endOfJob) => jobEnding(await endOfJob(job)) },
    tenant: { rate: 'changes' },
  }),
  /** Responds when there is an update newer than `after`, or after a few seconds. `null`: the job no longer exists. */
  'query:readJob': operation({
    access: jobAccess,
    args: v.object({ job: whole, after: whole }),
    value: typed<JobUpdate | null>(),
    audit: 'readsOnly',
  }),
  /** The job's own entry says that it was stopped. */
  'query:stopJob': operation({ access: jobAccess, args: whole, value: typed<null>(), audit: 'readsOnly' }),
};

function jobEntry({ kind, args }: JobRequest): AuditedOperation | null {
  switch (kind) {
    case 'publishMany':
      return { kind, stream: args.stream, item: args.subject };
    case 'upload':
      return { kind: 'objectUpload', stream: args.stream, item: args.name };
    case 'download':
      return { kind: 'objectRead', stream: args.stream, item: nameOfEntry(args.entry) };
    case 'backup':
      return { kind, stream: args.stream };
    case 'watch':
      return { kind: 'subjectWatch', account: args.account, item: args.subject };
    case 'keys':
    case 'restore':
      return null;
  }
}

function jobEnding(update: JobUpdate | null): OperationEnding {
  if (update?.end == null) return { outcome: stopped };
  const { end, report } = update;
  const tally = jobTally(report);
  // Stopping is the usual end of a watch.
  if (report.kind === 'watch' && end.kind === 'stopped') return { tally };
  if (end.kind !== 'done') return { tally, outcome: end.kind === 'stopped' ? stopped : outcomeOfFailure(end.failure) };
  if (report.kind !== 'publishMany' || report.stored === report.sent) return { tally };
  return { tally, outcome: report.unknown > 0 ? unconfirmed : failed('notAllStored') };
}

function jobTally(report: JobReport): OperationTally {
  if (report.kind === 'publishMany') return { messages: report.stored - report.duplicates };
  if (report.kind === 'watch') return { messages: report.received - report.dropped - report.withheld };
  return 'bytes' in report ? { bytes: report.bytes } : {};
}
