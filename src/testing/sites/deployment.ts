/** Two regions with gateways, two edges whose links can be cut, and accounts that import from APP. */
import type { Accounts, LoginName } from '#scripts/cluster/accounts.ts';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import type { FlowCase, FlowSite } from './flow-cases.ts';

/** The server to which a site's applications connect. All streams of `west` are on that one. */
export const serverAt = { hub: 'n1-c1', west: 'n1-c2', edge1: 'leaf1', edge2: 'leaf2' } as const;

function accounts(): Accounts {
  const password = crypto.randomUUID();
  const users = (user: string) => `users: [{ user: ${user}, password: "${password}" }]`;
  const flowControl = '{ service: { account: APP, subject: "$JS.FC.>" } }';
  const importer = (name: string, more: readonly string[]) => `${name} { jetstream: enabled, ${users(name)}, imports: [
    { service: { account: APP, subject: "$JS.API.CONSUMER.>" }, to: "FROM.APP.API.CONSUMER.>" }
    { stream: { account: APP, subject: "deliver.${name}.>" } }
    ${more.join('\n')}
  ] }`;
  const exported = `exports: [
    { service: "$JS.API.CONSUMER.>", response_type: stream }, { service: "$JS.FC.>" }, { stream: "deliver.>" }
  ]`;
  const block = (app: string, ...others: string[]) =>
    `accounts {\n"$SYS" { ${users('admin')} }\nAPP { jetstream: enabled, ${users('APP')}${app} }\n${others.join('\n')}\n}\nsystem_account: "$SYS"\n`;
  const login = (user: string) => ({ user, password });
  return {
    text: block(`, ${exported}`, importer('DEST', [flowControl]), importer('BARE', [])),
    leafText: block(''),
    logins: { admin: login('admin'), app: login('APP'), APP: login('APP'), DEST: login('DEST'), BARE: login('BARE') },
  } as unknown as Accounts;
}

export async function startDeployment(line: Line) {
  const { path: binary } = await ensureNatsServer({ line });
  const names = ['n1-c1', 'n2-c1', 'n3-c1', 'n1-c2', 'n2-c2', 'leaf1', 'leaf2'];
  const cluster = await startCluster({
    binary,
    topology: 'super',
    names,
    accounts: accounts(),
    separateUplinks: true,
    hubDomain: 'hub',
  });
  await cluster.waitUntilHealthy(90_000);
  const clients = new Map<string, ReturnType<typeof connectAs>>();

  function clientAt(site: FlowSite, account: FlowCase['account'] = 'APP') {
    const client =
      clients.get(site + account) ?? connectAs(cluster, account as LoginName, [cluster.server(serverAt[site])]);
    clients.set(site + account, client);
    return client;
  }

  /** Repeats a request until it succeeds, because a new deployment drops some. */
  async function api(site: FlowSite, account: FlowCase['account'], subject: string, body: object = {}) {
    const attempt = async () => {
      const client = await clientAt(site, account);
      const reply = await client.request(`$JS.API.${subject}`, JSON.stringify(body), { timeout: 5000 });
      const answer = reply.json<Record<string, unknown>>();
      if (answer['error']) throw new Error(JSON.stringify(answer['error']));
      return answer;
    };
    return waitFor(attempt, { what: `${subject} at ${site}`, timeoutMs: 60_000, intervalMs: 500 });
  }

  async function dispose() {
    await Promise.all([...clients.values()].map(async (client) => (await client).close()));
    await cluster.dispose();
  }

  return { cluster, clientAt, api, dispose };
}

export type Deployment = Awaited<ReturnType<typeof startDeployment>>;
