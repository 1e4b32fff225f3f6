import type { AccountId } from '../../base/ids';
import type { AccountModel } from './cluster-model';

/** Tells whether Conclave reaches the API of an item's account. */
export function reachableAmong(accounts: readonly AccountModel[]): (of: { readonly account: AccountId }) => boolean {
  const reached = new Set(
    accounts.flatMap(({ id, access }) => (access === 'prefix' || access === 'connection' ? [id] : [])),
  );
  return ({ account }) => reached.has(account);
}
