import type { JobId, JobNews, JobOrder } from '../../domain/account/queries/client-ops';
import type { InsideFailure } from '../../domain/account/queries/ops';
import { ok, type Result } from '../../lib/result';
import type { PipelineDeps } from '../deps';
import { backupJob } from './backup';
import { Jobs, type JobStarter } from './jobs';
import { keysJob } from './keys';
import { downloadJob } from './objects';
import { publishMany } from './publish';
import { restoreJob } from './restore';
import { uploadJob } from './upload';

/** The jobs of each session. They end with the connections that they go over. */
const sessions = new WeakMap<PipelineDeps, Jobs>();

function jobsOf(deps: PipelineDeps): Jobs {
  const jobs = sessions.get(deps) ?? new Jobs(deps.clock);
  sessions.set(deps, jobs);
  return jobs;
}

export function startJob(deps: PipelineDeps, order: JobOrder): Result<JobId, InsideFailure> {
  const begin = beginOf(deps, order);
  return begin.ok ? ok(jobsOf(deps).start(begin.value)) : begin;
}

export async function readJob(
  deps: PipelineDeps,
  { job, after }: { readonly job: JobId; readonly after: number },
  signal: AbortSignal,
): Promise<Result<JobNews | null, InsideFailure>> {
  return ok(await jobsOf(deps).read(job, after, signal));
}

export function stopJob(deps: PipelineDeps, job: JobId): Result<null, InsideFailure> {
  jobsOf(deps).stop(job);
  return ok(null);
}

function beginOf(deps: PipelineDeps, order: JobOrder): Result<JobStarter, InsideFailure> {
  switch (order.kind) {
    case 'publishMany':
      return publishMany(deps, order.args);
    case 'keys':
      return keysJob(deps, order.args);
    case 'upload':
      return uploadJob(deps, order.args);
    case 'download':
      return downloadJob(deps, order.args);
    case 'backup':
      return backupJob(deps, order.args);
    case 'restore':
      return restoreJob(deps, order.args);
  }
}
