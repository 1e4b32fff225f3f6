// @ts-check
/** The demo's accounts in operator mode. Imports packages, so it is loaded after `npm ci`. */
import { encodeAccount, encodeOperator, encodeUser } from '@nats-io/jwt';
import { createAccount, createOperator, createUser } from '@nats-io/nkeys';

/** @typedef {import('@nats-io/nkeys').KeyPair} KeyPair */

/**
 * @typedef {object} OperatorAccounts
 * @property {import('./accounts.mjs').Accounts} accounts with no observer
 * @property {{ account: string, signingKey: string }} orders its public key, and the seed of a signing key
 * @property {(revocations: Record<string, number>) => Promise<string>} ordersJwt for an update of its claims
 */

const core = { subs: -1, data: -1, payload: -1, imports: -1, exports: -1, wildcards: true, conn: -1, leaf: -1 };
const limits = { ...core, mem_storage: -1, disk_storage: -1, streams: -1, consumer: -1 };

const seedOf = (/** @type {KeyPair} */ key) => new TextDecoder().decode(key.getSeed());

/**
 * `ORDERS` imports its own JSZ, so that its users can be tenants.
 * @param {object} [appLimits] the JetStream limits of `APP`, as in its JWT; none by default
 * @returns {Promise<OperatorAccounts>}
 */
export async function operatorAccounts(appLimits = limits) {
  const signer = createOperator();
  const [system, orders, app, signingKey] = [createAccount(), createAccount(), createAccount(), createAccount()];
  const [systemKey, account] = [system.getPublicKey(), orders.getPublicKey()];
  const ownRequests = { name: 'own requests', type: /** @type {const} */ ('service') };
  /** @type {import('@nats-io/jwt').Export[]} as `nsc` makes it: each account can import only those with its own key */
  const exports = [
    { ...ownRequests, subject: '$SYS.REQ.ACCOUNT.*.*', response_type: 'Stream', account_token_position: 4 },
  ];
  const tenant = {
    limits: { ...limits, streams: 25, consumer: 50 },
    signing_keys: [signingKey.getPublicKey()],
    imports: [{ ...ownRequests, account: systemKey, subject: `$SYS.REQ.ACCOUNT.${account}.JSZ` }],
  };
  /** @type {OperatorAccounts['ordersJwt']} */
  const ordersJwt = (revocations) => encodeAccount('ORDERS', orders, { ...tenant, revocations }, { signer });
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

/**
 * @param {string} user
 * @param {KeyPair} account
 * @param {Partial<import('@nats-io/jwt').User>} [claims]
 * @returns {Promise<import('./accounts.mjs').Login>}
 */
async function login(user, account, claims = {}) {
  const key = createUser();
  return { user, password: '', jwt: await encodeUser(user, key, account, claims), seed: seedOf(key) };
}
