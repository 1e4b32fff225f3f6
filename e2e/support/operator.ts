import { encodeAccount, encodeOperator, encodeUser } from '@nats-io/jwt';
import { createAccount, createOperator, createUser } from '@nats-io/nkeys';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import { credentialsFile } from '#testing/user-credentials.ts';

/** An operator and its accounts, as `nsc` would create them. Users have signed credentials instead of passwords. */
export interface Operator {
  /** Server configuration that trusts this operator. */
  readonly accounts: Accounts;
  /** A credentials file for a new user. `expires` is Unix time in seconds; by default it never expires. */
  creds(account: 'system' | 'full', expires?: number): Promise<string>;
}

const unlimited = { subs: -1, data: -1, payload: -1, imports: -1, exports: -1, wildcards: true, conn: -1, leaf: -1 };

export async function createOperatorMode(): Promise<Operator> {
  const operator = createOperator();
  const keys = { system: createAccount(), full: createAccount() };
  const system = keys.system.getPublicKey();
  const operatorJwt = await encodeOperator('OP', operator, { system_account: system });
  const systemJwt = await encodeAccount('SYS', keys.system, { limits: unlimited }, { signer: operator });
  const fullJwt = await encodeAccount('FULL', keys.full, { limits: { ...unlimited, conn: 0 } }, { signer: operator });
  const nobody = { user: 'none', password: 'none' };
  return {
    accounts: {
      text: `operator: ${operatorJwt}
system_account: ${system}
resolver: MEMORY
resolver_preload: { ${system}: ${systemJwt}, ${keys.full.getPublicKey()}: ${fullJwt} }`,
      logins: { admin: nobody, observer: nobody, orders: nobody, app: nobody },
    },
    creds: async (account, expires) => {
      const user = createUser();
      const limits = expires === undefined ? {} : { exp: expires };
      const jwt = await encodeUser('ada', user, keys[account], {}, limits);
      return credentialsFile(jwt, new TextDecoder().decode(user.getSeed()));
    },
  };
}
