import '#testing/engine/websocket.ts';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { choosePort } from '#scripts/cluster/ports.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine, type Line } from '#scripts/nats-server/lines.ts';
import { keepDurableOnline } from '#scripts/streaming/client.ts';
import { publishMany } from '#scripts/streaming/fill.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup } from '#scripts/streaming/system.ts';
import { moving, range, sequencesOf } from '#testing/engine/move.ts';
import { signInTo } from '#testing/engine/streaming-sign-in.ts';
import { createCommands } from '#commands/create-commands.ts';

const { path: binary } = await ensureStreamingServer();
let cluster: Cluster;
const { api, open, closePages, delivered, streamInfo } = moving(
  () => cluster,
  () => Promise.resolve(createCommands),
);
afterEach(() => closePages());

async function start({
  line = newestLine,
  ...options
}: { line?: Line } & Partial<Parameters<typeof startStreamingGroup>[0]> = {}) {
  const old = await startStreamingGroup({ binary, size: 1, ...options });
  onTestFinished(() => old.dispose());
  cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  await publishMany(old, 'orders', 30);
  return old;
}

it('a durable whose client is online calls the switch off, and is not disturbed', async () => {
  const old = await start();
  const acknowledges = (sequence: number) => sequence !== 7;
  const app = await keepDurableOnline(old, { channel: 'orders', clientId: 'app', durable: 'd', acknowledges });
  const move = await open(signInTo(old));
  await move.copy();
  await move.following();
  expect((await move.switchOver()).hindrances).toEqual([
    { kind: 'durableOnline', channel: 'orders', consumer: 'app_d' },
  ]);
  expect((await streamInfo('orders')).config.subjects).not.toContain('orders');
  await publishMany(old, 'orders', 1);
  await expect.poll(() => app.messages.at(-1)?.sequence).toBe(31);
  await app.close();
  await publishMany(old, 'orders', 2);
  expect((await move.switchOver()).phase).toBe('switched');
  expect(sequencesOf(await delivered('orders', 'app_d'))).toEqual([7, 32, 33]);
});

it('a stream that exists is never touched, and a prefix or leaving a channel out gets around it', async () => {
  const old = await start();
  await publishMany(old, 'payments.eu', 3);
  await api('STREAM.CREATE.orders', { name: 'orders', subjects: ['payments.>'] });
  const move = await open(signInTo(old));
  expect((await move.plan()).channels.map(({ obstacle }) => obstacle)).toEqual([
    { kind: 'streamExists' },
    { kind: 'subjectTaken', stream: 'orders' },
  ]);
  expect(await move.copy()).toEqual({ kind: 'obstacles' });
  expect(await move.copy({ prefix: 'a.b' })).toEqual({ kind: 'badPrefix' });
  expect(await move.copy({ prefix: 'OLD_', skipped: ['payments.eu'] })).toBeNull();
  expect(await move.copy()).toEqual({ kind: 'alreadyRunning' });
  expect((await move.switchOver()).phase).toBe('switched');
  expect(sequencesOf(await delivered('OLD_orders'))).toEqual(range(1, 30));
  expect((await streamInfo('orders')).state.last_seq).toBe(0);
});

it('a copy that has lost a message is not switched, whether before or after its proof', async () => {
  const old = await start();
  const move = await open(signInTo(old));
  await move.copy();
  await move.following();
  await api('STREAM.MSG.DELETE.orders', { seq: 12 });
  const differs = { channel: 'orders', trouble: { kind: 'differs' } };
  expect((await move.switchOver()).hindrances).toMatchObject([differs]);
  await move.control({ kind: 'pause' });
  await move.copy();
  expect((await move.until('the copy has failed', ({ phase }) => phase === 'failed')).channels).toMatchObject([
    differs,
  ]);
});

it('a frozen server that keeps the lock halts the copy until a standby has taken over', async () => {
  const old = await start({ size: 2 });
  const move = await open(signInTo(old));
  await move.copy();
  await move.following();
  await old.freeze('stan-1');
  await move.until('the copy says that it waits', ({ channels }) => channels[0]?.trouble?.kind === 'sourceSilent');
  await old.kill('stan-1');
  await old.waitForActive();
  await publishMany(old, 'orders', 5);
  expect((await move.switchOver()).report?.channels).toMatchObject([{ messages: 35 }]);
});

it('the copy follows the standby that took the lock of a frozen server, also when that server wakes up', async () => {
  const old = await start({ size: 2 });
  const move = await open(signInTo(old));
  await move.copy();
  await move.following();
  await old.freeze('stan-1');
  rmSync(join(old.dir, 'store', '.rootdir.lck'));
  await old.waitForActive();
  await old.resume('stan-1');
  // They hear each other's heartbeats, and one of them ends itself.
  await expect.poll(() => old.servers.filter(({ state }) => state === 'running')).toHaveLength(1);
  await publishMany(old, 'orders', 5);
  expect((await move.switchOver()).report?.channels).toMatchObject([{ messages: 35 }]);
});

it('a second active server halts the copy until it is stopped, and none of its messages is copied', async () => {
  const old = await start({ size: 2, separateStores: true, routes: false });
  const { clusterId, user, password, natsUrl } = old;
  await publishMany(
    { clusterId, user, password, natsUrl, servers: [old.server('stan-2')] },
    'orders',
    40,
    () => 'of the second',
  );
  await old.stop('stan-2');
  const move = await open(signInTo(old));
  await move.copy();
  await move.following();
  await old.start('stan-2');
  const halted = await move.until('the copy has noticed', ({ channels }) => channels[0]?.trouble !== null);
  expect(halted.channels).toMatchObject([{ trouble: { kind: 'twoActive' }, through: 30 }]);
  await old.stop('stan-2');
  await publishMany(old, 'orders', 5);
  expect((await move.switchOver()).report?.channels).toMatchObject([{ messages: 35 }]);
  expect((await delivered('orders')).filter(({ data }) => data === 'of the second')).toEqual([]);
});

it('nothing is planned with a wrong cluster id, a closed monitoring port, or two active servers', async () => {
  const old = await start();
  const refusal = async (...signIn: Parameters<typeof signInTo>) => (await open(signInTo(...signIn))).tryPlan;
  await expect.poll(await refusal(old, { clusterId: 'other' })).toEqual({ ok: false, error: { kind: 'notServed' } });
  const closed = { monitors: [`http://127.0.0.1:${await choosePort()}`] };
  await expect.poll(await refusal(old, closed)).toEqual({ ok: false, error: { kind: 'noChannelList' } });
  const split = await startStreamingGroup({ binary, size: 2, separateStores: true, routes: false });
  onTestFinished(() => split.dispose());
  await expect.poll(await refusal(split)).toEqual({ ok: false, error: { kind: 'twoActive' } });
});

it('a byte limit for which JetStream has no room is dropped, and the report says so', async () => {
  const move = await open(signInTo(await start({ storeLimits: { max_bytes: 1e12 } })));
  await move.copy();
  expect((await move.switchOver()).report?.channels).toMatchObject([{ messages: 30, isByteLimitDropped: true }]);
  expect((await streamInfo('orders')).config).toMatchObject({
    subjects: ['orders'],
    max_bytes: -1,
    max_msgs: 1_000_000,
  });
});

it('a target below 2.10 is refused', async () => {
  const move = await open(signInTo(await start({ line: '2.9' })));
  expect(await move.tryPlan()).toMatchObject({
    error: { kind: 'targetTooOld', version: cluster.version },
  });
});
