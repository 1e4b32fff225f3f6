import type { AccountId } from '#domain/base/ids.ts';
import { roles, type Rights, type Role } from './roles.ts';
import { scopes, type Scope } from './scopes.ts';

/** What a control or a screen needs in order to be offered. */
export type Need = (rights: Rights) => boolean;

/** Everything that decides what a page offers. */
export interface Grants {
  /** The person's rights in the service. Without a service, all that the NATS user may. */
  readonly held: Rights;
  readonly tenant: AccountId | null;
  /** What the page around this one allows. `top`: there is none. `stranger`: it is not a host. */
  readonly around: readonly Scope[] | 'top' | 'stranger';
}

/** Each grant only takes rights away. */
export function rightsOf({ held, tenant, around }: Grants): Rights {
  const account = held.account ?? tenant;
  const allowed = around === 'top' ? undefined : around === 'stranger' ? (['read'] as const) : around;
  const both = allowed?.filter((scope) => held.scopes?.includes(scope) ?? true) ?? held.scopes;
  return { role: held.role, ...(account === null ? {} : { account }), ...(both === undefined ? {} : { scopes: both }) };
}

/** Why something is not offered. */
export type Lack =
  | { readonly kind: 'role'; readonly role: Role }
  | { readonly kind: 'scope'; readonly scope: Scope }
  /** `tenant`: it concerns the whole cluster. `frame`: no scope includes it. `stranger`: see {@link Grants}. */
  | { readonly kind: 'tenant' | 'frame' | 'stranger' };

/** Names first what no other grant could make up for. `null`: nothing is lacking. */
export function lackOf(grants: Grants, need: Need): Lack | null {
  const rights = rightsOf(grants);
  if (need(rights)) return null;
  const { scopes: granted, ...unscoped } = rights;
  const role = roles.find((one) => need({ ...unscoped, role: one }));
  if (role === undefined) return { kind: 'tenant' };
  if (grants.around === 'stranger' && need(unscoped)) return { kind: 'stranger' };
  if (granted === undefined) return { kind: 'role', role };
  const scope = scopes.find((one) => need({ ...unscoped, role, scopes: [...granted, one] }));
  if (scope === undefined) return { kind: 'frame' };
  return need(unscoped) ? { kind: 'scope', scope } : { kind: 'role', role };
}
