import { execFileSync } from 'node:child_process';

/**
 * @param binary of a nats-server
 * @returns such as `2.15.1`
 */
export function serverVersion(binary: string): string {
  const said = execFileSync(binary, ['--version'], { encoding: 'utf8' });
  const version = /v(\d+\.\d+\.\d+)/.exec(said)?.[1];
  if (version === undefined) throw new Error(`${binary} is not a nats-server: it printed ${said.trim()}`);
  return version;
}

/** @param version such as `2.15.1` */
export function isAtLeast(version: string, major: number, minor: number): boolean {
  const [ownMajor = 0, ownMinor = 0] = version.split('.').map(Number);
  return ownMajor > major || (ownMajor === major && ownMinor >= minor);
}
