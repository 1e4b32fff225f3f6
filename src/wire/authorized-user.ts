import { defaultAccount, type AccountId } from '#domain/base/ids.ts';
import { hasFault, isKnownToLack } from '#domain/base/version.ts';
import { redactedUser } from '#domain/replies/servers.ts';
import { isSeed } from '#domain/session/access/user-keys.ts';

const publicUserKey = /^U[A-Z2-7]{55}$/;
/** A JWT or an NKey seed, which a client may have sent as its user name by mistake. */
const isSecret = (user: string) => /eyJ[\w-]+\.[\w-]+\./.test(user) || isSeed(user);

/**
 * Whether CONNZ's `authorized_user` is certain to be a name. Before 2.10.28 and 2.11.2 it is the token of a client that
 * sent one, and nothing tells the two apart. Tokens lead to the default account, or with auth callout (2.10+) to any.
 */
export function isUserName(user: string, account: AccountId | null, version: string): boolean {
  if (user === redactedUser || isSecret(user)) return false;
  if (publicUserKey.test(user) || !hasFault(version, 'tokenAsUser')) return true;
  return isKnownToLack(version, 'authCallout') && account !== null && account !== defaultAccount;
}
