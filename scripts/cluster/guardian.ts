import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { fileURLToPath } from 'node:url';
import { isRunning, signalProcess, type ProcessIdentity } from './process.ts';
import { readState, stateFile } from './state.ts';
import { waitFor, within } from './wait.ts';

const program = fileURLToPath(new URL('./guard.ts', import.meta.url));

/**
 * Starts the process that kills a folder's servers when this process exits for any reason. See `guard.ts`.
 * @param onEnd what to do with the folder afterwards
 */
export function startGuardian(folder: string, onEnd: 'keep' | 'remove') {
  const guard = spawn(process.execPath, [program, folder, onEnd], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const exited = once(guard, 'exit');
  guard.stdin.on('error', () => {}); // the guardian has already exited
  guard.unref();
  (guard.stdin as unknown as Socket).unref();
  return {
    pid: guard.pid,
    /** @param processes the processes to terminate */
    watch: (processes: ProcessIdentity[]) => void guard.stdin.write(`${JSON.stringify(processes)}\n`),
    /** Has the guardian kill any remaining servers, then waits for it to exit. */
    async end() {
      guard.stdin.destroy();
      await within(exited, { what: `the guardian of ${folder} has exited` });
    },
  };
}

/** Kills servers left over from an earlier run in this folder. That run's guardian may be doing the same concurrently. */
export async function endLeftOvers(folder: string) {
  const left = readState(stateFile(folder))?.servers.flatMap((server) => server.process ?? []) ?? [];
  for (const identity of left.filter(isRunning)) signalProcess(identity, 'SIGKILL');
  await waitFor(() => !left.some(isRunning), { what: 'the servers of an earlier run have exited' });
}
