import { randomBytes } from 'node:crypto';
import { isAtLeast } from './version.ts';

export interface Login {
  user: string;
  password: string;
  /** With `seed`, in place of the password in operator mode. */
  jwt?: string;
  seed?: string;
  /** Present when the user may subscribe to replies under this prefix only. */
  inboxPrefix?: string;
}

export interface Logins {
  /** In `$SYS`, unrestricted. */
  admin: Login;
  /** In `MON`, read-only, WebSocket only (absent below 2.10: see `usesImports`). */
  observer: Login;
  /** In `ORDERS`, unrestricted. */
  orders: Login;
  /** In `APP`, unrestricted. */
  app: Login;
}

export type LoginName = keyof Logins;

export interface Accounts {
  /** The `accounts` block with `system_account`. */
  text: string;
  /** The same for leaf nodes, where it differs. */
  leafText?: string;
  logins: Logins;
}

const JETSTREAM_ACCOUNTS = ['APP', 'ORDERS'];

/** The one account that imports its own JSZ, so that its users can be tenants without the service. */
const TENANT = 'ORDERS';
const TENANT_REQUEST = `$SYS.REQ.ACCOUNT.${TENANT}.JSZ`;

/**
 * Requests that the observer may send. CONNZ and SUBSZ are excluded because they expose other users' addresses and
 * inboxes.
 */
const OBSERVER_REQUESTS = [
  ...['VARZ', 'JSZ', 'STATSZ', 'HEALTHZ', 'ROUTEZ', 'GATEWAYZ', 'LEAFZ', 'RAFTZ', 'IPQUEUESZ', 'ACCOUNTZ', 'IDZ'].map(
    (request) => `$SYS.REQ.SERVER.*.${request}`,
  ),
  '$SYS.REQ.ACCOUNT.*.JSZ',
  '$SYS.REQ.ACCOUNT.*.STATZ',
];

/** Events that the observer receives. */
const OBSERVER_EVENTS = [
  '$SYS.SERVER.*.STATSZ',
  '$SYS.SERVER.*.SHUTDOWN',
  '$SYS.SERVER.*.LAMEDUCK',
  '$JS.EVENT.ADVISORY.DOMAIN.LEADER_ELECTED',
  '$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.>',
  '$JS.EVENT.ADVISORY.STREAM.QUORUM_LOST.>',
  '$JS.EVENT.ADVISORY.CONSUMER.LEADER_ELECTED.>',
  '$JS.EVENT.ADVISORY.CONSUMER.QUORUM_LOST.>',
  '$JS.EVENT.ADVISORY.SERVER.REMOVED',
  '$JS.EVENT.ADVISORY.SERVER.OUT_OF_STORAGE',
  '$JS.EVENT.ADVISORY.SERVER.META_RESCUE',
  '$JS.EVENT.ADVISORY.API.LIMIT_REACHED',
];

/**
 * @param version such as `2.15.1`
 * @returns whether this server can import into `$SYS`. 2.9 reports an import cycle and does not start; nor
 *   would it restrict an observer in a separate account
 */
export function usesImports(version: string): boolean {
  return isAtLeast(version, 2, 10);
}

/**
 * The demo's accounts: `$SYS`, which administers `ORDERS` and `APP` through imports, and `MON` for observers.
 * @param version of the servers, such as `2.15.1`
 * @param passwords omitted ones are generated
 * @param ordersLimits the `jetstream` block of `ORDERS`, such as `{ max_streams: 25 }`; unlimited by default
 */
export function demoAccounts(
  version: string,
  passwords: Partial<Record<LoginName, string>> = {},
  ordersLimits = 'enabled',
): Accounts {
  const password = (name: LoginName) => passwords[name] ?? randomBytes(18).toString('base64url');
  const logins: Logins = {
    admin: { user: 'admin', password: password('admin') },
    observer: { user: 'wall', password: password('observer'), inboxPrefix: '_INBOX_wall' },
    orders: { user: 'orders', password: password('orders') },
    app: { user: 'app', password: password('app') },
  };
  const imports = usesImports(version);
  // A leaf node shares `$SYS` with its hub. If it imported its own JetStream accounts too, every request to the hub's
  // accounts would get a second response.
  const text = (isAdministered: boolean) => accountsText(logins, imports, isAdministered, ordersLimits);
  return { text: text(imports), leafText: text(false), logins };
}

/** @param isAdministered whether `$SYS` imports the JetStream accounts */
function accountsText(logins: Logins, hasObserver: boolean, isAdministered: boolean, ordersLimits: string) {
  const blocks = [
    systemAccount(logins.admin, hasObserver, isAdministered),
    jetStreamAccount('APP', logins.app, isAdministered),
    jetStreamAccount('ORDERS', logins.orders, isAdministered, ordersLimits),
    ...(hasObserver ? [monitorAccount(logins.observer)] : []),
  ];
  return `accounts {\n${blocks.join('\n')}\n}\nsystem_account: "$SYS"\n`;
}

function systemAccount(admin: Login, hasObserver: boolean, isAdministered: boolean) {
  const parts = [`users: [ ${user(admin)} ]`];
  if (isAdministered) parts.push(list('imports', JETSTREAM_ACCOUNTS.flatMap(accountImports)));
  if (hasObserver) {
    const toTenant = `{ service: "${TENANT_REQUEST}", response_type: stream, accounts: [${TENANT}] }`;
    const toMon = [...OBSERVER_REQUESTS.map(serviceToMon), ...OBSERVER_EVENTS.map(streamToMon)];
    parts.push(list('exports', [...toMon, toTenant]));
  }
  return block('"$SYS"', parts);
}

const accountImports = (account: string) => [
  `{ service: { account: ${account}, subject: "$JS.API.>" }, to: "${account}.$JS.API.>" }`,
  `{ stream: { account: ${account}, subject: "$JS.EVENT.ADVISORY.>" }, to: "${account}.$JS.EVENT.ADVISORY.>" }`,
];

const serviceToMon = (subject: string) => `{ service: "${subject}", response_type: stream, accounts: [MON] }`;

const streamToMon = (subject: string) => `{ stream: "${subject}", accounts: [MON] }`;

function jetStreamAccount(name: string, login: Login, isAdministered: boolean, limits = 'enabled') {
  const parts = [`jetstream: ${limits}`, `users: [ ${user(login)} ]`];
  if (isAdministered) {
    parts.push(
      list('exports', [
        '{ service: "$JS.API.>", response_type: stream, accounts: ["$SYS"] }',
        '{ stream: "$JS.EVENT.ADVISORY.>", accounts: ["$SYS"] }',
      ]),
    );
    if (name === TENANT)
      parts.push(list('imports', [`{ service: { account: "$SYS", subject: "${TENANT_REQUEST}" } }`]));
  }
  return block(name, parts);
}

function monitorAccount(observer: Login) {
  const publish = quoted([
    '$SYS.REQ.SERVER.*.*',
    '$SYS.REQ.ACCOUNT.*.JSZ',
    '$SYS.REQ.ACCOUNT.PING.STATZ',
    '$SYS.REQ.USER.INFO',
  ]);
  const subscribe = quoted([`${observer.inboxPrefix}.>`, ...OBSERVER_EVENTS]);
  const rights = `permissions: { publish: { allow: [${publish}] }, subscribe: { allow: [${subscribe}] } }`;
  return block('MON', [
    list('imports', [
      ...OBSERVER_REQUESTS.map((subject) => `{ service: { account: "$SYS", subject: "${subject}" } }`),
      ...OBSERVER_EVENTS.map((subject) => `{ stream: { account: "$SYS", subject: "${subject}" } }`),
    ]),
    `users: [ ${user(observer, `, allowed_connection_types: [WEBSOCKET], ${rights}`)} ]`,
  ]);
}

const user = (login: Login, more = '') => `{ user: "${login.user}", password: "${login.password}"${more} }`;

const quoted = (subjects: string[]) => subjects.map((subject) => `"${subject}"`).join(', ');

const list = (name: string, items: string[]) => `${name}: [\n      ${items.join('\n      ')}\n    ]`;

const block = (name: string, parts: string[]) => `  ${name} {\n    ${parts.join('\n    ')}\n  }`;
