import type { AccountId } from '#domain/base/ids.ts';
import { paths } from '#text/paths.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { useClusterKey } from '#state/use-page-search.ts';

/** Where access to an account is set up. `null`: that is not up to a tenant. */
export function useAccessHref(): (account: AccountId) => string | null {
  const cluster = useClusterKey();
  const isTenant = useTenant() !== null;
  return (account) => (isTenant ? null : paths.access(cluster, { account }));
}
