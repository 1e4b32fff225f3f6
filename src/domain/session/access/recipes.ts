import { defaultAccount } from '#domain/base/ids.ts';
import { redactedUser } from '#domain/replies/servers.ts';
import { isPublicKey } from './account-route.ts';
import type { Identity } from './identity.ts';
import { hashPlaceholder, nscSystemAccountLookup } from './snippet.ts';

/** The ways in which servers without a system user are set up. */
export const setups = ['open', 'user', 'token', 'accounts', 'operator', 'helm'] as const;
export type Setup = (typeof setups)[number];

/** A connection, as USER.INFO reports it. */
export type Login = Pick<Identity, 'user' | 'account'>;

/** Servers that have only a system user make up a name for anonymous clients. */
const anonymousUser = /^(nats-[\dA-Za-z]{8})?$/;
const publicUserKey = /^U[A-Z2-7]{55}$/;

/** The likely set-up. `null` if nothing is known, because the wrong recipe can lock clients out or let anyone in. */
export function setupOf({ user, account }: Login): Setup | null {
  if (account === null) return null;
  if (account !== defaultAccount) return isPublicKey(account) ? 'operator' : 'accounts';
  if (user === null || anonymousUser.test(user)) return 'open';
  return user === redactedUser ? 'token' : 'user';
}

/** `$SYS` is the system account by default. Another name needs `system_account`, which a reload cannot change. */
const systemAccount = `"$SYS" {
  users: [{ user: conclave, password: "${hashPlaceholder}" }]
}`;

const accountsBlock = `accounts {\n${systemAccount.replace(/^/gm, '  ')}\n}`;

const nscCommands = `${nscSystemAccountLookup}
nsc add user --account "$SYS" --name conclave
nsc generate creds --account "$SYS" --name conclave --output-file conclave.creds`;

const helmValues = `# values.yaml
config:
  merge:
    accounts:
      "$SYS":
        users:
          - user: conclave
            password: "${hashPlaceholder}"`;

/** What adds the system user `conclave` and leaves every stream in its account. */
export function systemUserRecipe(setup: Setup, login?: Login): string {
  switch (setup) {
    case 'open':
      return accountsBlock;
    case 'user':
    case 'token':
      // Next to the users of an account, servers reject both a token and a user that is not in a list.
      return `authorization {
  users: [{ user: ${JSON.stringify(sharedUser(login) ?? 'app')}, password: "${hashPlaceholder}" }]
}
${accountsBlock}`;
    case 'accounts':
      return systemAccount;
    case 'operator':
      return nscCommands;
    case 'helm':
      return helmValues;
  }
}

function sharedUser(login: Login | undefined): string | null {
  return login?.user == null || setupOf(login) !== 'user' || publicUserKey.test(login.user) ? null : login.user;
}

export const monitoringRecipe = {
  server: 'http_port: 8222',
  service: 'conclave --context NAME --monitor http://n1:8222,http://n2:8222,http://n3:8222',
  helmService: 'conclave --context NAME --monitor http://nats-headless:8222',
} as const;
