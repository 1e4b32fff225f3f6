import '#testing/engine/websocket.ts';
import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import type { Login } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { ClusterRow } from '#contract/features/cluster.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { allOpenConnections } from '#domain/cluster/model/client-list.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { clientPage, ended, follow } from '#testing/engine/client-page.ts';
import { leaderOf, operate } from '#testing/engine/operate.ts';
import { only, startTestPage, type TestPage } from '#testing/engine/test-page.ts';
import { readAccounts, readClients } from '#testing/engine/usage.ts';
import { accountsWith, loginOf, tenantUsers } from '#testing/tenant-users.ts';

const [account, domain] = [accountId('ORDERS'), domainName('')];
const keyOf = (name: string) => streamKey(domain, account, streamName(name));
const named = (rows: readonly StreamModel[], name: string) => rows.find((row) => row.name === name);

describeLines('2.10')('an engine that connects as a user of the tenant’s account, on %s', (line) => {
  let cluster: Cluster;
  const pages: TestPage[] = [];
  const commands = () => Promise.resolve(createCommands);
  const { addSpare, run, refusalOf } = operate(line, () => cluster, commands);

  async function connect({ user, password, inboxPrefix }: Login, asTenant = true) {
    const page = startTestPage({ commands });
    pages.push(page);
    const connected = await page.call('connect', {
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      credentials: { kind: 'password', user, password },
      inboxPrefix: inboxPrefix ?? null,
      accountPrefix: '{account}.$JS.API',
      ...(asTenant && { asTenant }),
    });
    return { page, connected };
  }

  async function open(user: string) {
    const { page, connected } = await connect(loginOf(user));
    expect(connected).toMatchObject({ ok: true, value: { role: 'tenant', account, missing: [] } });
    const streams = page.watch('streams');
    await streams.until((rows) => named(rows, 'R3')?.config != null, 'the configurations');
    await page.watch('cluster').until(([one]) => one?.accounts[0]?.streams === 'complete', 'all streams');
    return { page, streams };
  }

  async function api(login: 'orders' | 'app', what: string, body: object): Promise<void> {
    const send = () => request(cluster.server('n1').clientPort, cluster.logins[login], what, body) as Promise<object>;
    await waitFor(async () => !('error' in (await send())), { what });
  }

  const violations = () =>
    cluster.servers.flatMap(({ logPath }) => readFileSync(logPath, 'utf8').match(/^.*Violation.*$/gm) ?? []);

  beforeAll(async () => {
    const { path, version } = await ensureNatsServer({ line });
    const tags = { n1: ['n1'], n2: ['n2'], n3: ['n3'], n4: ['n4'] };
    const accounts = accountsWith(version, tenantUsers);
    cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], tags, accounts });
    await cluster.waitUntilHealthy();
    const create = (login: 'orders' | 'app', config: { readonly name: string } & Record<string, unknown>) =>
      api(login, `$JS.API.STREAM.CREATE.${config.name}`, config);
    await Promise.all([
      create('orders', { name: 'R3', subjects: ['orders.>'], num_replicas: 3 }),
      create('orders', { name: 'R1', placement: { tags: ['n3'] } }),
      create('orders', { name: 'KV_settings', subjects: ['$KV.settings.>'], placement: { tags: ['n1'] } }),
      create('app', { name: 'FOREIGN', num_replicas: 3 }),
    ]);
    const consumer = { stream_name: 'R3', config: { durable_name: 'C', ack_policy: 'explicit' } };
    await api('orders', '$JS.API.CONSUMER.DURABLE.CREATE.R3.C', consumer);
    await api('orders', 'orders.new', { order: 1 });
    await api('orders', '$KV.settings.a', { value: 1 });
  });
  afterEach(() => pages.splice(0).forEach((page) => page.close()));
  afterAll(() => cluster.dispose());

  it('shows a reader its account and nothing of another, and asks for nothing that it may not', async () => {
    const { page, streams } = await open('read');
    const isWell = ({ health }: StreamModel) => health === 'healthy';
    const rows = await streams.until((all) => all.length === 3 && all.every(isWell), 'three healthy streams');
    expect(named(rows, 'R3')?.replicas.map(({ server }) => server)).toEqual(['n1', 'n2', 'n3']);
    await page.watch('consumers').until(([one]) => one?.name === 'C' && one.pending === 1, 'the consumer');
    await page.watch('advisoryCoverage').until(([one]) => one?.state === 'received', 'the advisories');
    const trend = page.watch('trend', { trend: { kind: 'cluster', id: '', range: 'minutes' } });
    await trend.until(([one]) => (one?.lines.storage?.latest ?? 0) > 0, 'the account’s storage');
    const isSettled = ([one]: readonly ClusterRow[]) => one?.store != null && one.summary.mark === 'ok';
    expect(only(await page.watch('cluster').until(isSettled, 'a healthy cluster'))).toMatchObject({
      ...{ name: 'C1', tenant: account, metas: [], accounts: [{ id: account, access: 'connection' }] },
      summary: { servers: 3, alone: [], unresponsive: [], unseenAccounts: [] },
    });
    expect((await readAccounts(page)).accounts).toMatchObject([
      { id: account, jetStream: { streams: 3, quotas: [{ streams: { limit: 'unlimited' } }] } },
    ]);
    expect(await page.call('clients', allOpenConnections)).toMatchObject({ value: { error: 'notPermitted' } });
    expect(await refusalOf(page, { kind: 'streamDelete', stream: keyOf('R3') })).toBe('notPermitted');
    expect(await page.watch('incidents').until(() => true, 'the incidents')).toEqual([]);

    expect(violations()).toEqual([]);
    expect(page.messages.filter(({ type }) => type === 'fault')).toEqual([]);
    const text = JSON.stringify(page.messages, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value));
    expect(text).toContain('KV_settings');
    expect(text).not.toMatch(/FOREIGN|"APP"/);
  });

  it('needs no import, and shows other users what they see anyway', async () => {
    const { admin, observer, app, orders } = cluster.logins;
    const { page } = await connect(app);
    await page.watch('streams').until(([one]) => one?.name === 'FOREIGN' && one.health === 'healthy', 'its stream');
    expect((await connect(orders, false)).connected).toMatchObject({ value: { role: 'tenant' } });
    expect((await connect(admin)).connected).toMatchObject({ value: { role: 'system' } });
    expect((await connect(observer)).connected).toMatchObject({ value: { role: 'observer' } });
  });

  it('reads messages, keys and backups with the scope `messages`', async () => {
    const { value } = await clientPage((await open('messages')).page, account, null);
    const stream = keyOf('R3');
    const last = await value('message', { stream, at: { kind: 'last', subject: '>' } });
    expect(last).toMatchObject({ subject: 'orders.new' });
    expect(await value('keyHistory', { stream: keyOf('KV_settings'), key: 'a' })).toMatchObject([{ key: 'a' }]);
    const job = await value('startJob', { kind: 'backup', args: { stream, consumers: true, check: true } });
    expect((await follow(value, job, ended)).end).toEqual({ kind: 'done' });
  });

  it('searches a long stream without asking for a consumer that it may not use', async () => {
    await api('orders', '$JS.API.STREAM.CREATE.LONG', {
      name: 'LONG',
      subjects: ['long'],
      placement: { tags: ['n1'] },
    });
    for (let seq = 1; seq <= 250; seq += 1) await api('orders', 'long', { seq });
    const { value } = await clientPage((await open('messages')).page, account, null);
    const sought = { kind: 'text', text: '"seq":2}', matchCase: true } as const;
    const step = await value('messageSearch', {
      stream: keyOf('LONG'),
      from: 1,
      to: 250,
      filter: '',
      sought,
      wanted: 1,
    });
    expect(step.matches).toMatchObject([{ seq: 2 }]);
    expect(violations().filter((line) => line.includes('LONG'))).toEqual([]);
    await api('orders', '$JS.API.STREAM.DELETE.LONG', {});
  });

  it('verifies actions over its own connection, and lists its own clients', async () => {
    const { page } = await open('all');
    const stream = keyOf('NEW');
    const actions: readonly Command[] = [
      { kind: 'streamStepDown', stream: keyOf('R3'), preferred: null },
      { kind: 'streamCreate', account, domain, config: '{"name":"NEW","subjects":["new"]}' },
      { kind: 'streamUpdate', stream, config: '{"name":"NEW","subjects":["newer"]}' },
      { kind: 'consumerCreate', stream, config: '{"durable_name":"D","ack_policy":"explicit"}' },
      { kind: 'streamDelete', stream },
      { kind: 'streamPurge', stream: keyOf('KV_settings'), filter: null, upToSequence: null, keep: null },
    ];
    for (const action of actions) expect(await run(page, action), action.kind).toMatchObject({ kind: 'verified' });
    expect(await refusalOf(page, { kind: 'serverReload', server: serverName('n1') })).toBe('needsSystemUser');
    const ofAll = () =>
      readClients(page, allOpenConnections).then((list) => (list.unresponsive.length === 0 ? list : null));
    const { clients } = await waitFor(ofAll, { what: 'the clients of all servers' });
    expect(clients.filter(({ isOwn }) => isOwn)).toHaveLength(1);
    expect(new Set(clients.map((client) => client.account))).toEqual(new Set([account]));
  });

  it('sees a crash, also if it connects later, and replaces the lost replica', async () => {
    const before = await open('read');
    await cluster.kill('n3');
    const later = await open('peer-remove');
    for (const { page, streams } of [before, later]) {
      const isDown = ([one]: readonly ClusterRow[]) => one?.summary.unresponsive[0]?.server === 'n3';
      await page.watch('cluster').until(isDown, 'n3 as not responding');
      await streams.until((rows) => named(rows, 'R1')?.health === 'unreachable', 'R1 as unavailable');
      await streams.until((rows) => ['n1', 'n2'].includes(leaderOf(named(rows, 'R3')) ?? ''), 'a leader of R3');
    }
    const isAboutServer = ({ findings }: Incident) => findings.some(({ code }) => code === 'serverSilent');
    await before.page.watch('incidents').until((rows) => rows.some(isAboutServer), 'an incident');

    await addSpare('n4');
    const removal = { kind: 'streamPeerRemove', stream: keyOf('R3'), server: serverName('n3') } as const;
    expect(await run(later.page, removal)).toMatchObject({ kind: 'verified' });

    // No stream names n3 any more, so only the list of names shows that something is missing.
    const { page, streams } = await open('read');
    await streams.until((rows) => named(rows, 'R1')?.health === 'unreachable', 'R1 on a server that is not known');
    const isOutage = ([one]: readonly ClusterRow[]) => one?.summary.unreachable === 1;
    expect(only(await page.watch('cluster').until(isOutage, 'the outage')).summary.stranded).toBe(0);
  });
});
