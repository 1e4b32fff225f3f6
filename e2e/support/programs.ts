import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { afterServices } from './service.ts';

/** Resolves with what it prints, and rejects with its errors. */
export async function outputOf(program: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { maxBuffer: 2 ** 26 })).stdout.trim();
}

/** Runs it until the services are stopped. */
export function startProgram(program: string, args: readonly string[]) {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
  const exited = once(child, 'close').then(() => child.exitCode);
  afterServices(() => child.kill('SIGKILL') && exited);
  return { exited, output: () => output };
}

export async function portForProgram(): Promise<number> {
  const port = await choosePort();
  afterServices(() => releasePort(port));
  return port;
}
