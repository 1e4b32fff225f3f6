import type { JobUpdate } from '#domain/account/client-queries.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { OfferedBackup } from '#domain/actions/commands/command.ts';
import type { FileSink } from '#domain/base/files.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { readJob, startJob } from '#commands/account/job-ops.ts';
import type { PipelineDeps } from '#commands/deps.ts';

export interface TakenBackup {
  readonly file: OfferedBackup;
  readonly discard: () => Promise<void>;
}

/** Takes and verifies a backup, as a job that outlasts the page which has asked for the change. `null`: it has failed. */
export async function backUpFirst(
  deps: PipelineDeps,
  stream: StreamKey,
  service: QueryingPage['service'],
): Promise<TakenBackup | null> {
  let sink: FileSink | undefined;
  const page: QueryingPage = {
    closed: deps.signal,
    service: service && { ...service, openDownload: (source) => (sink = service.openDownload(source)) },
  };
  const job = await startJob(deps, { kind: 'backup', args: { stream, consumers: true, check: false } }, page);
  if (!job.ok) return null;
  let update: JobUpdate | null = null;
  do {
    const read = await readJob(deps, { job: job.value, after: update?.revision ?? 0 }, deps.signal, page);
    update = read.ok ? read.value : null;
  } while (update?.end === null);
  if (update?.report.kind !== 'backup') return null;
  const { name, content } = update.report;
  return content && { file: { name, content }, discard: async () => sink?.discard() };
}
