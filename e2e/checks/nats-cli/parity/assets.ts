import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { AckPolicy, nanos, type ConsumerConfig, type JetStreamManager, type NatsConnection } from 'nats.ws';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import type { Cluster, World } from '#e2e/support/world.ts';

const hour = nanos(3_600_000);

/** An R1 stream whose last messages a server could not read back from its disk. Restarts that server. */
export async function loseMessages(cluster: Cluster): Promise<void> {
  const connection = await connectAs(cluster, 'app');
  const manager = await connection.jetstreamManager();
  const { cluster: group } = await manager.streams.add({ name: 'DAMAGED', subjects: ['damaged'] });
  for (let n = 0; n < 20; n += 1)
    await connection.jetstream().publish('damaged', 'x'.repeat(100), retryingPublishOptions);
  await connection.close();
  const { name, configPath } = cluster.servers.find((server) => server.name === group?.leader)!;
  await cluster.stop(name);
  const store = /store_dir: *"([^"]+)"/.exec(readFileSync(configPath, 'utf8'))![1]!;
  const block = `${store}/jetstream/APP/streams/DAMAGED/msgs/1.blk`;
  const records = readFileSync(block);
  // Each record starts with its length.
  records.writeUInt32LE(0, 17 * records.readUInt32LE(0));
  writeFileSync(block, records);
  await cluster.start(name);
  await cluster.waitUntilHealthy(60_000);
  // The server notices when it first reads the block.
  const reader = await connectAs(cluster, 'app');
  await askUntilAnswered('DAMAGED is read', () => reader.request('$JS.API.STREAM.MSG.GET.DAMAGED', '{"seq":1}'));
  await reader.close();
}

/**
 * Adds to the demo what makes its numbers differ from each other and from 0. The pull requests wait for as long as the
 * returned connection is open.
 */
export async function addIrregularities(cluster: Cluster): Promise<NatsConnection> {
  const connection = await connectAs(cluster, 'app');
  const manager = await connection.jetstreamManager();
  const jetstream = connection.jetstream();
  await manager.streams.add({ name: 'GAPS', subjects: ['gaps.*'], num_replicas: 3, max_msgs_per_subject: 90 });
  await addConsumer(connection, 'GAPS', { name: 'retrying', durable_name: 'retrying' });
  for (let n = 0; n < 200; n += 1) await jetstream.publish(`gaps.${n % 3}`, 'x'.repeat(n), retryingPublishOptions);
  await manager.streams.purge('GAPS', { seq: 12 });
  for (const sequence of [40, 41, 77, 130]) await manager.streams.deleteMessage('GAPS', sequence, false);

  const retrying = await jetstream.consumers.get('GAPS', 'retrying');
  const fetch = async (count: number) => {
    const messages = [];
    for await (const message of await retrying.fetch({ max_messages: count })) messages.push(message);
    return messages;
  };
  const delivered = await fetch(25);
  for (const message of delivered.slice(0, 9)) await message.ackAck();
  // Requests instead of `nak()`, which would not wait for the server.
  for (const message of delivered.slice(12, 17)) await connection.request(replyOf(message), '-NAK');
  await fetch(5);

  await addConsumer(connection, 'EMPTY', { name: 'waiting', inactive_threshold: hour });
  for (const pull of [1, 2, 3]) {
    const reply = `_INBOX.waiting.${pull}`;
    connection.subscribe(reply);
    connection.publish('$JS.API.CONSUMER.MSG.NEXT.EMPTY.waiting', '{"batch":1}', { reply });
  }

  await manager.streams.add({ name: 'ORPHAN', mirror: { name: 'NOWHERE' } });

  const limits = { history: 3, ttl: 86_400_000, max_bytes: 65_536 };
  const bucket = await jetstream.views.kv('sessions', { ...limits, replicas: 3, description: 'Who is signed in' });
  await askUntilAnswered('the bucket takes a key', () => bucket.put('user.0', ''));
  for (let n = 0; n < 40; n += 1) await bucket.put(`user.${n % 7}`, 'x'.repeat(900));
  await bucket.delete('user.0');
  return connection;
}

/** Adds a pull consumer to an empty stream, and waits until pull requests reach it. */
async function addConsumer(connection: NatsConnection, stream: string, config: Partial<ConsumerConfig>) {
  const manager = await connection.jetstreamManager();
  const { name } = await askUntilAnswered(`a consumer of ${stream} is created`, () =>
    manager.consumers.add(stream, { ack_policy: AckPolicy.Explicit, ack_wait: hour, ...config }),
  );
  await askUntilAnswered(`${name} responds`, () =>
    connection.request(`$JS.API.CONSUMER.MSG.NEXT.${stream}.${name}`, '{"batch":1,"no_wait":true}'),
  );
}

const replyOf = (message: object) => (message as { readonly reply: string }).reply;

/** Ends the demo's traffic, and deletes its short-lived consumers, which would expire during the comparison. */
export async function stopTraffic({ cluster, traffic }: World): Promise<void> {
  await traffic?.pause();
  await traffic?.stop();
  for (const login of ['orders', 'app'] as const) {
    const connection = await connectAs(cluster, login);
    const manager = await connection.jetstreamManager();
    for await (const stream of manager.streams.names())
      for await (const { name, config } of manager.consumers.list(stream))
        if (config.durable_name === undefined && config.inactive_threshold !== hour)
          await manager.consumers.delete(stream, name);
    await expect.poll(() => catchingUp(manager), { timeout: 90_000 }).toEqual([]);
    await connection.close();
  }
}

/** Mirrors and sourcing streams that lack messages. After a restart, they find their upstreams again only slowly. */
async function catchingUp(manager: JetStreamManager): Promise<readonly string[]> {
  const streams = await manager.streams.list().next();
  const lastOf = (name: string) => streams.find(({ config }) => config.name === name)?.state.last_seq ?? 0;
  return streams.flatMap(({ config: { name, mirror, sources = mirror ? [mirror] : [] } }) => {
    const upstream = sources.reduce((sum, source) => sum + lastOf(source.name), 0);
    return lastOf(name) < upstream ? name : [];
  });
}
