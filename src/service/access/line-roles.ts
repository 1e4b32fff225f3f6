import { accountId, type AccountId } from '#domain/base/ids.ts';
import { roles, type Role } from '#domain/session/access/roles.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { nearest } from '#service/nearest.ts';
import { isAccountName } from './holder.ts';

/** A role, in a whole cluster or in one account. */
export interface LineRights {
  readonly role: Role;
  readonly account?: AccountId;
}

/** What a line gives, by the label of the cluster. `null`: in every other cluster. */
export type LineRoles = ReadonlyMap<string | null, LineRights>;

/** Reads words of the form `[LABEL=]ROLE[@ACCOUNT]`. A version that lacks either part finds no role, and refuses the file. */
export function readLineRoles(field: string): Result<LineRoles, string> {
  const given = new Map<string | null, LineRights>();
  for (const word of field.trim().split(/\s+/)) {
    const [, label, name, account] = /^(?:([^@=]+)=)?([^@]*)(?:@(.*))?$/.exec(word) ?? [];
    const cluster = label?.normalize() ?? null;
    const role = roles.find((one) => one === name);
    if (role === undefined) return err('has no role (viewer, operator or administrator)');
    if (account !== undefined && !isAccountName(account)) return err('has no valid account after its "@"');
    if (given.has(cluster)) return err('has two roles for the same cluster');
    given.set(cluster, account === undefined ? { role } : { role, account: accountId(account) });
  }
  const elsewhere = given.get(null);
  // A label that is misspelt, or is changed later, must never give more.
  if (elsewhere !== undefined && [...given.values()].some((own) => !includes(own, elsewhere)))
    return err('gives less in one cluster than in all others, instead of naming those in which it gives more');
  return ok(given);
}

/** Continues "Line 3 of the file…" for each label that none of the service's clusters has. */
export function unknownLabels(given: LineRoles, labels: readonly string[]): readonly string[] {
  const known = labels.map((label) => label.normalize());
  return [...given.keys()].flatMap((label) => {
    if (label === null || known.includes(label)) return [];
    const meant = nearest(label, known);
    const advice = meant === undefined ? `Its clusters are: ${known.join(', ')}` : `It probably means "${meant}"`;
    return `gives a role in the cluster "${label}", which this service does not have. ${advice}`;
  });
}

export function lineRolesText(given: LineRoles): string {
  const words = [...given].map(
    ([cluster, { role, account }]) =>
      `${cluster === null ? '' : `${cluster}=`}${role}${account === undefined ? '' : `@${account}`}`,
  );
  return words.join(' ');
}

export function rightsIn(given: LineRoles, cluster: string): LineRights | undefined {
  return given.get(cluster.normalize()) ?? given.get(null);
}

/** What both allow. Nothing, if either gives no role, or if they are for different accounts. */
export function commonRights(one: LineRights | undefined, other: LineRights | undefined): LineRights | undefined {
  if (one === undefined || other === undefined) return undefined;
  const account = one.account ?? other.account;
  if (account !== (other.account ?? account)) return undefined;
  const { role } = roles.indexOf(one.role) < roles.indexOf(other.role) ? one : other;
  return account === undefined ? { role } : { role, account };
}

function includes(more: LineRights, less: LineRights): boolean {
  return roles.indexOf(more.role) >= roles.indexOf(less.role) && (more.account ?? less.account) === less.account;
}
