import type { JobId, JobRequest, JobUpdate } from '../../domain/account/queries/client-queries';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { ok, type Result } from '../../lib/result';
import type { PipelineDeps } from '../deps';
import { backupJob } from './backup';
import { Jobs, type JobStarter } from './jobs';
import { keysJob } from './keys';
import { downloadJob } from './objects';
import { publishMany } from './publish';
import { restoreJob } from './restore';
import { uploadJob } from './upload';

/** The jobs of each session. They end with the connections they use. */
const sessions = new WeakMap<PipelineDeps, Jobs>();

function jobsOf(deps: PipelineDeps): Jobs {
  const jobs = sessions.get(deps) ?? new Jobs(deps.clock);
  sessions.set(deps, jobs);
  return jobs;
}

export function startJob(deps: PipelineDeps, order: JobRequest): Result<JobId, AccountQueryFailure> {
  const begin = beginOf(deps, order);
  return begin.ok ? ok(jobsOf(deps).start(begin.value)) : begin;
}

export async function readJob(
  deps: PipelineDeps,
  { job, after }: { readonly job: JobId; readonly after: number },
  signal: AbortSignal,
): Promise<Result<JobUpdate | null, AccountQueryFailure>> {
  return ok(await jobsOf(deps).read(job, after, signal));
}

export function stopJob(deps: PipelineDeps, job: JobId): Result<null, AccountQueryFailure> {
  jobsOf(deps).stop(job);
  return ok(null);
}

function beginOf(deps: PipelineDeps, order: JobRequest): Result<JobStarter, AccountQueryFailure> {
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
