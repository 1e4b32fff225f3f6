import { hasFault, parseVersion } from '#domain/base/version.ts';

/** Whether an observer can do no harm to a server of this version. `null`: the version is unknown. */
export function isObserverSafe(text: string | null): boolean | null {
  const version = parseVersion(text ?? '');
  return version === null ? null : !hasFault(version, 'observerHarms');
}
