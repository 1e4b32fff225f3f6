import { roles, type Role } from '../../domain/session/access/roles';
import { err, ok } from '../../lib/result';
import { roleOfLine, type Entries, type EntryFormat } from './entry-file';

/** The roles of the people whom a proxy names. Groups often contain colons, so the role follows the last. */
export const rolesFile: EntryFormat<Role> = {
  what: 'roles file',
  advice: 'Write each line as NAME:ROLE, @GROUP:ROLE, or *:ROLE for everyone whom the proxy lets through.',
  readLine(line) {
    const at = line.lastIndexOf(':');
    const name = line.slice(0, Math.max(at, 0)).trim();
    if (name === '' || name === '@') return err('has no name before a ":"');
    const role = roleOfLine(line.slice(at + 1));
    return role.ok ? ok([name.normalize(), role.value]) : role;
  },
};

/** A person's own line counts, even if it gives less. Without one, the highest role of their groups and of `*` does. */
export function roleOf(name: string, groups: readonly string[], entries: Entries<Role>): Role | undefined {
  // Otherwise a person could be named like a group.
  const own = name.startsWith('@') ? undefined : entries.get(name);
  const others = new Set(['*', ...groups.map((group) => `@${group}`)].map((key) => entries.get(key)));
  return own ?? roles.findLast((role) => others.has(role));
}
