/** NATS user JWTs for a frame without the service. The NATS servers enforce the account and the permissions. */
import { encodeUser } from '@nats-io/jwt';
import { tenantPermissions } from './permissions.ts';
import type { Tokens } from './server.ts';

export function natsJwts({
  signingKeyOf,
  lifetime = 600,
}: {
  /** The seed of one of the account's signing keys. */
  signingKeyOf: (account: string) => string;
  /** In seconds, at most 600. */
  lifetime?: number;
}): Tokens {
  return {
    async issue({ name, account, scopes, subjects = [] }, userPublicKey) {
      // Only the frame has the seed of this key, so the JWT is of no use to anyone who sees it on its way.
      if (userPublicKey === undefined) throw new Error('The frame sent no key. Is it served by the service?');
      const exp = Math.floor(Date.now() / 1000) + Math.min(lifetime, 600);
      const permissions = tenantPermissions({ account, scopes, subjects, inboxPrefix: `_INBOX.${userPublicKey}` });
      const value = await encodeUser(
        name,
        userPublicKey,
        account,
        { ...permissions, allowed_connection_types: ['WEBSOCKET'] },
        { signer: signingKeyOf(account), exp },
      );
      return { kind: 'nats-jwt', value, expiresAt: exp * 1000 };
    },
  };
}
