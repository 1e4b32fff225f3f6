import { encodeAccount, encodeOperator, encodeUser, fmtCreds } from '@nats-io/jwt';
import { createAccount, createOperator, createUser, type KeyPair } from '@nats-io/nkeys';
import type { Accounts } from '#scripts/cluster/accounts.ts';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { disableAnonymousSnippet } from '#domain/session/access/snippet.ts';

/** Two JetStream accounts, of which the system account imports only one. */
export interface AccountSetup {
  readonly accounts: Accounts;
  /** Credentials of a system account user. */
  readonly system: Credentials;
  /** Credentials of each account's user, by account name. */
  readonly of: Readonly<Record<'IMPORTED' | 'ORDERS', Credentials>>;
  /** The ids that the servers use for the accounts. */
  readonly ids: Readonly<Record<'IMPORTED' | 'ORDERS', string>>;
}

const placeholderUser = { user: 'none', password: 'none' };

type UserAndPassword = Accounts['logins']['admin'];

function usersOf(admin: UserAndPassword, orders: UserAndPassword = placeholderUser): Accounts['logins'] {
  return { admin, observer: placeholderUser, orders, app: placeholderUser };
}

const password = (user: string) => ({ kind: 'password', user, password: `of-${user}-in-this-test` }) as const;

/** Accounts in a configuration file. */
export function configuredAccounts(): AccountSetup {
  const [system, imported, orders] = [password('admin'), password('imported'), password('orders')];
  const users = (login: ReturnType<typeof password>) =>
    `users: [ { user: "${login.user}", password: "${login.password}" } ]`;
  return {
    accounts: {
      text: `accounts {
  "$SYS" { ${users(system)}
    imports: [ { service: { account: IMPORTED, subject: "$JS.API.>" }, to: "IMPORTED.$JS.API.>" } ] }
  IMPORTED { jetstream: enabled, ${users(imported)}
    exports: [ { service: "$JS.API.>", response_type: stream, accounts: ["$SYS"] } ] }
  ORDERS { jetstream: enabled, ${users(orders)} }
}
system_account: "$SYS"
`,
      logins: usersOf(system, orders),
    },
    system,
    of: { IMPORTED: imported, ORDERS: orders },
    ids: { IMPORTED: 'IMPORTED', ORDERS: 'ORDERS' },
  };
}

/** Only a system account: all other clients, including anonymous ones, use the default account. */
export function defaultAccountOnly(): { readonly accounts: Accounts; readonly system: Credentials } {
  const system = password('admin');
  const user = `{ user: "${system.user}", password: "${system.password}" }`;
  return {
    accounts: {
      text: `accounts { "$SYS" { users: [ ${user} ] } }\nsystem_account: "$SYS"\n`,
      logins: usersOf(system),
    },
    system,
  };
}

/** The same with a user for the default account, as the console recommends. Anonymous clients are rejected. */
export function defaultAccountClosed(): {
  readonly accounts: Accounts;
  readonly system: Credentials;
  readonly app: Credentials;
} {
  const { accounts, system } = defaultAccountOnly();
  const app = password('app');
  const fix = disableAnonymousSnippet
    .replace('user: "app"', `user: "${app.user}"`)
    .replace(/password: "[^"]*"/, `password: "${app.password}"`);
  return { accounts: { ...accounts, text: `${accounts.text}${fix}\n` }, system, app };
}

/** A system account that may publish to `audit.>` in an account that stores those messages. */
export function auditedAccounts(): {
  readonly accounts: Accounts;
  readonly system: Credentials;
  readonly audit: Credentials;
} {
  const [system, audit] = [password('admin'), password('auditor')];
  const users = (login: UserAndPassword) => `users: [ { user: "${login.user}", password: "${login.password}" } ]`;
  return {
    accounts: {
      text: `accounts {
  "$SYS" { ${users(system)}
    imports: [ { service: { account: AUDIT, subject: "audit.>" } } ] }
  AUDIT { jetstream: enabled, ${users(audit)}
    exports: [ { service: "audit.>", accounts: ["$SYS"] } ] }
}
system_account: "$SYS"
`,
      logins: usersOf(system),
    },
    system,
    audit,
  };
}

const limits = {
  ...{ subs: -1, data: -1, payload: -1, imports: -1, exports: -1, wildcards: true, conn: -1, leaf: -1 },
  ...{ mem_storage: -1, disk_storage: -1, streams: -1, consumer: -1 },
};

/** The same in operator mode: accounts are identified by public keys and have friendly names. */
export async function signedAccounts(): Promise<AccountSetup> {
  const operator = createOperator();
  const keys = { system: createAccount(), IMPORTED: createAccount(), ORDERS: createAccount() };
  const ids = { IMPORTED: keys.IMPORTED.getPublicKey(), ORDERS: keys.ORDERS.getPublicKey() };
  const system = keys.system.getPublicKey();
  const signer = { signer: operator };
  const api = { name: 'api', subject: '$JS.API.>', type: 'service' } as const;
  const jwts = [
    [
      system,
      await encodeAccount(
        'SYS',
        keys.system,
        {
          limits: { ...limits, mem_storage: 0, disk_storage: 0, streams: 0, consumer: 0 },
          imports: [{ ...api, account: ids.IMPORTED, local_subject: 'IMPORTED.$JS.API.>' }],
        },
        signer,
      ),
    ],
    [
      ids.IMPORTED,
      await encodeAccount(
        'IMPORTED',
        keys.IMPORTED,
        { limits, exports: [{ ...api, response_type: 'Stream' }] },
        signer,
      ),
    ],
    [ids.ORDERS, await encodeAccount('ORDERS', keys.ORDERS, { limits }, signer)],
  ] as const;
  const text = `operator: ${await encodeOperator('OP', operator, { system_account: system })}
system_account: ${system}
resolver: MEMORY
resolver_preload: { ${jwts.map((entry) => entry.join(': ')).join(', ')} }
`;
  return {
    accounts: { text, logins: usersOf(placeholderUser) },
    system: await credsOf(keys.system),
    of: { IMPORTED: await credsOf(keys.IMPORTED), ORDERS: await credsOf(keys.ORDERS) },
    ids,
  };
}

async function credsOf(account: KeyPair): Promise<Credentials> {
  const user = createUser();
  const jwt = await encodeUser('ada', user, account);
  return { kind: 'creds', text: new TextDecoder().decode(fmtCreds(jwt, user)) };
}
