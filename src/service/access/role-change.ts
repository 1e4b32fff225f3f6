import { err, ok, type Result } from '#lib/result.ts';
import type { StartFailure } from '#service/failure.ts';
import { lineRolesText, readLineRoles, type LineRights, type LineRoles } from './line-roles.ts';

/** What `conclave user` or `conclave token` was told about roles. */
export interface RoleChange {
  readonly verb: 'add' | 'change' | 'remove';
  readonly rights: Partial<LineRights>;
  /** `null`: all clusters. */
  readonly cluster: string | null;
}

export function rolesAfter(before: LineRoles, { verb, rights, cluster }: RoleChange): Result<LineRoles, StartFailure> {
  const refuse = (problem: string) =>
    err({ problem, next: `Nothing was changed. The roles are: ${lineRolesText(before) || 'none'}.` });
  if (cluster !== null && !/^[^\p{C}\s:@=#]+$/u.test(cluster))
    return err({
      problem: 'This label cannot be used in a role.',
      next: 'Give the cluster a plain one with --context LABEL=NAME.',
    });
  if (verb === 'remove') {
    if (cluster !== null && !before.has(cluster))
      return refuse('This person has no role of their own in that cluster.');
    return ok(new Map([...before].filter(([label]) => cluster !== null && label !== cluster)));
  }
  if (Object.keys(rights).length === 0)
    return cluster === null ? ok(before) : refuse('--cluster needs --role or --account.');
  if (cluster === null && [...before.keys()].some((label) => label !== null))
    return refuse('This person has roles in single clusters. Name one with --cluster, or edit the line.');
  const { role, ...tenant } = { ...(before.get(cluster) ?? before.get(null)), ...rights };
  if (role === undefined) return refuse('--role is missing.');
  const after = readLineRoles(lineRolesText(new Map(before).set(cluster, { role, ...tenant })));
  return after.ok ? after : refuse(`Such a line ${after.error}.`);
}
