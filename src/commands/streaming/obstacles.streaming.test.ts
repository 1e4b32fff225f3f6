import '#testing/engine/websocket.ts';
import { fmtCreds } from '@nats-io/jwt';
import { fromSeed } from '@nats-io/nkeys';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { operatorAccounts } from '#scripts/cluster/operator-accounts.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine, type Line } from '#scripts/nats-server/lines.ts';
import { keepDurableOnline } from '#scripts/streaming/client.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import { startStreamingGroup } from '#scripts/streaming/system.ts';
import { moving, range, sequencesOf } from '#testing/engine/move.ts';
import { signInTo } from '#testing/engine/streaming-sign-in.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { createCommands } from '#commands/create-commands.ts';

const { path: binary } = await ensureStreamingServer();
let cluster: Cluster;
const { api, open, openIn, closePages, delivered, streamInfo } = moving(
  () => cluster,
  () => Promise.resolve(createCommands),
);
afterEach(() => closePages());

interface Restrictions {
  /** The `jetstream` block of the account, and more lines for that of the servers. */
  readonly account?: string;
  readonly servers?: string;
  /** To the account's user. */
  readonly denied?: string;
  readonly streaming?: Partial<Parameters<typeof startStreamingGroup>[0]>;
  readonly replicas?: number;
}

/** 300 kB in `orders`, whose durable has a gap of two messages. */
async function startOld(options: Restrictions['streaming'] = {}) {
  const old = await startStreamingGroup({ binary, size: 1, ...options });
  onTestFinished(() => old.dispose());
  await publishMany(old, 'orders', 60, () => 'x'.repeat(5000));
  await leaveDurable(old, { channel: 'orders', clientId: 'app', durable: 'd', lastSent: 58, unacknowledged: [2, 30] });
  return old;
}

async function startTarget({ account = '', servers = '', denied = 'nothing' }: Restrictions, line: Line = newestLine) {
  const { path, version } = await ensureNatsServer({ line });
  const { text, logins } = demoAccounts(version);
  const restricted = text
    .replace('jetstream: enabled', `jetstream: { ${account} }`)
    .replace('user: "app",', () => `user: "app", permissions: { publish: { deny: ["${denied}"] } },`);
  const accounts = { text: restricted, logins };
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], accounts, jetstream: servers });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
}

async function start(restrictions: Restrictions = {}, line?: Line) {
  const [old] = await Promise.all([startOld(restrictions.streaming), startTarget(restrictions, line)]);
  return { old, move: await open(signInTo(old), { replicas: restrictions.replicas ?? 1 }) };
}

async function expectSwitched(move: Awaited<ReturnType<typeof open>>) {
  expect(await move.switchOver()).toMatchObject({ phase: 'switched', hindrances: [] });
  // The application is under the same limits, so it takes one message at a time.
  const sequences = sequencesOf(await delivered('orders', 'app_d', 1));
  expect(sequences.sort((a, b) => a - b)).toEqual([2, 30, ...range(59, 60)]);
}

describeLines()('a move to nats-server %s', (line) => {
  it.each<Restrictions>([
    { account: 'max_ack_pending: 3' },
    { account: 'max_consumers: 2, max_streams: 1, max_mem: 0' },
    { account: 'max_bytes_required: true, disk_max_stream_bytes: 1MB' },
    { servers: 'limits { max_ack_pending: 3 }' },
    { servers: 'limits { max_request_batch: 7, duplicate_window: 5s }' },
    { servers: 'limits { max_ha_assets: 2 }', replicas: 3 },
  ])('fits within %j', async (restrictions) => {
    const { move } = await start(restrictions, line);
    expect(await move.copy()).toBeNull();
    await expectSwitched(move);
  });

  it('shows before the switch that a durable has more open messages than the servers allow', async () => {
    const { move } = await start({ servers: 'limits { max_ack_pending: 2 }' }, line);
    expect(await move.copy()).toBeNull();
    const { obstacles } = await move.until('they are known', (run) => run.obstacles !== null);
    expect(obstacles).toEqual([{ channel: 'orders', obstacle: { kind: 'pendingLimit', consumer: 'app_d', limit: 2 } }]);
  });

  it('fits into an account that has only a tier for three replicas', async () => {
    const R3 = { disk_storage: 1e6, streams: 1, consumer: 2, max_ack_pending: 3 };
    const [old, { accounts }] = await Promise.all([startOld(), operatorAccounts({ tiered_limits: { R3 } })]);
    cluster = await startCluster({
      binary: (await ensureNatsServer({ line })).path,
      names: ['n1', 'n2', 'n3'],
      accounts,
    });
    onTestFinished(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const signIn = ({ jwt = '', seed = '' }) => {
      const text = Buffer.from(fmtCreds(jwt, fromSeed(Buffer.from(seed)))).toString();
      return {
        urls: cluster.servers.map(({ wsUrl }) => wsUrl),
        credentials: { kind: 'creds', text },
        inboxPrefix: null,
      } as const;
    };
    const page = startTestPage({ commands: () => Promise.resolve(createCommands) });
    onTestFinished(() => page.close());
    await page.call('connect', { ...signIn(accounts.logins.admin), accountPrefix: '{account}.$JS.API' });
    const own = await page.call('connectAccount', { ...signIn(accounts.logins.app), account: null });
    if (!own.ok) throw new Error(own.error.code);
    const move = await openIn(page, signInTo(old), { account: own.value.account });
    expect((await move.plan()).channels).toMatchObject([{ obstacle: { kind: 'noTier' } }]);
    expect(await move.copy({ replicas: 3 })).toBeNull();
    await expectSwitched(move);
  });

  it.each([500, 600])('opens all streams if an account of %i MB cannot reserve 300 MB for each', async (size) => {
    const streaming = { storeLimits: { max_bytes: 100e6 } };
    const { old, move } = await start({ account: `max_file: ${size * 1e6}`, streaming, replicas: 3 }, line);
    for (const channel of 'abcdef')
      await (await keepDurableOnline(old, { channel, clientId: 'idle', durable: 'd' })).close();
    await move.copy();
    await expectSwitched(move);
  });

  it('fits a consumer into the limits that its stream was given', async () => {
    const { old, move } = await start({}, line);
    await move.copy();
    await move.following();
    const { config } = await streamInfo('orders');
    await api('STREAM.UPDATE.orders', { ...config, consumer_limits: { max_ack_pending: 3 } });
    await publishMany(old, 'orders', 1);
    expect(await move.switchOver()).toMatchObject({ phase: 'switched', hindrances: [] });
  });
});

it.each<[string, Restrictions]>([
  ['consumerLimit', { account: 'max_consumers: 1' }],
  ['accountStorage', { account: 'max_file: 500KB', replicas: 3 }],
  ['needsMaxBytes', { account: 'max_bytes_required: true', streaming: { storeLimits: { max_bytes: 0 } } }],
  ['serverStorage', { account: 'max_bytes_required: true', streaming: { storeLimits: { max_bytes: 1e13 } } }],
  ['assetLimit', { servers: 'limits { max_ha_assets: 1 }', replicas: 3 }],
  ['tooFewServers', { replicas: 5 }],
  ['notPermitted', { denied: '$JS.ACK.>' }],
  ['notPermitted', { denied: '$JS.API.STREAM.UPDATE.*' }],
])('the plan names the obstacle %s with %j, and nothing starts', async (kind, restrictions) => {
  const { move } = await start(restrictions);
  expect((await move.plan()).channels).toMatchObject([{ obstacle: { kind } }]);
  expect(await move.copy()).toEqual({ kind: 'obstacles' });
});

it('the plan names a channel that has no subscription to spare', async () => {
  const { move } = await start({ streaming: { storeLimits: { max_subs: 1 } } });
  expect((await move.plan()).channels).toMatchObject([{ obstacle: { kind: 'subscriptionLimit' } }]);
  await move.copy();
  const { channels } = await move.until('the server refuses', (run) => run.channels[0]?.trouble !== null);
  expect(channels[0]?.trouble).toMatchObject({ detail: 'too many subscriptions per channel' });
});

it('what comes in the way during the copy shows without a switch', async () => {
  const { move } = await start();
  await move.copy();
  await move.following();
  const shown = (kind: string) => move.until(kind, ({ obstacles }) => obstacles?.[0]?.obstacle.kind === kind);
  await api('CONSUMER.CREATE.orders.app_d', { stream_name: 'orders', config: { durable_name: 'app_d' } });
  await shown('consumerExists');
  await api('STREAM.CREATE.early', { name: 'early', subjects: ['orders'] });
  await shown('subjectTaken');
  await api('STREAM.MSG.DELETE.orders', { seq: 9 });
  const { channels } = await move.until('the loss is found', (run) => run.channels[0]?.trouble !== null);
  expect(channels[0]?.trouble).toEqual({ kind: 'differs' });
});

it('a channel that appears blocked is copied once its obstacle is removed', async () => {
  const { old, move } = await start({ account: 'max_streams: 2' });
  await api('STREAM.CREATE.other', { name: 'other' });
  await move.copy();
  await move.following();
  await publishMany(old, 'refunds', 3);
  await move.until('it is blocked', ({ obstacles }) => obstacles?.[0]?.obstacle.kind === 'streamLimit');
  await api('STREAM.DELETE.other');
  expect((await move.switchOver()).report?.channels).toMatchObject([{ messages: 60 }, { messages: 3 }]);
});

it('the plan names a client that also reads a channel that is left out, and the switch leaves it connected', async () => {
  const { old } = await start();
  const app = await keepDurableOnline(old, { channel: 'later', clientId: 'app', durable: 'd' });
  const move = await open(signInTo(old), { skipped: ['later'] });
  const obstacle = { kind: 'clientConnected', client: 'app' };
  const { caveats, channels } = await move.plan();
  expect(caveats).toContainEqual({ kind: 'sharedClients', clients: ['app'] });
  expect(channels[1]?.obstacle).toEqual(obstacle);
  expect(await move.copy()).toBeNull();
  expect((await move.switchOver()).hindrances).toMatchObject([{ trouble: { obstacle } }]);
  await publishMany(old, 'later', 1);
  await expect.poll(() => app.messages).toHaveLength(1);
  await app.close();
  await expectSwitched(move);
});

it('a system with another discover prefix is found and moved', async () => {
  const old = await startStreamingGroup({ binary, size: 1, group: false, discoverPrefix: 'corp.find' });
  onTestFinished(() => old.dispose());
  await publishMany(old, 'orders', 5);
  await startTarget({});
  const move = await open(signInTo(old));
  await move.copy();
  expect((await move.switchOver()).report?.channels).toMatchObject([{ messages: 5 }]);
});

it('nothing is planned over a connection that does not reach the streaming server', async () => {
  const { old } = await start();
  const { user, password } = cluster.logins.orders;
  const urls = cluster.servers.map(({ wsUrl }) => wsUrl);
  const move = await open(signInTo(old, { urls, credentials: { kind: 'password', user, password } }));
  const error = { kind: 'cannotConnect', subject: '_STAN.discover.test-cluster' };
  await expect.poll(move.tryPlan, { timeout: 20_000 }).toMatchObject({ error });
});
