import { existsSync } from 'node:fs';
import { delimiter } from 'node:path';
import { programFile, run } from './run.ts';

/** @returns the path of the first that is on PATH */
export function onPath(names: readonly string[]): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return names
    .flatMap((name) => folders.map((folder) => `${folder}/${programFile(name)}`))
    .find((path) => existsSync(path));
}

export function mayInstall() {
  return existsSync('/etc/debian_version') && process.getuid?.() === 0;
}

/** @param packages of Debian */
export async function install(packages: readonly string[]) {
  await run('apt-get', ['update']);
  const env = { DEBIAN_FRONTEND: 'noninteractive' };
  return run('apt-get', ['install', '-y', '--no-install-recommends', ...packages], { env });
}
