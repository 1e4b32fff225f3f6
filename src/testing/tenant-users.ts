import { tenantPermissions } from '#examples/embed/permissions.ts';
import { demoAccounts, type Accounts, type Login } from '#scripts/cluster/accounts.ts';
import { scopes, type Scope } from '#domain/session/access/scopes.ts';

/** A user that is added to the demo's accounts. */
export interface AddedUser {
  readonly account: '$SYS' | 'ORDERS' | 'APP';
  readonly name: string;
  readonly publish: readonly string[];
  readonly subscribe: readonly string[];
}

export const inboxOf = (name: string) => `_INBOX_${name}`;

export function loginOf(name: string): Login {
  return { user: name, password: `${name}-password`, inboxPrefix: inboxOf(name) };
}

/** A user of ORDERS with what the reference back end grants for these scopes. */
function tenantUser(name: string, granted: readonly Scope[], listsClients = false): AddedUser {
  const tenant = {
    account: 'ORDERS',
    inboxPrefix: inboxOf(name),
    subjects: ['orders.>'],
    watchedSubjects: ['stock.>'],
  };
  const { pub, sub } = tenantPermissions({ ...tenant, scopes: granted, listsClients });
  return { account: 'ORDERS', name, publish: pub.allow, subscribe: sub.allow };
}

/** One user for each scope, named after it, and `all`. */
export const tenantUsers: readonly AddedUser[] = [
  ...scopes.map((scope) => tenantUser(scope, [scope])),
  tenantUser('all', scopes, true),
];

/** The demo's accounts with more users. */
export function accountsWith(version: string, users: readonly AddedUser[]): Accounts {
  const accounts = demoAccounts(version);
  const firstUsers = { $SYS: 'admin', ORDERS: 'orders', APP: 'app' };
  const text = users.reduce((known, { account, name, publish, subscribe }) => {
    const { user, password } = loginOf(name);
    const permissions = { publish: { allow: publish }, subscribe: { allow: subscribe } };
    const first = `{ user: "${firstUsers[account]}"`;
    return known.replace(first, () => `${JSON.stringify({ user, password, permissions })},\n      ${first}`);
  }, accounts.text);
  return { ...accounts, text };
}
