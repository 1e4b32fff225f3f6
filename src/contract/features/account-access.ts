import * as v from 'valibot';
import type { AccessReport, AccountConnectionInfo, AccountReachability } from '#domain/session/access/account-route.ts';
import type { Credentials, SharedSecret } from '#domain/session/access/credentials.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import { ofAccount, ofCluster } from '#contract/access.ts';
import { account, byKind, list, shape, text } from '#contract/arguments/fields.ts';
import { operation, typed } from '#contract/declare.ts';

export interface AccountAccessReport extends AccessReport {
  /** The accounts that the service connects to without credentials, whether or not that has succeeded. */
  readonly remembered?: readonly AccountId[];
}

const secret = v.string();
const extra = v.optional(
  byKind<SharedSecret>({ password: { user: text, password: secret }, token: { token: secret } }),
);
/** Everybody uses an account's connection, and a sign-in would tell whether a password of another account is right. */
const signIn = ofCluster('administrator');

export const accountAccessContract = {
  /** How each account's API is reached. */
  accountAccess: operation({
    access: ofAccount('viewer', 'read'),
    args: v.null(),
    value: typed<AccountAccessReport>(),
    audit: 'readsOnly',
    tenant: {
      value: ({ pattern, accounts }, own) => ({
        pattern,
        accounts: accounts.filter(({ id }) => id === own).map(withoutServiceUser),
      }),
    },
  }),
  /** Opens a connection for an account. Without the service it is the page's own, and not audited. */
  connectAccount: operation({
    access: signIn,
    args: shape<AccountSignIn>({
      account: v.nullable(account),
      urls: list(text),
      inboxPrefix: v.nullable(text),
      credentials: byKind<Credentials>({
        anonymous: {},
        password: { user: text, password: secret, extra },
        token: { token: secret },
        nkey: { seed: secret, extra },
        creds: { text: secret, extra },
        jwt: { jwt: secret, extra },
      }),
    }),
    value: typed<AccountConnectionInfo>(),
    audit: {
      entry: ({ account }, { service }) =>
        service && { kind: 'accountSignIn', ...(account !== null && { name: account }) },
    },
  }),
  disconnectAccount: operation({
    access: signIn,
    args: account,
    value: typed<null>(),
    audit: {
      entry: (account, { service }) => service && { kind: 'accountSignOut', name: account },
    },
  }),
};

function withoutServiceUser({ own, ...reach }: AccountReachability): AccountReachability {
  const unnamed = { user: '', anonymous: false, server: null, permissions: null };
  return { ...reach, own: own && { account: own.account, name: own.name, state: own.state, ...unnamed } };
}
