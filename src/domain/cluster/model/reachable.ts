import type { AccountId } from '#domain/base/ids.ts';
import type { AccountModel } from './cluster-model.ts';

/** Tells whether Conclave reaches the API of an item's account. */
export function reachableAmong(accounts: readonly AccountModel[]): (of: { readonly account: AccountId }) => boolean {
  const reached = new Set(
    accounts.flatMap(({ id, access }) => (access === 'prefix' || access === 'connection' ? [id] : [])),
  );
  return ({ account }) => reached.has(account);
}
