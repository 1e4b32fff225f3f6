import './engine/websocket.ts';
import { connect, type NatsConnection } from 'nats.ws';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Login } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { randomId } from '#lib/random-id.ts';
import {
  addedUsers,
  requestRows,
  subscriptionRows,
  unrestricted,
  users,
  type RequestRow,
  type User,
} from './nats-permission-table.ts';
import { accountsWith, loginOf } from './tenant-users.ts';

/** `nothing`: the permissions let the request pass, but there is no response, or one that refuses it. */
type Verdict = 'served' | 'denied' | 'nothing';

interface Client {
  readonly connection: NatsConnection;
  readonly inboxPrefix: string;
  /** The subjects of the server's permission violations. */
  readonly denied: Set<string>;
}

interface Jsz {
  readonly meta_cluster: { readonly leader: string; readonly cluster_size: number };
  readonly account_details?: readonly { readonly stream_detail?: readonly JszStream[] }[];
}

interface JszStream {
  readonly name: string;
  readonly created: string;
  readonly config: object;
  readonly state: object;
  readonly cluster: { readonly leader: string; readonly replicas?: readonly { readonly name: string }[] };
  readonly consumer_detail?: readonly {
    readonly name: string;
    readonly config: object;
    readonly num_ack_pending: number;
    readonly cluster: { readonly leader: string };
  }[];
}

/** Servers ignore some requests without a response. That they did nothing is shown by the cluster's state. */
const silenceMs = 1000;
const secret = 'only-for-the-other-account';
const outsiders: readonly User[] = ['admin', 'steward', 'observer'];

function expected({ served, unserved = [] }: RequestRow, user: User): Verdict {
  if (served.includes(user)) return 'served';
  return [...unrestricted, ...unserved].includes(user) ? 'nothing' : 'denied';
}

const byName = <Named extends { readonly name: string }>(all: readonly Named[] = []) =>
  all.toSorted((a, b) => a.name.localeCompare(b.name));

describeLines('2.10')('what NATS users may do on %s', (line) => {
  let cluster: Cluster;
  /** A client of the other account. */
  let victim: NatsConnection;
  let cid = 0;
  const clients = new Map<User, Client>();
  const connections: NatsConnection[] = [];
  const counts = { requests: 0, subscriptions: 0, contents: 0, states: 0 };

  async function open({ user, password, inboxPrefix = '_INBOX' }: Login): Promise<Client> {
    const servers = cluster.server('n1').wsUrl;
    const connection = await connect({ servers, user, pass: password, inboxPrefix, reconnect: false });
    connections.push(connection);
    const denied = new Set<string>();
    void (async () => {
      for await (const { permissionContext: context } of connection.status()) if (context) denied.add(context.subject);
    })();
    return { connection, inboxPrefix, denied };
  }

  /** A violation arrives before the PONG, and the second round trip gives the library time to report it. */
  async function isDenied({ connection, denied }: Client, subject: string, act: () => void): Promise<boolean> {
    denied.delete(subject);
    act();
    await connection.flush();
    await connection.flush();
    return denied.has(subject);
  }

  async function send(user: User, row: RequestRow): Promise<{ readonly verdict: Verdict; readonly text: string }> {
    const client = clients.get(user)!;
    const isServed = row.served.includes(user);
    const control = isServed ? row.control : undefined;
    const subject = row.subject.replace('<id>', client.connection.info!.server_id);
    const options = control?.body ?? row.body;
    const body = options === undefined ? '' : JSON.stringify(options).replace('"<cid>"', String(cid));
    const reply = `${client.inboxPrefix}.${randomId()}`;
    const responses = client.connection.subscribe(reply, { max: row.all && isServed ? 3 : 1 });
    const timer = setTimeout(() => responses.unsubscribe(), isServed ? 20_000 : silenceMs);
    const denied = await isDenied(client, subject, () => client.connection.publish(subject, body, { reply }));
    if (denied) responses.unsubscribe();
    const texts: string[] = [];
    for await (const message of responses) if (!message.headers?.code) texts.push(message.string());
    clearTimeout(timer);
    const text = texts.join('\n');
    const isDone = control ? text.includes(`"err_code":${control.errorCode}`) : !text.includes('"error":{');
    if (denied) return { verdict: 'denied', text };
    return { verdict: texts.length > 0 && isDone ? 'served' : 'nothing', text };
  }

  /** From the monitoring ports, so independent of any user. */
  async function state(): Promise<string> {
    const read = async ({ name }: { readonly name: string }) => {
      const jsz = (await cluster.monitor(name, '/jsz?consumers=true&config=true')) as Jsz;
      const { config_load_time: loaded } = (await cluster.monitor(name, '/varz')) as { config_load_time: string };
      const streams = byName(jsz.account_details?.flatMap(({ stream_detail: own = [] }) => own)).map((stream) => [
        ...[stream.created, stream.config, stream.state, stream.cluster.leader],
        byName(stream.cluster.replicas).map((peer) => peer.name),
        byName(stream.consumer_detail).map((one) => [one.name, one.config, one.num_ack_pending, one.cluster.leader]),
      ]);
      return [loaded, jsz.meta_cluster.leader, jsz.meta_cluster.cluster_size, streams];
    };
    return JSON.stringify([await Promise.all(cluster.servers.map(read)), victim.isClosed()]);
  }

  async function api(login: 'orders' | 'app', subject: string, body?: object): Promise<void> {
    const isDone = async () => {
      const { clientPort } = cluster.server('n1');
      const { error } = (await request(clientPort, cluster.logins[login], subject, body)) as {
        error?: { code: number };
      };
      return error === undefined || (subject.includes('.DELETE.') && error.code === 404);
    };
    await waitFor(isDone, { what: subject });
  }

  const consumer = (stream: string) =>
    api('orders', `$JS.API.CONSUMER.CREATE.${stream}.C`, {
      stream_name: stream,
      config: { durable_name: 'C', ack_policy: 'explicit', ack_wait: 6e11 },
    });

  /** Undoes what a user has done to S and NEW. */
  async function reset(): Promise<void> {
    for (const name of ['S', 'NEW']) await api('orders', `$JS.API.STREAM.DELETE.${name}`);
    const config = { name: 'S', subjects: ['orders.>'], allow_direct: true, placement: { tags: ['az:a'] } };
    await api('orders', '$JS.API.STREAM.CREATE.S', config);
    await consumer('S');
    await api('orders', 'orders.first', {});
  }

  /** Waits until every server knows the leaders of R3 and its consumer. */
  async function settled(): Promise<void> {
    await cluster.waitUntilHealthy();
    const isLed = async () => {
      const all = await Promise.all(cluster.servers.map(({ name }) => cluster.monitor(name, '/jsz?consumers=true')));
      const leaders = (all as Jsz[]).map(({ account_details: accounts = [] }) => {
        const stream = accounts.flatMap(({ stream_detail: own = [] }) => own).find(({ name }) => name === 'R3');
        return `${stream?.cluster.leader} ${stream?.consumer_detail?.[0]?.cluster.leader}`;
      });
      return new Set(leaders).size === 1 && /^n\d n\d$/.test(leaders[0]!);
    };
    await waitFor(isLed, { what: 'the leaders of R3' });
  }

  const loginFor = (user: User): Login =>
    user === 'admin' || user === 'orders' || user === 'observer' ? cluster.logins[user] : loginOf(user);

  beforeAll(async () => {
    const { path, version } = await ensureNatsServer({ line });
    cluster = await startCluster({
      binary: path,
      names: ['n1', 'n2', 'n3'],
      accounts: accountsWith(version, addedUsers),
    });
    await cluster.waitUntilHealthy();
    const onFirst = { placement: { tags: ['az:a'] } };
    await api('orders', '$JS.API.STREAM.CREATE.R3', { name: 'R3', num_replicas: 3 });
    await api('orders', '$JS.API.STREAM.CREATE.KV_K', { name: 'KV_K', subjects: ['$KV.K.>'], ...onFirst });
    await api('app', '$JS.API.STREAM.CREATE.FOREIGN', { name: 'FOREIGN', ...onFirst });
    await api('app', 'FOREIGN', { secret });
    await consumer('R3');
    await reset();
    for (const user of users) clients.set(user, await open(loginFor(user)));
    victim = (await open(cluster.logins.app)).connection;
    cid = victim.info!.client_id;
    await settled();
  });
  afterAll(async () => {
    await Promise.all(connections.map((connection) => connection.close()));
    await cluster.dispose();
    const total = Object.values(counts).reduce((sum, count) => sum + count);
    const subjects = requestRows.length + subscriptionRows.length;
    const parts = Object.entries(counts).map(([what, count]) => `${count} ${what}`);
    console.log(
      `NATS ${cluster.version}: ${users.length} users x ${subjects} subjects, ${total} assertions (${parts.join(', ')})`,
    );
  });

  function check(kind: keyof typeof counts, what: string, found: unknown, wanted: unknown): void {
    counts[kind] += 1;
    expect.soft(found, what).toEqual(wanted);
  }

  it('refuses every request that a user must not make, and the cluster stays as it was', async () => {
    const before = await state();
    const refuse = async (user: User) => {
      for (const row of requestRows.filter(({ served }) => !served.includes(user)))
        check('requests', `${user}: ${row.subject}`, (await send(user, row)).verdict, expected(row, user));
    };
    await Promise.all(users.map(refuse));
    check('states', 'after the refusals', await state(), before);
  });

  it('lets a user subscribe only to its inbox and its events', async () => {
    for (const user of users) {
      const client = await open(loginFor(user));
      for (const [subject, allowed] of subscriptionRows) {
        const denied = await isDenied(client, subject, () => client.connection.subscribe(subject, { callback() {} }));
        check('subscriptions', `${user}: ${subject}`, denied, ![...unrestricted, ...allowed].includes(user));
      }
      await client.connection.close();
    }
  });

  it('keeps another account’s messages even from a user who subscribes to everything', async () => {
    const heard = { orders: '', app: '' };
    const listeners = [];
    for (const login of ['orders', 'app'] as const) {
      const { connection } = await open(cluster.logins[login]);
      connection.subscribe('>', { callback: (_, message) => void (heard[login] += message.string()) });
      await connection.flush();
      listeners.push(connection);
    }
    await api('app', 'FOREIGN', { secret });
    await api('orders', 'orders.second', { own: 'own-message' });
    for (const connection of listeners) await connection.drain();
    check('contents', 'the other account', heard.app.includes(secret), true);
    check('contents', 'the own account', heard.orders.includes('own-message'), true);
    check('contents', 'across accounts', heard.orders.includes(secret), false);
  });

  it('serves every request that a user may make, and a tenant with nothing of the other account', async () => {
    let namesOther = false;
    for (const row of requestRows) {
      for (const user of row.served) {
        const what = `${user}: ${row.subject}`;
        // A stream has one snapshot at a time, and nobody reads these to their end.
        if (row.subject.includes('SNAPSHOT') || (row.changes && !outsiders.includes(user))) await reset();
        if (/STEPDOWN|PEER/.test(row.subject)) await settled();
        const before = row.changes ? await state() : null;
        const { verdict, text } = await send(user, row);
        check('requests', `${what} ${text.slice(0, 300)}`, verdict, 'served');
        const hasOther = /FOREIGN|"APP"|"app"/.test(text);
        if (outsiders.includes(user)) namesOther ||= hasOther;
        else check('contents', what, hasOther, false);
        if (before === null) continue;
        const hasChanged = waitFor(async () => (await state()) !== before, { what }).catch(() => false);
        check('states', what, await hasChanged, true);
      }
    }
    check('contents', 'the cluster’s users see the other account', namesOther, true);
  }, 300_000);
});
