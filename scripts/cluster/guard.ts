/**
 * The guardian of one cluster: `node guard.ts <folder> keep|remove`.
 *
 * It reads from a pipe held by the parent, which sends the full list of processes it has started as one line of JSON on
 * every change. When the parent exits for any reason, including SIGKILL, the system closes the pipe and the guardian
 * kills every listed process that is still running. It is a separate process in its own session because nothing in the
 * parent survives SIGKILL, and it reads no files because the folder may be deleted first.
 */
import { rmSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { ForeignProcessError, isRunning, signalProcess, type ProcessIdentity } from './process.ts';
import { waitFor } from './wait.ts';

const [, , folder = '', onEnd] = process.argv;

let processes: ProcessIdentity[] = [];

// Ctrl-C and catchable signals are meant for the parent. The guardian exits after the parent does.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});

process.stdin.on('error', () => {});
createInterface(process.stdin)
  .on('line', (line) => (processes = JSON.parse(line) as ProcessIdentity[]))
  .once('close', () => void endEverything());

async function endEverything() {
  for (const identity of processes) {
    try {
      // SIGKILL also terminates a frozen process.
      signalProcess(identity, 'SIGKILL');
    } catch (error) {
      if (!(error instanceof ForeignProcessError)) throw error;
    }
  }
  await waitFor(() => !processes.some(isRunning), { what: 'the servers have exited' });
  if (onEnd === 'remove') rmSync(folder, { recursive: true, force: true });
}
