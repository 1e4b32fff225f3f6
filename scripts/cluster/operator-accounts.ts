/** The demo's accounts in operator mode. Imports packages, so it is loaded after `npm ci`. */
import { encodeAccount, encodeOperator, encodeUser, type Export, type User } from '@nats-io/jwt';
import { createAccount, createOperator, createUser, type KeyPair } from '@nats-io/nkeys';
import type { Accounts, Login } from './accounts.ts';

export interface OperatorAccounts {
  /** With no observer. */
  accounts: Accounts;
  /** Its public key, and the seed of a signing key. */
  orders: { account: string; signingKey: string };
  /** For an update of its claims. */
  ordersJwt: (revocations: Record<string, number>) => Promise<string>;
}

const core = { subs: -1, data: -1, payload: -1, imports: -1, exports: -1, wildcards: true, conn: -1, leaf: -1 };
const limits = { ...core, mem_storage: -1, disk_storage: -1, streams: -1, consumer: -1 };

const seedOf = (key: KeyPair) => new TextDecoder().decode(key.getSeed());

/**
 * `ORDERS` imports its own JSZ, so that its users can be tenants.
 * @param appLimits the JetStream limits of `APP`, as in its JWT; none by default
 */
export async function operatorAccounts(appLimits: object = limits): Promise<OperatorAccounts> {
  const signer = createOperator();
  const [system, orders, app, signingKey] = [createAccount(), createAccount(), createAccount(), createAccount()];
  const [systemKey, account] = [system.getPublicKey(), orders.getPublicKey()];
  const ownRequests = { name: 'own requests', type: 'service' as const };
  /** As `nsc` makes it: each account can import only those with its own key. */
  const exports: Export[] = [
    { ...ownRequests, subject: '$SYS.REQ.ACCOUNT.*.*', response_type: 'Stream', account_token_position: 4 },
  ];
  const tenant = {
    limits: { ...limits, streams: 25, consumer: 50 },
    signing_keys: [signingKey.getPublicKey()],
    imports: [{ ...ownRequests, account: systemKey, subject: `$SYS.REQ.ACCOUNT.${account}.JSZ` }],
  };
  const ordersJwt: OperatorAccounts['ordersJwt'] = (revocations) =>
    encodeAccount('ORDERS', orders, { ...tenant, revocations }, { signer });
  const text = `operator: ${await encodeOperator('DEMO', signer, { system_account: systemKey })}
system_account: ${systemKey}
resolver: MEMORY
resolver_preload {
  ${systemKey}: ${await encodeAccount('SYS', system, { limits: core, exports }, { signer })}
  ${account}: ${await ordersJwt({})}
  ${app.getPublicKey()}: ${await encodeAccount('APP', app, { limits: { ...core, ...appLimits } }, { signer })}
}
`;
  const logins = {
    // The cluster's own requests sign nothing.
    admin: await login('admin', system, { bearer_token: true }),
    observer: { user: 'none', password: '' },
    orders: await login('orders', orders),
    app: await login('app', app),
  };
  return { accounts: { text, logins }, orders: { account, signingKey: seedOf(signingKey) }, ordersJwt };
}

async function login(user: string, account: KeyPair, claims: Partial<User> = {}): Promise<Login> {
  const key = createUser();
  return { user, password: '', jwt: await encodeUser(user, key, account, claims), seed: seedOf(key) };
}
