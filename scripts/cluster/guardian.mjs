// @ts-check
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { isRunning, signalProcess } from './process.mjs';
import { readState, stateFile } from './state.mjs';
import { waitFor, within } from './wait.mjs';

const program = fileURLToPath(new URL('./guard.mjs', import.meta.url));

/**
 * Starts the process that kills a folder's servers when this process exits for any reason. See `guard.mjs`.
 * @param {string} folder
 * @param {'keep' | 'remove'} onEnd what to do with the folder afterwards
 */
export function startGuardian(folder, onEnd) {
  const guard = spawn(process.execPath, [program, folder, onEnd], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const exited = once(guard, 'exit');
  guard.stdin.on('error', () => {}); // the guardian has already exited
  guard.unref();
  /** @type {import('node:net').Socket} */ (/** @type {unknown} */ (guard.stdin)).unref();
  return {
    pid: guard.pid,
    /** @param {import('./process.mjs').ProcessIdentity[]} processes the processes to terminate */
    watch: (processes) => void guard.stdin.write(`${JSON.stringify(processes)}\n`),
    /** Has the guardian kill any remaining servers, then waits for it to exit. */
    async end() {
      guard.stdin.destroy();
      await within(exited, { what: `the guardian of ${folder} has exited` });
    },
  };
}

/**
 * Kills servers left over from an earlier run in this folder. That run's guardian may be doing the same concurrently.
 * @param {string} folder
 */
export async function endLeftOvers(folder) {
  const left = readState(stateFile(folder))?.servers.flatMap((server) => server.process ?? []) ?? [];
  for (const identity of left.filter(isRunning)) signalProcess(identity, 'SIGKILL');
  await waitFor(() => !left.some(isRunning), { what: 'the servers of an earlier run have exited' });
}
