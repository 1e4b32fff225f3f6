import { readFileSync } from 'node:fs';
import type { Person } from '../domain/session/access/roles';

export const tableRoles = ['wall', 'viewer', 'operator', 'administrator'] as const;

/** The table of operations in the manual: each operation with the roles that have a "Yes". */
export function documentedOperations(): readonly (readonly [string, readonly Person['role'][]])[] {
  const manual = readFileSync(new URL('../../docs/roles.md', import.meta.url), 'utf8');
  return [...manual.matchAll(/^\|[^|]+\| (`[^|]+`) \|((?: (?:Yes|No) \|){4})$/gm)].flatMap(
    ([, names = '', cells = '']) => {
      const allowed = tableRoles.filter((_, column) => cells.split('|')[column] === ' Yes ');
      return names.split(' ').map((name) => [name.slice(1, -1), allowed] as const);
    },
  );
}
