import '#testing/engine/websocket.ts';
import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { keepDurableOnline, readChannel, startPublisher } from '#scripts/streaming/client.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup, startStreamingPartitions } from '#scripts/streaming/system.ts';
import { moving, range, sequencesOf } from '#testing/engine/move.ts';
import { signInTo } from '#testing/engine/streaming-sign-in.ts';
import { createCommands } from '#commands/create-commands.ts';

const { path: binary } = await ensureStreamingServer();

async function group(options = {}) {
  const system = await startStreamingGroup({ binary, ...options });
  onTestFinished(() => system.dispose());
  return system;
}

describeLines('2.10')('a move from NATS Streaming to nats-server %s', (line) => {
  let cluster: Cluster;
  const { open, closePages, asApplication, delivered, streamInfo } = moving(
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
  });
  afterEach(() => closePages());
  afterAll(() => cluster.dispose());

  it('keeps sequences, limits and the exact position of each durable', async () => {
    const channels = { 'orders.eu': { max_msgs: 300, max_age: '90s', max_bytes: 1_000_000 } };
    const old = await group({ size: 1, group: false, storeLimits: { max_bytes: 0, channels } });
    await publishMany(old, 'orders.eu', 500);
    await publishMany(old, 'orders.us', 40);
    await leaveDurable(old, { channel: 'orders.us', clientId: 'audit', durable: 'log', lastSent: 40 });
    await publishMany(old, 'orders.us', 960, (number) => `orders.us ${number + 40}`);
    const billing = { clientId: 'billing', durable: 'invoices' };
    const gaps = [3, 50, 90, ...range(101, 107)];
    await leaveDurable(old, { channel: 'orders.us', ...billing, lastSent: 107, unacknowledged: gaps });
    await leaveDurable(old, {
      channel: 'orders.eu',
      ...billing,
      lastSent: 480,
      unacknowledged: [250, 479],
      ackWaitSeconds: 7,
    });
    const packers = { clientId: 'p1', durable: 'pack', queue: 'packers' };
    await leaveDurable(old, { channel: 'orders.us', ...packers, lastSent: 900, unacknowledged: [2, 700] });

    const move = await open(signInTo(old), { replicas: 3 });
    expect((await move.plan()).channels).toMatchObject([
      { stream: 'orders_eu', firstSeq: 201, progress: { kind: 'new' }, consumers: [{ consumer: 'billing_invoices' }] },
      { stream: 'orders_us', obstacle: null, consumers: { length: 3 } },
    ]);
    const overheard = await asApplication(async (client) => {
      const subscription = client.subscribe('orders.>');
      await client.flush();
      expect(await move.copy()).toBeNull();
      await move.following();
      await client.flush();
      return subscription.getReceived();
    });
    expect(overheard).toBe(0);
    const { phase, report, hindrances } = await move.switchOver();
    expect({ phase, hindrances }).toEqual({ phase: 'switched', hindrances: [] });

    expect(await delivered('orders_eu')).toEqual(
      range(201, 500).map((sequence) => ({ sequence, subject: 'orders.eu', data: `orders.eu ${sequence}` })),
    );
    expect((await streamInfo('orders_eu')).config).toMatchObject({
      ...{ subjects: ['orders.eu'], num_replicas: 3, max_msgs: 300, max_age: 90e9 },
      max_bytes: 1_000_000 + 300 * 149,
    });
    const consumer = await asApplication(async (client) =>
      (await client.jetstreamManager()).consumers.info('orders_eu', 'billing_invoices'),
    );
    expect(consumer.config).toMatchObject({ ack_wait: 7e9, max_ack_pending: 2 });
    const next = async (stream: string, name: string) => sequencesOf(await delivered(stream, name));
    expect(await next('orders_eu', 'billing_invoices')).toEqual([250, 479, ...range(481, 500)]);
    expect(await next('orders_us', 'billing_invoices')).toEqual([...gaps, ...range(108, 1000)]);
    expect(await next('orders_us', 'packers_pack')).toEqual([2, 700, ...range(901, 1000)]);
    expect(await next('orders_us', 'audit_log')).toEqual(range(41, 1000));

    const digest = await digestOf('orders_us', 1000);
    expect(report?.channels[1]).toMatchObject({
      ...{ firstSeq: 1, lastSeq: 1000, messages: 1000, channelDigest: digest, streamDigest: digest },
      consumers: [{ pendingRanges: '' }, { lastSent: 107, pendingRanges: '3, 50, 90, 101-107' }, { queue: 'packers' }],
    });
    const ack = await asApplication((client) => client.jetstream().publish('orders.us', 'first after the switch'));
    expect(ack.seq).toBe(1001);

    // The way back is open: the old durable still has its messages.
    const back = await keepDurableOnline(old, {
      channel: 'orders.us',
      ...billing,
      acknowledges: () => false,
      maxInFlight: 10,
    });
    await expect.poll(() => sequencesOf(back.messages).slice(0, 10)).toEqual(gaps);
    await back.close();
    await publishMany(old, 'orders.us', 2);
    const later = await open(signInTo(old));
    const again = await later.plan();
    expect(again.report).toEqual(report);
    expect(again.channels[1]?.progress).toEqual({ kind: 'switched', through: 1000, late: 2 });
    expect(await later.copy()).toEqual({ kind: 'nothingToMove' });
  });

  /** As the manual describes it. */
  const digestOf = (stream: string, count: number) =>
    asApplication(async (client) => {
      const hash = createHash('sha256');
      for await (const message of await (await client.jetstream().consumers.get(stream)).consume()) {
        const head = [message.seq, message.headers?.get('Stan-Timestamp') ?? '', message.data.length].map(BigInt);
        hash.update(Buffer.from(new BigUint64Array(head).buffer).swap64()).update(message.data);
        if (message.seq === count) break;
      }
      return hash.digest('hex');
    });

  it('goes on after a failover, an election in JetStream and a closed page, while a publisher goes on', async () => {
    const old = await group();
    await publishMany(old, 'events', 30_000);
    const publisher = await startPublisher(old, { channels: ['events'] });
    const first = await open(signInTo(old), { replicas: 3 });
    await first.copy();
    const passes = (count: number) =>
      first.until(`${count} are copied`, ({ channels }) => (channels[0]?.through ?? 0) > count);
    await passes(2000);
    await old.kill(await old.waitForActive());
    const { channels } = await first.until('the copy waits', (run) => run.channels[0]?.trouble !== null);
    expect(channels[0]?.trouble?.kind).toMatch(/^(source|monitor)Silent$/);
    await passes(9000);
    const leader = (await streamInfo('events')).cluster?.leader ?? '';
    await cluster.kill(leader);
    await passes(16_000);
    first.page.close();
    await cluster.start(leader);
    await cluster.waitUntilHealthy();

    const second = await open(signInTo(old));
    expect((await second.plan()).channels[0]?.progress.kind).toBe('begun');
    await second.copy();
    await publishMany(old, 'newcomer', 3);
    await second.until('the new channel is copied', ({ channels }) => channels[1]?.provenThrough === 3);
    await second.following();
    expect(await second.switchOver()).toMatchObject({ hindrances: [{ kind: 'stillPublishing', channel: 'events' }] });
    await publisher.stop();
    const { report } = await second.switchOver();
    const lastSeq = report?.channels[0]?.lastSeq ?? 0;
    expect(lastSeq).toBeGreaterThanOrEqual(30_000 + publisher.acknowledged.length);
    const original = await readChannel(old, 'events', lastSeq);
    expect(await delivered('events')).toEqual(
      original.map(({ sequence, data }) => ({ sequence, subject: 'events', data: String(data) })),
    );
  }, 240_000);

  it('follows a channel that expires faster than it is copied, and counts what it missed', async () => {
    const old = await group({ size: 1, storeLimits: { max_msgs: 50, channels: { brief: { max_age: '1s' } } } });
    await publishMany(old, 'ticks', 100);
    await publishMany(old, 'brief', 5);
    await leaveDurable(old, {
      channel: 'ticks',
      clientId: 'slow',
      durable: 'd',
      lastSent: 70,
      unacknowledged: [55, 60],
    });
    const move = await open(signInTo(old));
    await move.copy();
    await move.following();
    await publishMany(old, 'ticks', 20_000, (number) => `ticks ${number + 100}`);
    const { phase, channels, hindrances } = await move.switchOver();
    expect({ phase, hindrances }).toEqual({ phase: 'switched', hindrances: [] });
    const { copied = 0, expired = 0 } = channels[1] ?? {};
    expect(expired).toBeGreaterThan(10_000);
    expect(copied + expired).toBe(20_050);
    expect(await delivered('ticks')).toEqual(
      range(20_051, 20_100).map((sequence) => ({ sequence, subject: 'ticks', data: `ticks ${sequence}` })),
    );
    expect(sequencesOf(await delivered('ticks', 'slow_d'))).toEqual(range(20_051, 20_100));
    expect((await streamInfo('brief')).state).toMatchObject({ messages: 0, last_seq: 5 });
  });

  it('skips the sequences that a channel has lost with a file of its store', async () => {
    const old = await group({ size: 1, clusterId: 'damaged', streamingConfig: 'file { slice_max_msgs: 10 }' });
    await publishMany(old, 'holed', 40);
    await leaveDurable(old, { channel: 'holed', clientId: 'app', durable: 'd', lastSent: 25, unacknowledged: [4, 22] });
    await old.stop('stan-1');
    for (const file of ['msgs.2.dat', 'msgs.2.idx']) rmSync(join(old.server('stan-1').storeDir, 'holed', file));
    await old.start('stan-1');
    await old.waitForActive();
    const move = await open(signInTo(old));
    await move.copy();
    const { channels, report, hindrances } = await move.switchOver();
    expect({ hindrances, channels }).toMatchObject({ hindrances: [], channels: [{ copied: 30, gaps: 10 }] });
    expect(report?.channels).toMatchObject([{ firstSeq: 1, lastSeq: 40, messages: 30 }]);
    expect(await delivered('holed')).toEqual(
      [...range(1, 10), ...range(21, 40)].map((sequence) => ({
        sequence,
        subject: 'holed',
        data: `holed ${sequence}`,
      })),
    );
    expect(sequencesOf(await delivered('holed', 'app_d'))).toEqual([4, 22, ...range(26, 40)]);
  });

  it('moves the channels of several partitions, except one that two of them have', async () => {
    const old = await startStreamingPartitions({
      binary,
      clusterId: 'divided',
      partitions: { left: ['a.*.c'], right: ['a.b.*'] },
    });
    onTestFinished(() => old.dispose());
    for (const channel of ['a.x.c', 'a.b.x', 'a.b.c']) await publishMany(old, channel, 20);
    await leaveDurable(old, { channel: 'a.b.x', clientId: 'app', durable: 'd', lastSent: 9, unacknowledged: [4] });
    const move = await open(signInTo(old));
    await expect.poll(async () => (await move.plan()).channels[0]?.obstacle).toEqual({ kind: 'servedTwice' });
    expect(await move.copy()).toEqual({ kind: 'obstacles' });
    expect(await move.copy({ skipped: ['a.b.c'] })).toBeNull();
    expect((await move.switchOver()).report).toMatchObject({
      channels: [{ messages: 20 }, { messages: 20 }],
      skipped: ['a.b.c'],
    });
    expect(sequencesOf(await delivered('a_b_x', 'app_d'))).toEqual([4, ...range(10, 20)]);
  });
});
