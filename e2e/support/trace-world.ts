import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { startWorld } from './world.ts';

const { logins } = demoAccounts('2.11.0');
const users = ({ user, password }: typeof logins.app) => `users: [{ user: ${user}, password: "${password}" }]`;
const accountsText = (ofApp = '', ofOrders = '') => `accounts {
  "$SYS" { ${users(logins.admin)} }
  APP { jetstream: enabled, ${users(logins.app)}\n${ofApp} }
  ORDERS { jetstream: enabled, ${users(logins.orders)}\n${ofOrders} }
}
system_account: "$SYS"
`;
const accounts = {
  logins,
  leafText: accountsText(),
  text: accountsText(
    `mappings { "till.*": "sales.{{wildcard(1)}}" }
     exports: [{ stream: "sales.>" }]
     imports: [{ service: { account: ORDERS, subject: "tax.quote" }, to: "quote" }]`,
    `exports: [{ service: "tax.quote", allow_trace: true }]
     imports: [{ stream: { account: APP, subject: "sales.>" }, prefix: shop, allow_trace: true }]`,
  ),
};

/** The login, server, name, subject and queue group of each. */
export const subscribers = [
  ['app', 'leaf1', 'shop-display', 'sales.*'],
  ['app', 'n2-c1', 'loyalty', 'sales.>'],
  ['app', 'n3-c2', 'fraud-check', 'sales.eu', 'checkers'],
  ['orders', 'n3-c1', 'bookkeeping', 'shop.sales.*'],
  ['orders', 'n2-c2', 'tax-service', 'tax.quote'],
] as const;

export type TraceWorld = Awaited<ReturnType<typeof startTraceWorld>>;

/** A super-cluster with a leaf node, whose accounts map subjects and import from each other. */
export async function startTraceWorld() {
  const world = await startWorld({ topology: 'super', fill: false, accounts });
  const { cluster } = world;
  await cluster.waitUntilHealthy(90_000);
  await createStream(cluster, { name: 'SALES', subjects: ['sales.>'], placement: { cluster: 'c1' } }, 'app');
  await createStream(cluster, { name: 'LEDGER', subjects: ['shop.sales.us'] }, 'orders');
  const delivered: string[] = [];
  const clients = await Promise.all(
    subscribers.map(async ([login, server, name, subject, queue]) => {
      const client = await connectAs(cluster, login, [cluster.server(server)], name);
      client.subscribe(subject, { ...(queue && { queue }), callback: () => void delivered.push(name) });
      await client.flush();
      return client;
    }),
  );
  return {
    ...world,
    /** The subscribers that have received a message. */
    delivered: () => Promise.all(clients.map((client) => client.flush())).then(() => delivered),
    dispose: () => Promise.all(clients.map((client) => client.close())).then(() => world.dispose()),
  };
}
