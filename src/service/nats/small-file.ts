import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { errorCode } from '#service/state/files.ts';

/** Enough for a bundle of all public CAs. */
const maxFileBytes = 1024 * 1024;

export function homeFolder(env: NodeJS.ProcessEnv): string {
  return env['HOME'] || homedir();
}

/** Expands `file://`, variables and a leading `~` as the `nats` CLI does. An unset variable stays, so that it is seen. */
export function expandPath(path: string, env: NodeJS.ProcessEnv): string {
  return path
    .replace(/^file:\/\//i, '')
    .replaceAll(/\$(\w+|\{\w+\})/g, (variable) => env[variable.replaceAll(/\W/g, '')] ?? variable)
    .replace(/^~/, () => homeFolder(env));
}

/** @param what names the file in messages, such as "credentials file" */
export function readSmallFile(path: string, what: string): Result<Buffer, StartFailure> {
  const fail = (fault: string, next: string) => err({ problem: `The ${what} ${path} ${fault}.`, next });
  try {
    const stats = statSync(path);
    if (stats.isDirectory()) return fail('is a folder', 'Name the file inside it.');
    if (!stats.isFile()) return fail('is not a regular file', 'Save it as a file: it is read again at each connect.');
    if (stats.size > maxFileBytes) return fail('is larger than 1 MiB', 'Check that the path names the right file.');
    return ok(readFileSync(path));
  } catch (error) {
    const code = errorCode(error);
    if (code === 'ENOENT' || code === 'ENOTDIR') return fail('does not exist', 'Correct the path, or create the file.');
    return fail(`cannot be read (${code})`, 'Allow the user who runs Conclave to read it.');
  }
}
