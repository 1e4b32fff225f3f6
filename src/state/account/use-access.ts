import { useMemo } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import type { AccountAccessReport } from '#contract/features/account-access.ts';
import { reachableAmong } from '#domain/cluster/model/reachable.ts';
import type { AccountConnectionInfo } from '#domain/session/access/account-route.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import { err, type Result } from '#lib/result.ts';
import { confirmInterrupt } from '#state/actions/work-in-progress.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { queries, useRequest } from '#state/engine/queries.ts';

/** How each account's API is reached, refreshed every two seconds while shown. `null` until known. */
export function useAccountAccess(): AccountAccessReport | null {
  const { data } = useRequest('accountAccess', null, { refetchInterval: 2000 });
  return data?.ok === true ? data.value : null;
}

/**
 * Returns a predicate for whether the API of an item's account is reachable. It keeps its identity while nothing
 * changes.
 */
export function useIsAccountReachable(): (of: { readonly account: AccountId }) => boolean {
  const accounts = useCluster()?.accounts;
  return useMemo(() => reachableAmong(accounts ?? []), [accounts]);
}

/** `unknown`: not loaded yet. `none`: no connection was added. */
export type OwnConnectionState = 'unknown' | 'none' | 'down' | 'live';

/** The state of an account's own connection, and the account's name. */
export function useOwnConnection(account: AccountId): { readonly own: OwnConnectionState; readonly name: string } {
  const report = useAccountAccess();
  if (report === null) return { own: 'unknown', name: account };
  const reach = report.accounts.find(({ id }) => id === account);
  const own = reach?.own ?? null;
  return {
    own: own === null ? 'none' : own.state === 'live' || own.state === 'stale' ? 'live' : 'down',
    name: reach?.name ?? account,
  };
}

export interface AccountCalls {
  /** The credentials are not retained here. */
  readonly connect: (signIn: AccountSignIn) => Promise<Result<AccountConnectionInfo, OpError>>;
  readonly disconnect: (account: AccountId) => Promise<void>;
}

/** Manages account connections. A new one replaces the account's previous one, and ends the work that uses it. */
export function useAccountCalls(): AccountCalls {
  const engine = useEngine();
  const renew = () => {
    for (const op of ['planCommand', 'accountQuery']) void queries.invalidateQueries({ queryKey: [op] });
    return queries.invalidateQueries({ queryKey: ['accountAccess'] });
  };
  const mayLeave = (account: AccountId | null) =>
    confirmInterrupt((work) => account !== null && work.account === account);
  return {
    connect: async (signIn) => {
      if (!(await mayLeave(signIn.account))) return err({ code: 'aborted' });
      const answer = await engine.request('connectAccount', signIn);
      if (answer.ok) await renew();
      return answer;
    },
    disconnect: async (account) => {
      if (!(await mayLeave(account))) return;
      await engine.request('disconnectAccount', account);
      await renew();
    },
  };
}
