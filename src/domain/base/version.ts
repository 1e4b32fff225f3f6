/** A server version. Pre-releases (`2.15.0-beta.1`) sort before the release. */
export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  readonly pre: string;
}

/** Returns `null` for an invalid version. Build metadata after `+` is ignored. */
export function parseVersion(text: string): Version | null {
  const match = /^v?(\d{1,6})\.(\d{1,6})\.(\d{1,6})(?:-([0-9A-Za-z.-]{1,64}))?(?:\+.*)?$/.exec(text);
  if (!match) return null;
  const [, major, minor, patch, pre] = match;
  return { major: Number(major), minor: Number(minor), patch: Number(patch), pre: pre ?? '' };
}

/** A comparator for `Array.prototype.sort`. */
export function compareVersions(a: Version, b: Version): number {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch || comparePre(a.pre, b.pre);
}

/** Whether `text` is at least version `minimum`; false if it cannot be parsed. */
export function isAtLeast(text: string | null, minimum: Version): boolean {
  const version = text === null ? null : parseVersion(text);
  return version !== null && compareVersions(version, minimum) >= 0;
}

/** The part of a server's model that is needed here. */
interface Versioned {
  readonly presence: { readonly kind: string };
  readonly version: string | null;
  readonly isByLeaders?: true;
}

/**
 * The lowest version among the responding servers, which features are gated on. `null` if none responds, or a version
 * cannot be parsed.
 */
export function lowestVersion(servers: Iterable<Versioned>): Version | null {
  let lowest: Version | null = null;
  for (const { presence, version, isByLeaders } of servers) {
    if (presence.kind !== 'answering' || isByLeaders) continue;
    const parsed = version === null ? null : parseVersion(version);
    if (!parsed) return null;
    if (lowest === null || compareVersions(parsed, lowest) < 0) lowest = parsed;
  }
  return lowest;
}

/** The versions of all servers that can hold a replica. `null` stands for an unknown one. */
export type ServerVersions = readonly (Version | null)[];

/** Includes the servers that do not respond, because they can come back. */
export function versionsIn(
  servers: Iterable<{ readonly version: string | null; readonly domain: string; readonly jetstream: boolean | null }>,
  domain: string,
): ServerVersions {
  const holders = [...servers].filter((server) => server.domain === domain && server.jetstream !== false);
  return holders.length === 0 ? [null] : holders.map(({ version }) => parseVersion(version ?? ''));
}

/** A guard against a fault asks this. The lowest version does not tell, because a newer one can have the fault. */
export function mayHaveFault(versions: ServerVersions, isFaulty: (version: Version) => boolean): boolean {
  return versions.some((version) => version === null || isFaulty(version));
}

/** Whether every responding server has at least this version. */
export function allAtLeast(servers: Iterable<Versioned>, since: Version): boolean {
  const version = lowestVersion(servers);
  return version !== null && compareVersions(version, since) >= 0;
}

/** Follows semantic versioning: numbers by value and before words, fewer parts first, a release last. */
function comparePre(a: string, b: string): number {
  if (a === b) return 0;
  if (a === '' || b === '') return a === '' ? 1 : -1;
  const left = a.split('.');
  const right = b.split('.');
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const order = comparePart(left[index], right[index]);
    if (order !== 0) return order;
  }
  return 0;
}

function comparePart(a: string | undefined, b: string | undefined): number {
  if (a === b) return 0;
  if (a === undefined || b === undefined) return a === undefined ? -1 : 1;
  const numeric = /^\d+$/;
  if (numeric.test(a) && numeric.test(b)) return Number(a) - Number(b);
  if (numeric.test(a) !== numeric.test(b)) return numeric.test(a) ? -1 : 1;
  return a < b ? -1 : 1;
}
