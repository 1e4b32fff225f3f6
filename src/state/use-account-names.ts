import { useMemo } from 'react';
import { isPublicKey } from '../domain/session/access/account-route';
import { useCluster } from './use-rows';

/**
 * What accounts are called: in operator mode they are known by public keys. Of a key that nobody names the beginning tells it
 * from others, and leaves room for what stands behind it.
 */
export function useAccountNames(): (account: string) => string {
  const accounts = useCluster()?.accounts;
  return useMemo(() => {
    const names = new Map<string, string>(accounts?.map(({ id, name }) => [id, name]));
    return (account) => names.get(account) ?? (isPublicKey(account) ? `${account.slice(0, 8)}…` : account);
  }, [accounts]);
}
