import { roles, type Rights } from '#domain/session/access/roles.ts';
import type { Scope } from '#domain/session/access/scopes.ts';

/** Who may use an operation or a topic. */
export interface AccessRule {
  /** The lowest role. `null`: the service does it for nobody. */
  readonly role: Rights['role'] | null;
  /** A tenant keeps it, for its own account. */
  readonly byTenant: boolean;
  /** A frame needs any one of them. */
  readonly scopes: readonly Scope[];
}

export const ofAccount = (role: Rights['role'], ...scopes: Scope[]): AccessRule => ({ role, byTenant: true, scopes });
export const ofCluster = (role: Rights['role'], ...scopes: Scope[]): AccessRule => ({ role, byTenant: false, scopes });

const ranks = ['wall', ...roles];

/** The one check of a role, an account and scopes. Which account a request names is checked with its arguments. */
export function allows(rule: AccessRule, { role, account, scopes }: Rights): boolean {
  if (rule.role === null || ranks.indexOf(role) < ranks.indexOf(rule.role)) return false;
  if (account !== undefined && !rule.byTenant) return false;
  return scopes === undefined || rule.scopes.some((scope) => scopes.includes(scope));
}
