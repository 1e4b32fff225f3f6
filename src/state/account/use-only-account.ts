import { useCallback } from 'react';
import { useSelected } from '#state/engine/use-topic.ts';

/** The name of the account with JetStream, or `null` unless there is exactly one. */
export function useOnlyAccount(): string | null {
  return useSelected('cluster', {}, ({ rows: [cluster] }) =>
    cluster?.accounts.length === 1 ? (cluster.accounts[0]?.name ?? null) : null,
  );
}

/** Takes that account off `account/stream/consumer`. An account of the past keeps its name. */
export function useShortPath(): (path: string) => string {
  const account = useOnlyAccount();
  return useCallback(
    (path) => (account !== null && path.startsWith(`${account}/`) ? path.slice(account.length + 1) : path),
    [account],
  );
}
