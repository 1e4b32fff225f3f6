import { useMemo } from 'react';
import { isPublicKey } from '../domain/session/access/account-route';
import { useCluster } from './use-rows';

/**
 * Resolves account names, since operator mode identifies accounts by public key. A key without a name is shortened to a
 * prefix that is still distinctive and leaves room for the text after it.
 */
export function useAccountNames(): (account: string) => string {
  const accounts = useCluster()?.accounts;
  return useMemo(() => {
    const names = new Map<string, string>(accounts?.map(({ id, name }) => [id, name]));
    return (account) => names.get(account) ?? (isPublicKey(account) ? `${account.slice(0, 8)}…` : account);
  }, [accounts]);
}
