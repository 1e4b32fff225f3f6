import { roles, type Person } from '../../domain/session/access/roles';
import { err, ok, type Result } from '../../lib/result';
import type { Place } from '../http/place';
import type { HttpRefusal } from './admission';
import type { Entries, EntryFormat } from './entry-file';
import { isName } from './grant';
import { readLineRoles, rightsIn, type LineRights, type LineRoles } from './line-roles';
import { noRole, unreadable } from './refusals';
import type { Watched } from './watched';

/** The roles of the people whom a proxy or a provider names. Groups often contain colons, so the role follows the last. */
export const rolesFile: EntryFormat<LineRoles> = {
  what: 'roles file',
  advice:
    'Write each line as NAME:ROLE, @GROUP:ROLE, or *:ROLE for everyone who has signed in. ROLE@ACCOUNT is for one account, and LABEL=ROLE for one cluster.',
  readLine(line) {
    const at = line.lastIndexOf(':');
    const name = line.slice(0, Math.max(at, 0)).trim();
    if (name === '' || name === '@') return err('has no name before a ":"');
    const rights = readLineRoles(line.slice(at + 1));
    return rights.ok ? ok([name.normalize(), rights.value]) : rights;
  },
};

export type RolesFile = Watched<Entries<LineRoles>>;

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

/**
 * A person's own line counts, even if it gives less. Without one, of the lines of their groups and of `*`, the first
 * with the highest role does. Lines are never combined, so a role stays with its account.
 */
function rightsOf({ name, groups }: NamedPerson, entries: Entries<LineRoles>, cluster: string): LineRights | undefined {
  // Otherwise a person could be named like a group.
  const own = name.startsWith('@') ? undefined : entries.get(name);
  if (own !== undefined) return rightsIn(own, cluster);
  const keys = new Set(['*', ...groups.map((group) => `@${group}`)]);
  const others = [...entries].filter(([key]) => keys.has(key)).flatMap(([, given]) => rightsIn(given, cluster) ?? []);
  return others.toSorted((one, other) => roles.indexOf(other.role) - roles.indexOf(one.role))[0];
}
