import { compareVersions, parseVersion, type Version } from '#domain/base/version.ts';

const fixedIn = (minor: number, patch: number): Version => ({ major: 2, minor, patch, pre: '' });

/** Whether an observer can do no harm to a server of this version. `null`: the version is unknown. */
export function isObserverSafe(text: string | null): boolean | null {
  const version = text === null ? null : parseVersion(text);
  if (version === null) return null;
  return compareVersions(version, version.major === 2 && version.minor === 11 ? fixedIn(11, 6) : fixedIn(10, 29)) >= 0;
}
