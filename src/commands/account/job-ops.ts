import type { JobId, JobReport, JobRequest, JobUpdate } from '#domain/account/client-queries.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { RunDriver } from '#domain/runs/run.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { backupJob } from '#commands/backups/backup.ts';
import { leaseFor, memoryFor, overContentLink } from './content-access.ts';
import { downloadJob } from '#commands/buckets/download.ts';
import { Jobs, type JobStarter } from './jobs.ts';
import { keysJob } from '#commands/buckets/keys-job.ts';
import { watchJob } from '#commands/live-subjects/watch-job.ts';
import { publishMany, seriesWindow } from '#commands/publishing/series.ts';
import { restoreJob } from '#commands/backups/restore.ts';
import { batchBytes } from '#commands/messages/scan-forward.ts';
import { uploadJob } from '#commands/buckets/upload.ts';

/** The jobs of each page. No page can read or stop those of another. */
const pages = new WeakMap<QueryingPage, Jobs>();

function jobsOf(deps: PipelineDeps, page: QueryingPage): Jobs {
  const jobs = pages.get(page) ?? new Jobs(deps.clock, page.closed);
  pages.set(page, jobs);
  return jobs;
}

export async function startJob(deps: PipelineDeps, order: JobRequest, page: QueryingPage): Queried<JobId> {
  const apart = order.kind === 'restore' ? ok(deps) : await overContentLink(deps, order.args);
  if (!apart.ok) return apart;
  const begin = await beginOf(apart.value, order, page);
  if (page.closed.aborted) return err({ kind: 'aborted' });
  if (!begin.ok) return begin;
  const lease = order.kind === 'restore' ? null : leaseFor(deps, page, order.args);
  const refusal = lease?.grow(memoryFor(windowOf(order)));
  if (refusal) {
    lease?.release();
    return err(refusal);
  }
  const { person = null, tenant } = page.service ?? {};
  const list = (driver: RunDriver, report: JobReport) => {
    const stream = 'stream' in order.args ? order.args.stream : 'stream' in report && report.stream;
    // Watching keys or a subject is no work, and ends with its screen.
    if (order.kind === 'keys' || order.kind === 'watch' || !stream) return;
    const head = { account: streamPlace(stream).account, person, byTenant: tenant !== undefined };
    deps.listRun?.({ ...head, task: { kind: order.kind, stream }, startedAt: deps.clock.now() }, driver);
  };
  const job = jobsOf(deps, page).start(begin.value, list, lease?.turn);
  void lastUpdate(page, job).then(lease?.release);
  return ok(job);
}

/** The bytes that a job has on their way at one time. A list of keys pays for its rows as it grows. */
function windowOf(order: JobRequest): number {
  if (order.kind === 'keys') return 0;
  return order.kind === 'publishMany' ? seriesWindow(order.args).bytes : batchBytes;
}

export async function readJob(
  deps: PipelineDeps,
  { job, after }: { readonly job: JobId; readonly after: number },
  signal: AbortSignal,
  page: QueryingPage,
): Queried<JobUpdate | null> {
  return ok(await jobsOf(deps, page).read(job, after, signal));
}

export function stopJob(deps: PipelineDeps, job: JobId, page: QueryingPage): Result<null, AccountQueryError> {
  jobsOf(deps, page).stop(job);
  return ok(null);
}

export async function lastUpdate(page: QueryingPage, job: JobId): Promise<JobUpdate | null> {
  return (await pages.get(page)?.lastUpdate(job)) ?? null;
}

async function beginOf(deps: PipelineDeps, order: JobRequest, page: QueryingPage): Queried<JobStarter> {
  switch (order.kind) {
    case 'publishMany':
      return publishMany(deps, order.args, page);
    case 'keys':
      return keysJob(deps, order.args, page);
    case 'watch':
      return watchJob(deps, order.args, page);
    case 'upload':
      return uploadJob(deps, order.args);
    case 'download':
      return downloadJob(deps, order.args, page);
    case 'backup':
      return backupJob(deps, order.args, page);
    case 'restore':
      return restoreJob(deps, order.args);
  }
}
