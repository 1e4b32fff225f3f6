import type { DurationMs } from '#domain/base/time.ts';
import { systemClock } from '#engine/system-clock.ts';
import { ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { serviceClient, type AskService } from '#service/api/client.ts';
import { incidentBody, pageOf, verdictBody, type IncidentBody } from '#service/api/schemas.ts';
import { stillJudging, unknownVerdict } from '#service/api/verdict.ts';
import type { ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { durationFlag, withDeadline, type TaskContext } from '#service/task.ts';
import { checkReport, checkText, type CheckReport } from './report.ts';
import { singleLook } from './single-look.ts';

/** Those of Nagios. */
export const checkCodes = { good: 0, warning: 1, critical: 2, unknown: 3 } as const;

const askEvery: DurationMs = 1000;

/** `conclave check`. Resolves with the exit code: whatever keeps it from judging is "unknown". */
export async function runCheckCommand(flags: ServiceFlags, context: TaskContext): Promise<number> {
  const timeout = durationFlag(flags, 'timeout', '45s');
  const check = flags.service === undefined ? singleLook : askService;
  const result = timeout.ok
    ? await check(flags, { ...context, signal: withDeadline(context.signal, timeout.value) })
    : timeout;
  const report = result.ok ? result.value : checkReport(unknownVerdict(result.error.problem, result.error.next), []);
  context.terminal.say(flags.json === true ? JSON.stringify(report, null, 2) : checkText(report));
  return checkCodes[report.status];
}

async function askService(
  flags: ServiceFlags,
  { env, signal }: TaskContext,
): Promise<Result<CheckReport, StartFailure>> {
  const client = serviceClient(flags, env);
  if (!client.ok) return client;
  for (;;) {
    const report = await readReport(client.value, signal);
    // The service has just started, or has not served this tenant lately.
    if (!report.ok || !report.value.notJudged.includes(stillJudging)) return report;
    await sleep(systemClock(), askEvery, signal);
    if (signal.aborted) return report;
  }
}

async function readReport(ask: AskService, signal: AbortSignal): Promise<Result<CheckReport, StartFailure>> {
  const verdict = await ask('/verdict', verdictBody, { signal });
  if (!verdict.ok) return verdict;
  const incidents: IncidentBody[] = [];
  for (let query = ''; ;) {
    const page = await ask(`/incidents?limit=1000${query}`, pageOf(incidentBody), { signal });
    if (!page.ok) return verdict.value.status === 'unknown' ? ok(checkReport(verdict.value, [])) : page;
    incidents.push(...page.value.items);
    if (page.value.next === null) return ok(checkReport(verdict.value, incidents));
    query = `&cursor=${page.value.next}`;
  }
}
