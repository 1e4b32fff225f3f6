import type { AccountId } from '../../domain/base/ids';
import { paths } from '../../text/paths';
import { useTenant } from '../sign-in/use-tenant';
import { useClusterKey } from '../use-page-search';

/** Where access to an account is set up. `null`: that is not up to a tenant. */
export function useAccessHref(): (account: AccountId) => string | null {
  const cluster = useClusterKey();
  const isTenant = useTenant() !== null;
  return (account) => (isTenant ? null : paths.access(cluster, { account }));
}
