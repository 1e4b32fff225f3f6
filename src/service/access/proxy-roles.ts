import { roles } from '../../domain/session/access/roles';
import { err, ok } from '../../lib/result';
import { rightsOfLine, type Entries, type EntryFormat, type LineRights } from './entry-file';

/** The roles of the people whom a proxy names. Groups often contain colons, so the role follows the last. */
export const rolesFile: EntryFormat<LineRights> = {
  what: 'roles file',
  advice:
    'Write each line as NAME:ROLE, @GROUP:ROLE, or *:ROLE for everyone whom the proxy lets through. ROLE@ACCOUNT is for one account.',
  readLine(line) {
    const at = line.lastIndexOf(':');
    const name = line.slice(0, Math.max(at, 0)).trim();
    if (name === '' || name === '@') return err('has no name before a ":"');
    const rights = rightsOfLine(line.slice(at + 1));
    return rights.ok ? ok([name.normalize(), rights.value]) : rights;
  },
};

/**
 * A person's own line counts, even if it gives less. Without one, of the lines of their groups and of `*`, the first
 * with the highest role does. Lines are never combined, so a role stays with its account.
 */
export function rightsOf(
  name: string,
  groups: readonly string[],
  entries: Entries<LineRights>,
): LineRights | undefined {
  // Otherwise a person could be named like a group.
  const own = name.startsWith('@') ? undefined : entries.get(name);
  if (own !== undefined) return own;
  const keys = new Set(['*', ...groups.map((group) => `@${group}`)]);
  const others = [...entries].filter(([key]) => keys.has(key)).map(([, rights]) => rights);
  return others.toSorted((one, other) => roles.indexOf(other.role) - roles.indexOf(one.role))[0];
}
