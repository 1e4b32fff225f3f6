import '#testing/engine/websocket.ts';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { demoAccounts, usesImports, type Login } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { accountId } from '#domain/base/ids.ts';
import { hasFault } from '#domain/base/version.ts';
import { allOpenConnections, isSlow, type ClientQuery } from '#domain/cluster/model/client-list.ts';
import { startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { readAccounts, readClients } from '#testing/engine/usage.ts';

describeLines('2.9')('clients and accounts of three %s servers, from an engine that cannot write', (line) => {
  let cluster: Cluster;
  let admin: TestPage;
  const pages: TestPage[] = [];
  const sockets: Socket[] = [];
  const limits = '{ max_file: 1MB, max_mem: 2MB, max_streams: 4, max_consumers: 3 }';
  /** Three replicas of the stream's one message. */
  const storedBytes = 3 * 51;

  async function signIn({ user, password, inboxPrefix }: Login): Promise<TestPage> {
    const page = startTestPage();
    pages.push(page);
    const connected = await page.call('connect', {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: inboxPrefix ?? null,
      accountPrefix: '{account}.$JS.API',
    });
    expect(connected).toMatchObject({ ok: true });
    return page;
  }

  /** Resolves when the server has processed `lines`, or has refused the client. */
  async function client(server: string, hello: object, lines = ''): Promise<Socket> {
    const socket = connect(cluster.server(server).clientPort, '127.0.0.1').on('error', () => undefined);
    sockets.push(socket);
    socket.write(`CONNECT ${JSON.stringify({ verbose: false, ...hello })}\r\n${lines}PING\r\n`);
    for (let text = ''; !/PONG|-ERR/.test(text);) text += String((await once(socket, 'data'))[0]);
    return socket.on('data', (chunk) => chunk.includes('PING\r\n') && socket.write('PONG\r\n'));
  }

  const as = (login: 'app' | 'orders', name: string) => {
    const { user, password } = cluster.logins[login];
    return { user, pass: password, name, lang: 'go', version: '1.2.3' };
  };
  const api = (subject: string, body?: object) =>
    request(cluster.server('n1').clientPort, cluster.logins.orders, subject, body) as Promise<Record<string, unknown>>;
  const list = (query: Partial<ClientQuery> = {}) => readClients(admin, { ...allOpenConnections, ...query });
  const names = async (query: Partial<ClientQuery>) =>
    (await complete(() => list(query))).clients.map(({ name }) => name).sort();

  beforeAll(async () => {
    const { path, version } = await ensureNatsServer({ line });
    const accounts = demoAccounts(version, {}, limits);
    cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], accounts });
    await cluster.waitUntilHealthy();
    const config = { name: 'S', subjects: ['stored'], num_replicas: 3, max_bytes: 100_000 };
    await waitFor(async () => !('error' in (await api('$JS.API.STREAM.CREATE.S', config))), { what: 'the stream' });
    const consumer = { stream_name: 'S', config: { durable_name: 'C', ack_policy: 'explicit' } };
    const createConsumer = () => api('$JS.API.CONSUMER.DURABLE.CREATE.S.C', consumer);
    await waitFor(async () => !('error' in (await createConsumer())), { what: 'the consumer' });
    await api('stored', { some: 'body' });
    await client('n1', as('app', 'shop@a'), 'SUB orders.* 1\r\nPUB unheard 5\r\nhello\r\n');
    await client('n2', as('app', 'shop@b'), 'SUB other 1\r\n');
    await client('n3', as('orders', 'billing'), 'SUB orders.new 1\r\n');
    admin = await signIn(cluster.logins.admin);
  });
  afterAll(async () => {
    for (const page of pages) page.close();
    for (const socket of sockets) socket.destroy();
    await cluster.dispose();
  });

  async function complete<Poll extends { readonly unresponsive: readonly string[] }>(poll: () => Promise<Poll>) {
    const result = await poll();
    expect(result.unresponsive).toEqual([]);
    return result;
  }

  it('lists the connections of every server with their counters, and knows its own', async () => {
    const { clients, isCut } = await complete(list);
    expect(isCut).toBe(false);
    expect(clients.find(({ name }) => name === 'shop@a')).toMatchObject({
      ...{ server: 'n1', account: 'APP', ip: '127.0.0.1', language: 'go' },
      ...{ inMessages: 1, inBytes: 5, outMessages: 0, subscriptions: 1, isOwn: false },
    });
    expect(clients.filter(({ isOwn }) => isOwn).map(({ name }) => name)).toEqual(['conclave']);
  });

  it('finds the subscribers of a subject in all accounts or in one', async () => {
    expect(await names({ subject: 'orders.new' })).toEqual(['billing', 'shop@a']);
    expect(await names({ subject: 'orders.old' })).toEqual(['shop@a']);
    expect(await names({ subject: 'orders.>', account: accountId('ORDERS') })).toEqual(['billing']);
    expect(await list({ subject: 'nothing' })).toMatchObject({ clients: [], total: 0, isCut: false });
  });

  it('lists closed connections with their reason, and a token reaches neither the page nor the recording', async () => {
    await client('n2', { auth_token: 'mistyped-token', name: 'refused' });
    const find = async () => (await list({ state: 'closed' })).clients.find(({ name }) => name === 'refused');
    const refused = await waitFor(find, { what: 'the closed connection' });
    expect(refused).toMatchObject({ reason: 'Authentication Failure', account: null, user: null });
    await admin.call('recording', null);
    expect(JSON.stringify(admin.messages).includes('mistyped-token')).toBe(false);
  });

  it('reports usage as the account’s own API does, and limits only where they can be read', async () => {
    const hasApi = usesImports(cluster.version);
    await waitFor(async () => (await api('$JS.API.INFO'))['storage'] === storedBytes, { what: 'all replicas' });
    const read = async () => {
      const account = (await complete(() => readAccounts(admin))).accounts.find(({ id }) => id === 'ORDERS');
      const { consumers, quotas } = account?.jetStream ?? {};
      const infoAt = quotas?.[0]?.infoAt;
      return consumers === 1 && (infoAt !== null) === hasApi && account?.traffic?.connections === 1 ? account : null;
    };
    const orders = await waitFor(read, { what: 'the account' });
    const countedReplicas = hasFault(cluster.version, 'reservedOnce') ? 1 : 3;
    expect(orders.maxConnections).toBeNull();
    expect(orders.jetStream?.quotas).toMatchObject([
      {
        storage: { used: storedBytes, limit: 1024 ** 2 },
        memory: { used: 0, limit: 2 * 1024 ** 2 },
        streams: { used: 1, limit: hasApi ? 4 : null },
        consumers: { used: 1, limit: hasApi ? 3 : null },
        reservedStorage: hasApi ? countedReplicas * 100_000 : null,
      },
    ]);
    const { accounts } = await readAccounts(admin);
    expect(accounts.find(({ id }) => id === 'APP')?.jetStream?.quotas[0]?.storage.limit).toBe('unlimited');
    expect(accounts.find(({ id }) => id === '$SYS')).toMatchObject({ jetStream: null });
  });

  it.runIf(line !== '2.9')('an observer sees the traffic of all accounts, and no connections', async () => {
    const observer = await signIn(cluster.logins.observer);
    const { accounts } = await complete(() => readAccounts(observer));
    expect(accounts.find(({ id }) => id === 'APP')?.traffic?.connections).toBe(2);
    expect(await observer.call('clients', allOpenConnections)).toMatchObject({ value: { error: 'notPermitted' } });
  });

  it('marks a client that has stopped reading as slow', async () => {
    (await client('n1', as('app', 'stuck'), 'SUB flood 1\r\n')).pause();
    await client('n1', as('app', 'flood'), `PUB flood 1000000\r\n${'x'.repeat(1_000_000)}\r\n`.repeat(20));
    // The server disconnects it after ten seconds.
    const clients = [...(await complete(list)).clients, ...(await complete(() => list({ state: 'closed' }))).clients];
    expect(new Set(clients.filter(isSlow).map(({ name }) => name))).toEqual(new Set(['stuck']));
  });

  it('names a server that does not respond', async () => {
    const victim = (await complete(list)).clients.find(({ isOwn }) => isOwn)?.server === 'n3' ? 'n2' : 'n3';
    await cluster.kill(victim);
    expect((await list()).unresponsive).toContain(victim);
    expect((await readAccounts(admin)).unresponsive).toContain(victim);
  });
});
