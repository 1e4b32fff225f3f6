import { useMemo } from 'react';
import { useCluster } from '#state/cluster/use-rows.ts';

/** Resolves account names, since operator mode identifies accounts by public key. A key without a name stays. */
export function useAccountNames(): (account: string) => string {
  const accounts = useCluster()?.accounts;
  return useMemo(() => {
    const names = new Map<string, string>(accounts?.map(({ id, name }) => [id, name]));
    return (account) => names.get(account) ?? account;
  }, [accounts]);
}
