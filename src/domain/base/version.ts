/*
 * The questions about the table of features and faults. A guard asks `hasFeature`, `allHave`, `hasFault` or `anyHas`, for
 * which an unknown version has no feature and every fault. So does a pre-release, of those that its release adds or fixes.
 *
 * What only displays, raises a finding or predicts a server's reply asks `isKnownToLack`, `isKnownToHave` or `fixFor`.
 * They say nothing of an unknown version, and take a pre-release for its release.
 */
import { faults, type Fault, type FaultRange } from './server-faults.ts';
import { features, type Feature } from './server-features.ts';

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

/** It is unknown if it is missing or cannot be parsed. */
type AnyVersion = Version | string | null | undefined;

export function hasFeature(version: AnyVersion, feature: Feature): boolean {
  const own = known(version);
  return own !== null && hasAllOf(own, features[feature]);
}

/** Whether every responding server has the feature. */
export function allHave(servers: Iterable<Versioned>, feature: Feature): boolean {
  return hasFeature(lowestVersion(servers), feature);
}

export function hasFault(version: AnyVersion, fault: Fault): boolean {
  const own = known(version);
  return own === null || rangeOf(own, fault, hasAllOf) !== undefined;
}

/** The lowest version does not tell, because a newer one can have the fault. */
export function anyHas(versions: ServerVersions, fault: Fault): boolean {
  return versions.some((version) => hasFault(version, fault));
}

export function isKnownToLack(version: AnyVersion, feature: Feature): boolean {
  const own = known(version);
  return own !== null && !reaches(own, features[feature]);
}

export function isKnownToHave(version: AnyVersion, fault: Fault): boolean {
  const own = known(version);
  return own !== null && rangeOf(own, fault, reaches) !== undefined;
}

/** The version that a message should name. `null`: this one is not known to have the fault, or no fix is known. */
export function fixFor(version: AnyVersion, fault: Fault): string | null {
  const own = known(version);
  return (own && rangeOf(own, fault, reaches)?.fixed) ?? null;
}

/** The release that first supports a field of the configuration schema, or one of its values. */
export type SinceRelease = '2.9' | '2.10' | '2.11' | '2.12' | '2.12.5' | '2.14' | '2.15';

/** For the `since` of the schema. An unknown version leaves the decision to the server. */
export function supportsRelease(version: Version | null, since: SinceRelease): boolean {
  return version === null || reaches(version, since);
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
    const parsed = known(version);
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
  return holders.length === 0 ? [null] : holders.map(({ version }) => known(version));
}

/** The first of those with the newest known version. */
export function newestOf<Server extends Pick<Versioned, 'version'>>(servers: readonly Server[]) {
  return servers
    .flatMap((server) => {
      const version = known(server.version);
      return version === null ? [] : [{ server, version }];
    })
    .sort((a, b) => compareVersions(b.version, a.version))
    .at(0);
}

/** Whether `a` is of an older release line than `b`. */
export function isOlderLine(a: Version, b: Version): boolean {
  return (a.major - b.major || a.minor - b.minor) < 0;
}

function known(version: AnyVersion): Version | null {
  return typeof version === 'string' ? parseVersion(version) : (version ?? null);
}

function rangeOf(version: Version, fault: Fault, isPast: typeof reaches): FaultRange | undefined {
  const ranges: readonly FaultRange[] = faults[fault];
  return ranges.find(({ from = '0', fixed }) => reaches(version, from) && !(fixed && isPast(version, fixed)));
}

function reaches(version: Version, release: string): boolean {
  return hasAllOf({ ...version, pre: '' }, release);
}

function hasAllOf(version: Version, release: string): boolean {
  const [major = 0, minor = 0, patch = 0] = release.split('.').map(Number);
  return compareVersions(version, { major, minor, patch, pre: '' }) >= 0;
}

function compareVersions(a: Version, b: Version): number {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch || comparePre(a.pre, b.pre);
}

/** Numbers compare by value, and a release comes last. */
function comparePre(a: string, b: string): number {
  return a === '' || b === '' ? Number(a === '') - Number(b === '') : a.localeCompare(b, 'en', { numeric: true });
}
