import type { DurationMs } from '#domain/base/time.ts';
import { systemClock } from '#engine/system-clock.ts';
import { randomId } from '#lib/random-id.ts';
import { ok, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { literal } from '#text/literal.ts';
import { serviceClient, type ServiceFailure } from '#service/api/client.ts';
import { gateBody, type GateBody } from '#service/api/schemas.ts';
import type { MaintenanceCommand, ServiceFlags } from '#service/command-line.ts';
import type { StartFailure } from '#service/failure.ts';
import { durationFlag, withDeadline, type TaskContext } from '#service/task.ts';
import type { Terminal } from '#service/terminal.ts';
import { waiting } from './judge.ts';

const exitCodes = { done: 0, refused: 2, waiting: 3 } as const;
const askEvery: DurationMs = 1000;
const cancelTimeout: DurationMs = 5000;

/** `conclave maintenance`: asks the service's gate until it says yes or no. Resolves with the exit code. */
export async function runMaintenanceCommand(
  { step, server }: MaintenanceCommand,
  flags: ServiceFlags,
  { env, terminal, signal: stop }: TaskContext,
): Promise<Result<number, StartFailure>> {
  const client = serviceClient(flags, env);
  if (!client.ok) return client;
  const timeout = durationFlag(flags, 'timeout', '15m');
  if (!timeout.ok) return timeout;
  const period = durationFlag(flags, 'for', '1h');
  if (!period.ok) return period;
  const own = { server, holder: randomId() };
  const terms = {
    accept: flags.accept,
    acceptAll: flags['accept-all'],
    acceptElections: flags['accept-elections'],
    acceptMetaElection: flags['accept-meta-election'],
    seconds: Math.round(period.value / 1000),
  };
  const body = step === 'begin' ? { ...own, ...terms } : { server };
  const signal = withDeadline(stop, timeout.value);
  const ended = await untilDecided(
    () => client.value(`/maintenance/${step}`, gateBody, { body, signal }),
    terminal,
    signal,
  );
  if (!ended.ok) return ended;
  if (ended.value === 'waiting') {
    const advice = step === 'begin' ? `Do not stop ${literal(server)}.` : 'Do not stop another server.';
    terminal.warn(`${stop.aborted ? 'Interrupted' : 'Timed out'}. ${advice}`);
    // The grant may have been on its way.
    if (step === 'begin')
      await client.value('/maintenance/cancel', gateBody, { body: own, signal: AbortSignal.timeout(cancelTimeout) });
  }
  return ok(exitCodes[ended.value]);
}

/** Prints each reason when it is new. */
async function untilDecided(
  ask: () => Promise<Result<GateBody, ServiceFailure>>,
  terminal: Terminal,
  signal: AbortSignal,
): Promise<Result<GateBody['state'], StartFailure>> {
  const clock = systemClock();
  let shown: readonly string[] = [];
  for (;;) {
    const answer = await ask();
    if (signal.aborted) return ok('waiting');
    if (!answer.ok && !answer.error.isPassing) return answer;
    const { state, reasons } = answer.ok ? answer.value : waiting(answer.error.problem);
    const print = state === 'done' ? terminal.say : terminal.warn;
    for (const reason of reasons) if (!shown.includes(reason)) print(reason);
    if (state !== 'waiting') return ok(state);
    shown = reasons;
    await sleep(clock, askEvery, signal);
  }
}
