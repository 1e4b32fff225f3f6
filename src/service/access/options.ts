import { roles, type Role } from '../../domain/session/access/roles';
import { err, ok, type Result } from '../../lib/result';
import type { StartFailure } from '../failure';

const text = { type: 'string' } as const;

/** The options about who is let in. */
export const accessOptions = { role: text, name: text } as const;

export const accessUsage = `Who is let in (docs/service.md):
  conclave open --role ROLE --name NAME    an address for a viewer, operator or administrator`;

export function readRole(word: string | undefined): Result<Role, StartFailure> {
  const role = roles.find((one) => one === word);
  if (role !== undefined) return ok(role);
  const problem = word === undefined ? '--role is missing.' : 'There is no such role.';
  return err({ problem, next: 'Use --role viewer, operator or administrator.' });
}
