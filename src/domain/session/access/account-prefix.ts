import type { AccountId } from '#domain/base/ids.ts';
import { isPublicKey } from './account-route.ts';

/** In operator mode, `id` is a public key and `name` is the friendly name. */
export interface NamedAccount {
  readonly id: AccountId;
  readonly name: string;
}

/**
 * What stands for an account in an import's prefix, besides its id: its friendly name, or else the id again. A name
 * does not if another account has it as its name or id, or if it may be the key of an account that is not listed yet.
 */
export function prefixAmong(accounts: Iterable<NamedAccount>): (account: NamedAccount) => string {
  const owners = new Map<string, AccountId | null>();
  for (const { id, name } of accounts)
    for (const text of [name, id]) owners.set(text, owners.has(text) && owners.get(text) !== id ? null : id);
  return ({ id, name }) => (isPublicKey(name) || (owners.has(name) && owners.get(name) !== id) ? id : name);
}
