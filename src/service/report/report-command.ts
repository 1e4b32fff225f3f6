import { access, constants, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { DurationMs } from '#domain/base/time.ts';
import { systemClock } from '#engine/system-clock.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { englishTranslator } from '#text/english.ts';
import { reportDocument, type ReportDocument } from '#text/report/report-document.ts';
import { reportFile } from '#text/report/report-file.ts';
import { reportSummary } from '#text/report/report-items.ts';
import type { Translate } from '#text/translator.ts';
import { serviceClient } from '#service/api/client.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { judgeCluster, watchCluster } from '#service/look/judge-cluster.ts';
import { lookAtCluster } from '#service/passing-session.ts';
import { errorCode } from '#service/state/files.ts';
import { durationFlag, withDeadline, type TaskContext } from '#service/task.ts';
import { reportOfView } from './report-of-view.ts';

const askEvery: Readonly<Record<'service' | 'session', DurationMs>> = { service: 2000, session: 100 };

type ReadReport = Result<ReportDocument, StartFailure>;

/** `conclave report`. The report goes to `--output` or to standard output, and its summary to standard error. */
export async function runReportCommand(
  flags: ServiceFlags,
  context: TaskContext,
): Promise<Result<number, StartFailure>> {
  const { output, json, service } = flags;
  const [timeout, watch] = [durationFlag(flags, 'timeout', '90s'), durationFlag(flags, 'for', '1s')];
  if (!timeout.ok) return timeout;
  if (!watch.ok) return watch;
  if (service !== undefined && flags.for !== undefined)
    return err({ problem: '--for does not go with --service.', next: 'The service watches all the time.' });
  // Not only after minutes of watching.
  const writable = output === undefined ? ok(null) : await inOutput(access(dirname(output), constants.W_OK));
  if (!writable.ok) return writable;

  const t = englishTranslator();
  const task = { ...context, signal: withDeadline(context.signal, timeout.value + watch.value) };
  const report = await (service === undefined ? fromCluster(t, flags, task, watch.value) : fromService(flags, task));
  if (!report.ok) return report;
  const content = reportFile(t, report.value, json === true || /\.json$/i.test(output ?? '') ? 'json' : 'html');
  const written = output === undefined ? ok(process.stdout.write(content)) : await inOutput(writeFile(output, content));
  if (!written.ok) return written;
  context.terminal.warn(reportSummary(t, report.value.items));
  return ok(0);
}

function inOutput(work: Promise<void>): Promise<Result<null, StartFailure>> {
  return work.then(
    () => ok(null),
    (error: unknown) =>
      err({
        problem: `--output cannot be written (${errorCode(error)}).`,
        next: 'Name a file in a folder that exists.',
      }),
  );
}

async function fromService(flags: ServiceFlags, { env, signal }: TaskContext): Promise<ReadReport> {
  const client = serviceClient(flags, env);
  if (!client.ok) return client;
  const path = flags['replace-names'] === true ? '/report?names=replaced' : '/report';
  return onceSettled(() => client.value(path, reportDocument, { signal }), askEvery.service, signal);
}

function fromCluster(t: Translate, flags: ServiceFlags, task: TaskContext, watch: DurationMs): Promise<ReadReport> {
  return lookAtCluster('report', flags, task, async (holder) => {
    const judgement = await (flags.for === undefined
      ? judgeCluster(holder, task)
      : sleep(holder.engine.clock, watch, task.signal).then(() => watchCluster(holder, task)));
    const read = (): ReadReport => {
      const report = reportOfView(t, judgement.view, flags['replace-names'] === true);
      return report ? ok(report) : err({ problem: 'The cluster could not be read in time.', next: 'Raise --timeout.' });
    };
    return onceSettled(read, askEvery.session, task.signal);
  });
}

/** When time runs out, the report says which items are still unchecked. */
async function onceSettled(
  read: () => ReadReport | Promise<ReadReport>,
  every: DurationMs,
  signal: AbortSignal,
): Promise<ReadReport> {
  for (;;) {
    const report = await read();
    if (!report.ok || report.value.settled) return report;
    await sleep(systemClock(), every, signal);
    if (signal.aborted) return report;
  }
}
