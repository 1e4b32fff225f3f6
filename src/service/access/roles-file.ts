import { roles, type Person } from '#domain/session/access/roles.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { Place } from '#service/http/place.ts';
import type { HttpRefusal } from './admission.ts';
import type { Entries, EntryFile, EntryFormat, LineDoubt } from './entry-file.ts';
import { isName } from './grant.ts';
import { isListOfNames, looseName, namesMeant, strictName } from './line-names.ts';
import {
  commonRights,
  lineRolesText,
  readLineRoles,
  rightsIn,
  unknownLabels,
  type LineRights,
  type LineRoles,
} from './line-roles.ts';
import { noRole, unreadable } from './refusals.ts';
import type { Watched } from './watched.ts';

interface RolesLine {
  readonly given: LineRoles;
  /** The name by which the line gives its role. See `line-names.ts`. */
  readonly strict: string;
  /** The names by which it limits a role. */
  readonly loose: readonly string[];
}

/** The roles of the people whom a proxy or a provider names. Groups often contain colons, so the role follows the last. */
export const rolesFile: EntryFormat<RolesLine> = {
  what: 'roles file',
  advice:
    'Write each line as NAME:ROLE, @GROUP:ROLE, or *:ROLE for everyone who has signed in. ROLE@ACCOUNT is for one account, and LABEL=ROLE for one cluster.',
  readLine(line) {
    const at = line.lastIndexOf(':');
    const name = line.slice(0, Math.max(at, 0)).trim().normalize();
    if (name === '' || name === '@') return err('has no name before a ":"');
    const rights = readLineRoles(line.slice(at + 1));
    if (!rights.ok) return rights;
    return ok([name, { given: rights.value, strict: strictName(name), loose: namesMeant(name).map(looseName) }]);
  },
  doubtsIn,
};

export type RolesFile = Watched<Entries<RolesLine>>;

/** Someone whom a proxy or a provider has signed in. */
export interface NamedPerson {
  readonly name: string;
  readonly groups: readonly string[];
}

/** Such a name may contain colons, as those of Google's proxy do. */
export function isOutsideName(name: string): boolean {
  return isName(name.replaceAll(':', '.')) && !name.startsWith('wall:');
}

/** Who they are in a cluster, according to the file as it is now. */
export function personByRoles(named: NamedPerson, watched: RolesFile, { cluster }: Place): Result<Person, HttpRefusal> {
  const file = watched();
  if (!file.ok) return err(unreadable);
  const rights = rightsOf(named, file.value, cluster.labelInRoles);
  return rights === undefined ? err(noRole(named.name)) : ok({ name: named.name, ...rights });
}

/** Whether a line gives them a role in any cluster. */
export function hasLineFor({ name, groups }: NamedPerson, entries: Entries<RolesLine>): boolean {
  const isOwn = ({ strict }: RolesLine) => strict === strictName(name);
  return (
    [...entries.values()].some(isOwn) || ['*', ...groups.map((group) => `@${group}`)].some((key) => entries.has(key))
  );
}

export function hasGroupLines(entries: Entries<RolesLine>): boolean {
  return [...entries.keys()].some((name) => name.startsWith('@'));
}

/**
 * A person's own line counts, even if it gives less than their groups. Without one they get the role of their groups,
 * but no more than any line allows that was probably meant for them.
 */
function rightsOf({ name, groups }: NamedPerson, entries: Entries<RolesLine>, cluster: string): LineRights | undefined {
  const [strict, loose] = [strictName(name), looseName(name)];
  // Otherwise a person could be named like a group.
  const lines = name.startsWith('@') ? [] : [...entries.values()];
  const rightsBy = (matches: (line: RolesLine) => boolean) =>
    lines.filter(matches).map(({ given }) => rightsIn(given, cluster));
  const own = rightsBy((line) => line.strict === strict);
  if (own.length > 0) return own.reduce(commonRights);
  return rightsBy((line) => line.loose.includes(loose)).reduce(commonRights, groupRights(groups, entries, cluster));
}

/**
 * Of the lines of these groups and of `*`, the first with the highest role counts. They are never combined, so a role
 * stays with its account.
 */
function groupRights(groups: readonly string[], entries: Entries<RolesLine>, cluster: string): LineRights | undefined {
  const keys = new Set(['*', ...groups.map((group) => `@${group}`)]);
  const all = [...entries].filter(([key]) => keys.has(key)).flatMap(([, { given }]) => rightsIn(given, cluster) ?? []);
  return all.toSorted((one, other) => roles.indexOf(other.role) - roles.indexOf(one.role))[0];
}

function doubtsIn({ entries, places }: EntryFile<RolesLine>, labels: readonly string[]): readonly LineDoubt[] {
  const doubts: LineDoubt[] = [];
  const seen = new Map<string, { readonly at: number; readonly roles: string }>();
  for (const [name, { given, strict }] of entries) {
    const line = { at: places.get(name) ?? 0, roles: lineRolesText(given) };
    const earlier = seen.get(strict);
    seen.set(strict, line);
    if (!namesMeant(name).includes(name)) doubts.push({ at: line.at, text: decoratedName });
    else if (name !== '*' && name.includes('*')) doubts.push({ at: line.at, text: patternInName });
    else if (isListOfNames(name)) doubts.push({ at: line.at, text: severalNames });
    else if (earlier !== undefined && earlier.roles !== line.roles)
      doubts.push({ at: line.at, text: repeatedAddress(earlier.at) });
    doubts.push(...unknownLabels(given, labels).map((text) => ({ at: line.at, text })));
  }
  return doubts;
}

const decoratedName =
  'has quotes, unusual characters or more than one name before its role. Such a line can limit a person, but gives no role. Write the name by itself, as the provider or the proxy sends it';

const patternInName =
  'has a * within a name, which is no wildcard. Write * by itself for everyone, or give these people a group at the provider';

const severalNames =
  'seems to list several people or groups, but is compared as one name. Write a line for each of them';

const repeatedAddress = (earlier: number) =>
  `has the address of line ${String(earlier + 1)} in another case, with other roles. That person gets only what both lines allow. Remove one of them`;
