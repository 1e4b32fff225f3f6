import type { AccountId } from '#domain/base/ids.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { Tenant } from './tenant.ts';

/** Accounts of one cluster that may have a model of their own at the same time. */
export const maxTenants = 200;

const tenantsOf = new WeakMap<SessionHolder, Map<AccountId, Tenant>>();

/**
 * What serves an account's pages in place of the holder, and has its view. It is the same for all of them. `null`: too
 * many other accounts have pages open.
 */
export function tenantOf(holder: SessionHolder, account: AccountId): Tenant | null {
  const tenants = tenantsOf.get(holder) ?? new Map<AccountId, Tenant>();
  tenantsOf.set(holder, tenants);
  const known = tenants.get(account);
  if (known) return known;
  if (tenants.size >= maxTenants) [...tenants.values()].find(({ isIdle }) => isIdle)?.close();
  if (tenants.size >= maxTenants) return null;
  const tenant = new Tenant(holder, account, () => tenants.delete(account));
  tenants.set(account, tenant);
  return tenant;
}
