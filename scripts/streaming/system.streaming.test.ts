import { existsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { readProcess } from '#scripts/cluster/process.ts';
import { keepDurableOnline, readChannel, startPublisher } from './client.ts';
import { leaveDurable, publishMany } from './fill.ts';
import { ensureStreamingServer } from './ensure.ts';
import { startStreamingGroup, startStreamingPartitions, type StreamingServers } from './system.ts';

const { path: binary } = await ensureStreamingServer();

async function disposed(starting: Promise<StreamingServers>) {
  const system = await starting;
  onTestFinished(() => system.dispose());
  return system;
}

test('a publisher goes on after a failover, and nothing is left behind', async () => {
  const system = await disposed(startStreamingGroup({ binary }));
  expect(await system.waitForActive()).toBe('stan-1');
  const publisher = await startPublisher(system, { channels: ['orders'] });
  await expect.poll(() => publisher.acknowledged.length).toBeGreaterThan(5);
  await system.kill('stan-1');
  const active = await system.waitForActive();
  const before = publisher.acknowledged.length;
  await expect.poll(() => publisher.acknowledged.length).toBeGreaterThan(before + 5);
  await publisher.stop();

  const channel = await system.monitor(active, '/streaming/channelsz?channel=orders');
  const stored = (await readChannel(system, 'orders', channel.last_seq)).map(({ data }) => String(data));
  expect(stored).toEqual(expect.arrayContaining(publisher.acknowledged.map(({ data }) => data)));

  const pids = system.servers.flatMap(({ pid }) => pid ?? []);
  await system.dispose();
  expect(pids.map(readProcess)).toEqual([undefined, undefined]);
  expect(existsSync(system.dir)).toBe(false);
});

test('durables and durable queue groups are left at the position asked for', async () => {
  const storeLimits = { channels: { orders: { max_msgs: 4_000 } } };
  const system = await disposed(startStreamingGroup({ binary, size: 1, storeLimits }));
  await publishMany(system, 'orders', 5_000);
  const positions = [
    { lastSent: 1_107, unacknowledged: [1_003, 1_050, 1_107] },
    { lastSent: 1_200, unacknowledged: [1_003, 1_050] },
    { lastSent: 5_000, unacknowledged: [] },
  ];
  for (const [index, { lastSent, unacknowledged }] of positions.entries()) {
    for (const kind of [{}, { queue: 'workers' }]) {
      const name = { channel: 'orders', clientId: 'billing', durable: `d${index}`, ...kind };
      await leaveDurable(system, { ...name, lastSent, unacknowledged });
      const online = await keepDurableOnline(system, name);
      const rest = Array.from({ length: 5_000 - lastSent }, (_, offset) => lastSent + 1 + offset);
      await expect.poll(() => online.messages.length).toBe(unacknowledged.length + rest.length);
      await online.close();
      const sequences = (again: boolean) =>
        online.messages.filter(({ redelivered }) => redelivered === again).map(({ sequence }) => sequence);
      expect([sequences(true), sequences(false)]).toEqual([unacknowledged, rest]);
    }
  }
  const [first] = await readChannel(system, 'orders', 5_000);
  expect([first?.sequence, String(first?.data)]).toEqual([1_001, 'orders 1001']);
});

test('servers with separate stores and no routes are all active', async () => {
  const system = await disposed(startStreamingGroup({ binary, size: 2, separateStores: true, routes: false }));
  const answers = await Promise.all(system.servers.map(({ name }) => system.monitor(name, '/streaming/serverz')));
  expect(answers.map(({ state }) => state)).toEqual(['FT_ACTIVE', 'FT_ACTIVE']);
});

test('each partition stores its own channels', async () => {
  const system = await disposed(startStreamingPartitions({ binary, partitions: { a: ['a.>'], b: ['b.>'] } }));
  await publishMany(system, 'b.one', 3);
  expect((await system.monitor('a', '/streaming/serverz')).total_msgs).toBe(0);
  expect((await system.monitor('b', '/streaming/serverz')).total_msgs).toBe(3);
});

test('a group can use an external nats-server', async () => {
  const host = await disposed(startStreamingGroup({ binary, size: 1, group: false, clusterId: 'host' }));
  const natsUrl = host.server('stan-1').url.replace('//', `//${host.user}:${host.password}@`);
  const system = await disposed(startStreamingGroup({ binary, size: 2, natsUrl }));
  await publishMany(system, 'orders', 3);
  expect((await system.monitor('stan-1', '/streaming/serverz')).total_msgs).toBe(3);
});
