/**
 * Identifies processes. The system reuses a pid after its process exits, so a recorded pid is signalled only if the
 * start time matches too. The command line is unsuitable: it changes on exec and is briefly empty then.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';

export interface ProcessIdentity {
  pid: number;
  /** As reported by the system: clock ticks since boot on Linux, a date elsewhere. */
  startTime: string;
}

/** `state` is the letter that `ps` shows, such as `S` or `T`. */
export type ProcessInfo = ProcessIdentity & { state: string };

/** Thrown instead of signalling a process that is not the recorded one. */
export class ForeignProcessError extends Error {
  constructor(pid: number) {
    super(`process ${pid} is not the one that was started here: it is left alone`);
    this.name = 'ForeignProcessError';
  }
}

const hasProc = existsSync('/proc/self/stat');

/**
 * Reads the process that currently has this pid.
 * @returns undefined if there is no such process, or it is a zombie
 */
export function readProcess(pid: number): ProcessInfo | undefined {
  const info = hasProc ? readFromProc(pid) : readFromPs(pid);
  return info === undefined || info.state.startsWith('Z') || info.state.startsWith('X') ? undefined : info;
}

function readFromProc(pid: number): ProcessInfo | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The second field is the program name in parentheses and may contain spaces, so fields are counted from the end of
    // it.
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return { pid, state: fields[0] ?? '', startTime: fields[19] ?? '' };
  } catch {
    return undefined;
  }
}

function readFromPs(pid: number): ProcessInfo | undefined {
  try {
    const line = execFileSync('ps', ['-o', 'state=,lstart=', '-p', String(pid)], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim();
    const [state = '', ...words] = line.split(/\s+/);
    return { pid, state, startTime: words.join(' ') };
  } catch {
    return undefined;
  }
}

/** Reads the identity of a newly started process so that it can be recorded. */
export function identify(pid: number): ProcessIdentity {
  // If it has already exited, returns an identity that matches no process, so nothing is ever signalled.
  return { pid, startTime: readProcess(pid)?.startTime ?? 'ended' };
}

/** @returns whether the recorded process is still running, even if frozen */
export function isRunning(identity: ProcessIdentity): boolean {
  const info = readProcess(identity.pid);
  return info?.startTime === identity.startTime;
}

/**
 * Signals the recorded process and no other.
 * @returns false if the process has already exited
 */
export function signalProcess(identity: ProcessIdentity, signal: NodeJS.Signals): boolean {
  const info = readProcess(identity.pid);
  if (info === undefined) return false;
  if (info.startTime !== identity.startTime) throw new ForeignProcessError(identity.pid);
  process.kill(identity.pid, signal);
  return true;
}
