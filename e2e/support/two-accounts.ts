import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { demoAccounts, type Login } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Line } from '#scripts/nats-server/lines.ts';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import type { ObjectList } from '#domain/buckets/buckets.ts';
import type { FetchResult } from '#domain/account/consume.ts';
import type { Plan } from '#domain/actions/commands/command.ts';
import { accountId } from '#domain/base/ids.ts';
import { hashToken, newToken } from '#service/access/credentials.ts';
import { askAs, createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { bearer, issueToken, type WantedToken } from './frame-tokens.ts';
import { backUp, visit, type Targets, type Visitor } from './operations.ts';
import { clientUrl } from './service.ts';
import { openSocket } from './service-client.ts';

/** Three servers and a service, with two accounts whose every name and text carries a mark, apart from shared names. */

export const alpha = { account: accountId('ALPHA_ACCOUNT'), mark: 'alpha_', login: 'app' } as const;
export const bravo = { account: accountId('BRAVO_ACCOUNT'), mark: 'bravo_', login: 'orders' } as const;
export type Side = typeof alpha | typeof bravo;
/** The service is not signed in to it, and reaches it only under its prefix. */
export const importedAccount = accountId('IMPORTED');
/** Of the service's own users. */
export const serviceMark = 'provider_';

export const keyIn = (account: string, ...names: readonly string[]) => ['', account, ...names].join('\n');

const loginOf = (user: string): Login => ({ user, password: randomBytes(16).toString('hex') });
const users = (...logins: readonly Login[]) =>
  `users: [ ${logins.map(({ user, password }) => `{ user: ${user}, password: "${password}" }`).join(', ')} ]`;

function accountsText(admin: Login, members: Readonly<Record<string, readonly Login[]>>): string {
  const imports = Object.keys(members).map(
    (name) => `{ service: { account: ${name}, subject: "$JS.API.>" }, to: "${name}.$JS.API.>" }`,
  );
  const exports = 'exports: [ { service: "$JS.API.>", response_type: stream, accounts: ["$SYS"] } ]';
  return [
    `accounts {\n"$SYS" { ${users(admin)}, imports: [ ${imports.join(', ')} ] }`,
    ...Object.entries(members).map(([name, own]) => `${name} { jetstream: enabled, ${users(...own)}, ${exports} }`),
    '}\nsystem_account: "$SYS"\n',
  ].join('\n');
}

async function fill(cluster: Cluster, { mark, login }: Side) {
  const buckets = { allow_rollup_hdrs: true, description: `${mark}description` };
  for (const config of [
    { name: 'shared', subjects: ['shared.>'], num_replicas: 3, description: `${mark}description` },
    { name: `${mark}only`, subjects: [`${mark}subject`] },
    { name: 'KV_keys', subjects: ['$KV.keys.>'], ...buckets },
    { name: 'OBJ_files', subjects: ['$O.files.C.>', '$O.files.M.>'], ...buckets },
  ])
    await createStream(cluster, config, login);
  for (const name of ['reader', `${mark}reader`]) {
    const config = { durable_name: name, ack_policy: 'explicit', ack_wait: 3600e9 };
    await askAs(cluster, login, `CONSUMER.DURABLE.CREATE.shared.${name}`, { stream_name: 'shared', config });
  }
  await (await connectAs(cluster, login, undefined, `${mark}closed`)).close();
  const client = await connectAs(cluster, login, undefined, `${mark}client`);
  await client.jetstream().publish('$KV.keys.key', `${mark}value`, retryingPublishOptions);
  return client;
}

export type TwoAccounts = Awaited<ReturnType<typeof startTwoAccounts>>;

/** `grants`: those that get a token of the tokens file besides the administrator, as `ROLE` or `ROLE@ACCOUNT`. */
export async function startTwoAccounts(line: Line, grants: readonly string[] = [], env: Record<string, string> = {}) {
  const { path, version } = await ensureNatsServer({ line });
  const [admin, app, orders] = [loginOf(`${serviceMark}admin`), loginOf('alpha_user'), loginOf('bravo_user')];
  const [inAlpha, inBravo, imported] = [loginOf(`${serviceMark}a`), loginOf(`${serviceMark}b`), loginOf('imported')];
  const members = {
    [alpha.account]: [app, inAlpha],
    [bravo.account]: [orders, inBravo],
    [importedAccount]: [imported],
  };
  const logins = { ...demoAccounts(version).logins, admin, app, orders };
  const accounts = { text: accountsText(admin, members), logins };
  const cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], websocket: false, accounts });
  await cluster.waitUntilHealthy();
  const clients = { app: await fill(cluster, alpha), orders: await fill(cluster, bravo) };

  const tokens = new Map(['administrator', ...grants].map((grant) => [grant, newToken()]));
  const tokensFile = join(cluster.dir, 'tokens');
  const lines = [...tokens].map(([grant, token], at) => `${serviceMark}${String(at)}:${grant}:${hashToken(token)}\n`);
  writeFileSync(tokensFile, lines.join(''), { mode: 0o600 });
  const service = await serveCluster({
    ...{ folder: join(cluster.dir, 'service'), urls: cluster.servers.map(clientUrl), pages: demoBuild.directory },
    ...{ login: admin, accounts: [inAlpha, inBravo], args: ['--auth-tokens', tokensFile] },
    env,
  });
  const adminToken = tokens.get('administrator')!;
  const { messages } = await openSocket(service, bearer(adminToken), 'unknown');
  const { build } = await waitFor(() => messages.find((message) => message.type === 'hello'), { what: 'hello' });
  const visitWith = (token: string) => visit(service, bearer(token), build);

  return {
    ...{ cluster, service, clients, tokens, importedLogin: imported },
    visitAs: (grant: string) => visitWith(tokens.get(grant)!),
    visitFrame: async (wanted: WantedToken) => visitWith((await issueToken(service, adminToken, wanted)).value),

    /** New things for attempts to use up. `owner`: a page that may do everything in the account. */
    async prepare({ account, mark, login }: Side, owner: Visitor, incident = ''): Promise<Targets> {
      const [stream, store] = [keyIn(account, 'shared'), keyIn(account, 'OBJ_files')];
      const consumer = keyIn(account, 'shared', 'reader');
      const jetstream = clients[login].jetstream();
      let sequence = 0;
      for (let sent = 0; sent < 4; sent += 1)
        ({ seq: sequence } = await jetstream.publish(`shared.${mark}subject`, `${mark}body`, retryingPublishOptions));
      const name = `${mark}object`;
      await (await jetstream.views.os('files')).putBlob({ name }, new TextEncoder().encode(`${mark}content`));
      const query = <Value>(what: string, args: unknown) => owner.value<Value>('accountQuery', { name: what, args });
      const plan = await allowedPlan(owner, { kind: 'messageDelete', stream, sequence, erase: false });
      const { objects } = await query<ObjectList>('objectList', { stream: store });
      const { deliveries } = await query<FetchResult>('fetchNext', { consumer, batch: 1, wait: 5000, group: null });
      return {
        ...{ stream, consumer, store, incident, plan, bucket: keyIn(account, 'KV_keys'), reply: deliveries[0]!.reply! },
        object: objects.find((object) => object.name === name)!.entry,
        download: await backUp(owner, stream),
        login: { account: importedAccount, ...imported },
      };
    },

    /** All that an operation could change in an account, as the servers tell its own user. */
    async assetsOf({ login }: Side) {
      const manager = await clients[login].jetstreamManager();
      const streams = await manager.streams.list().next();
      const consumers = await manager.consumers.list('shared').next();
      return new Set([
        ...streams.map(({ config, state }) => ({ config, messages: state.messages, last: state.last_seq })),
        ...consumers.map(({ config, delivered, num_ack_pending }) => [config, delivered.consumer_seq, num_ack_pending]),
      ]);
    },

    async stop() {
      await Promise.all(Object.values(clients).map((client) => client.close()));
      await service.stop();
      await cluster.dispose();
    },
  };
}

/** A plan is refused until the model has what it needs, as a button is disabled until then. */
export function allowedPlan(page: Visitor, command: Readonly<Record<string, unknown>>): Promise<Plan> {
  const plan = async () => {
    const made = await page.value<Plan>('planCommand', command);
    if (made.permit.kind === 'refused') throw new Error(made.permit.reason);
    return made;
  };
  return waitFor(plan, { what: `a plan for ${String(command['kind'])}`, intervalMs: 200 });
}
