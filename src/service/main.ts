import './require-node.ts';
import { setMaxListeners } from 'node:events';
import { fileURLToPath } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { packagedPages } from './manual.ts';
import { name, version } from '../../package.json';
import type { DurationMs } from '#domain/base/time.ts';
import { systemClock } from '#engine/system-clock.ts';
import { ok, type Result } from '#lib/result.ts';
import { readNewPassword } from './access/password-prompt.ts';
import { runPeopleCommand } from './access/people-command.ts';
import { addressWithCode, oneTimeCodes } from './access/secrets.ts';
import { checkCodes, runCheckCommand } from './check/check-command.ts';
import { runClusterThread, type ThreadSetup } from './clusters/cluster-thread.ts';
import { doubtsAboutVariables, isCheck, readCommandLine, withItsVariables, type CommandLine } from './command-line.ts';
import type { StartFailure } from './failure.ts';
import { printHeaders } from './headers-command.ts';
import { serviceLog } from './log/service-log.ts';
import { runMaintenanceCommand } from './maintenance/maintenance-command.ts';
import { openAddress, openCommand, stateFolderOf } from './open-address.ts';
import { readSetup } from './read-setup.ts';
import { runReportCommand } from './report/report-command.ts';
import { ignoreReloadSignals, stopSignals } from './signals.ts';
import { startService, type RunningService } from './start-service.ts';
import { runStateCommand } from './state-command.ts';
import type { TaskContext } from './task.ts';
import { processTerminal as terminal, type Terminal } from './terminal.ts';
import { usage } from './usage.ts';
import { runVerifyCommand } from './verify-command.ts';

/** Injected at build time. A page and a service from different builds must not communicate. */
declare const __BUILD__: string;

/** How long a stop may take if the disk does not respond (ms). */
const stopTimeout: DurationMs = 5000;
const atStart = { event: 'start' } as const;

// Dozens of requests may wait on one abort signal, which Node would report as a leak.
setMaxListeners(0);
if (parentPort === null) await runProgram();
// oxlint-disable-next-line typescript/consistent-type-assertions -- sent by this very program
else runClusterThread(parentPort, workerData as ThreadSetup);

async function runProgram(): Promise<void> {
  const args = process.argv.slice(2);
  const line = readCommandLine(args, process.env);
  const log = line.ok ? logOf(line.value) : terminal;
  for (const doubt of doubtsAboutVariables(process.env)) log.warn(doubt, atStart);
  const result = line.ok ? await run(line.value, log) : line;
  if (result.ok) log.say(result.value, atStart);
  else fail(result.error, args, log);
}

function fail(failure: StartFailure, args: readonly string[], log: Terminal): never {
  log.explain(withItsVariables(failure, args, process.env), atStart);
  process.exit(isCheck(args) ? checkCodes.unknown : 1);
}

function logOf({ command, flags, logFormat }: CommandLine): Terminal {
  const serves = command === 'serve' && flags.help !== true && flags.version !== true;
  return serves ? serviceLog(logFormat, terminal, systemClock()) : terminal;
}

/** Returns what to print. */
async function run(line: CommandLine, log: Terminal): Promise<Result<string, StartFailure>> {
  if (line.flags.help === true) return ok(usage);
  if (line.flags.version === true) return ok(`${name} ${version} (build ${__BUILD__})`);
  const { command, flags } = line;
  if (command === 'serve') return serve(line, log);
  if (command === 'open') return openAddress(flags, process.env);
  if (command === 'check') return runTask((context) => runCheckCommand(flags, context).then(ok));
  if (command === 'report') return runTask((context) => runReportCommand(flags, context));
  if (command.kind === 'maintenance') return runTask((context) => runMaintenanceCommand(command, flags, context));
  if (command.kind === 'verify') return runTask((context) => runVerifyCommand(command.streams, flags, context));
  if (command.kind === 'headers') return printHeaders(command, flags.config ?? [], terminal.warn);
  if (command.kind === 'state') {
    const folder = stateFolderOf(flags, process.env);
    return folder.ok ? runStateCommand(command, folder.value, terminal.warn) : folder;
  }
  return runPeopleCommand(command, flags, { readPassword: readNewPassword, note: terminal.warn });
}

/** Exits with the task's code, and returns only if it has none. */
async function runTask(
  task: (context: TaskContext) => Promise<Result<number, StartFailure>>,
): Promise<Result<never, StartFailure>> {
  const stop = new AbortController();
  for (const signal of stopSignals) process.once(signal, () => stop.abort());
  const code = await task({ env: process.env, terminal, signal: stop.signal });
  if (!code.ok) return code;
  // A pipe may not have taken all of the report yet.
  await new Promise((resolve) => process.stdout.write('', resolve));
  return process.exit(code.value);
}

async function serve(line: CommandLine, log: Terminal): Promise<Result<string, StartFailure>> {
  ignoreReloadSignals(log.warn);
  const pagesFolder = fileURLToPath(packagedPages);
  const program = { build: __BUILD__, pagesFolder, script: new URL(import.meta.url) };
  const setup = readSetup(line, process.env, program, log);
  if (!setup.ok) return setup;
  const started = await startService(setup.value, log);
  if (!started.ok) return started;
  const { url, port, stateFolder } = started.value;
  keepRunning(started.value, log);
  log.say(`Audit log and history: ${stateFolder}`, atStart);
  const { access } = setup.value;
  if (access.url !== null) log.say(`Listening on ${access.address}, port ${String(port)}`, atStart);
  const open = openCommand(line.flags, stateFolder);
  // The output of a service for a team goes to a log, whose readers would become administrators.
  if (line.flags['no-address'] === true || !access.isLocal)
    return ok(`Conclave is ready at ${url}. For an address that signs in: ${open}`);
  const address = addressWithCode(url, await oneTimeCodes(stateFolder).issue());
  return ok(`Conclave is ready: ${address}\nThis address opens once. For another: ${open}`);
}

function keepRunning({ fault, broken, stop }: RunningService, log: Terminal): void {
  // As in the worker, a bug is reported and the engine continues.
  process.on('uncaughtException', fault);
  process.on('unhandledRejection', fault);
  // A closed pipe would otherwise turn each report into another error.
  for (const output of [process.stdout, process.stderr]) output.on('error', () => undefined);
  let stopping: Promise<never> | null = null;
  const exit = (code: number) => {
    if (stopping === null) log.say('Conclave is stopping.');
    setTimeout(() => process.exit(1), stopTimeout);
    stopping ??= stop().then(() => process.exit(code));
  };
  for (const signal of stopSignals) process.on(signal, () => exit(0));
  void broken.then(log.explain).then(() => exit(1));
}
