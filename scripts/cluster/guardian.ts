import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Socket } from 'node:net';
import { isRunning, signalProcess, type ProcessIdentity } from './process.ts';
import { readState, stateFile } from './state.ts';
import { waitFor, within } from './wait.ts';

export interface Guardian {
  pid: number | undefined;
  /** Replaces the list of the processes to kill. */
  watch: (processes: ProcessIdentity[]) => void;
  /** Has the guardian kill any remaining servers, then waits for it to exit. */
  end: () => Promise<void>;
}

const program = `${import.meta.dirname}/guard.ts`;

/**
 * Starts the process that kills a folder's servers when this process exits for any reason. See `guard.ts`.
 * @param onEnd what to do with the folder afterwards
 */
export function startGuardian(folder: string, onEnd: 'keep' | 'remove'): Guardian {
  const guard = spawn(process.execPath, [program, folder, onEnd], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const exited = once(guard, 'exit');
  guard.stdin.on('error', () => {}); // the guardian has already exited
  guard.unref();
  if (guard.stdin instanceof Socket) guard.stdin.unref();
  return {
    pid: guard.pid,
    watch: (processes) => void guard.stdin.write(`${JSON.stringify(processes)}\n`),
    async end() {
      guard.stdin.destroy();
      await within(exited, { what: `the guardian of ${folder} has exited` });
    },
  };
}

/** Kills servers left over from an earlier run in this folder. That run's guardian may be doing the same concurrently. */
export async function endLeftOvers(folder: string): Promise<void> {
  const left = readState(stateFile(folder))?.servers.flatMap((server) => server.process ?? []) ?? [];
  for (const identity of left.filter(isRunning)) signalProcess(identity, 'SIGKILL');
  await waitFor(() => !left.some(isRunning), { what: 'the servers of an earlier run have exited' });
}
