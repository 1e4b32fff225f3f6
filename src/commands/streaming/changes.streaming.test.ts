import '#testing/engine/websocket.ts';
import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'nats.ws';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { keepDurableOnline } from '#scripts/streaming/client.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import { startStreamingGroup, type StreamingServers } from '#scripts/streaming/system.ts';
import { moving, range, sequencesOf } from '#testing/engine/move.ts';
import { signInTo } from '#testing/engine/streaming-sign-in.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { connectRequest } from '#wire/ops/streaming-client.ts';
import { createCommands } from '#commands/create-commands.ts';

const { path: binary } = await ensureStreamingServer();
const inMemory = { streamingConfig: 'store: memory' };
const patient = { timeout: 60_000 };
const replaced = { kind: 'obstacle', obstacle: { kind: 'channelReplaced' } };
const differs = { kind: 'differs' };

/** `idle` keeps the move running when the copy of `events` has stopped. */
async function start(options = {}) {
  const old = await startStreamingGroup({ binary, size: 1, group: false, ...options });
  onTestFinished(() => old.dispose());
  await keepIdleChannel(old);
  return old;
}

async function keepIdleChannel(old: StreamingServers) {
  await (await keepDurableOnline(old, { channel: 'idle', clientId: 'idle', durable: 'd' })).close();
}

async function restart(old: StreamingServers, meanwhile: (store: string) => void = () => undefined) {
  await old.stop('stan-1');
  meanwhile(old.server('stan-1').storeDir);
  await old.start('stan-1');
  await old.waitForActive();
  await keepIdleChannel(old);
}

const publish = (old: StreamingServers, word: string, count: number) => publishMany(old, 'events', count, () => word);

describeLines()('what changes during a move to nats-server %s', (line) => {
  let cluster: Cluster;
  const { api, open, closePages, asApplication, delivered, streamInfo } = moving(
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  beforeAll(async () => {
    cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    await cluster.waitUntilHealthy();
  });
  afterEach(async () => {
    closePages();
    for (const stream of ['events', 'idle']) await api(`STREAM.DELETE.${stream}`);
  });
  afterAll(() => cluster.dispose());

  async function follow(old: StreamingServers) {
    const move = await open(signInTo(old));
    expect(await move.copy()).toBeNull();
    await move.following();
    return move;
  }

  async function expectCalledOff(move: Awaited<ReturnType<typeof open>>, trouble: object) {
    expect(await move.switchOver()).toMatchObject({ report: null, hindrances: [{ channel: 'events', trouble }] });
    expect((await streamInfo('idle')).config.subjects, 'no other stream is opened').not.toContain('idle');
  }

  const bodies = async () => (await delivered('events')).map(({ data }) => data).join(' ');

  describe('a channel of three messages', () => {
    it.each([2, 3, 6])('that expires and returns with %i is not switched', async (count) => {
      const old = await start({ storeLimits: { channels: { events: { max_inactivity: '3s' } } } });
      const use = () => keepDurableOnline(old, { channel: 'events', clientId: 'app', durable: 'd' });
      const first = await use();
      await publish(old, 'old', 3);
      const move = await follow(old);
      await first.close();
      await move.until('it has expired', ({ channels }) => channels[0]?.trouble?.kind === 'channelGone');
      await publish(old, 'new', count);
      const second = await use();
      const { channels } = await move.until('it is back', (run) => run.channels[0]?.trouble?.kind !== 'channelGone');
      await second.close();
      expect(channels[0]?.trouble).toEqual(replaced);
      expect(await bodies()).toBe('old old old');
    });

    it.each([3, 6])('in a memory store that restarts and gets %i is moved only into a new stream', async (count) => {
      const old = await start(inMemory);
      await publish(old, 'old', 3);
      const move = await follow(old);
      await restart(old);
      await publish(old, 'new', count);
      await expectCalledOff(move, replaced);
      expect(await bodies()).toBe('old old old');
      await move.control({ kind: 'pause' });
      await api('STREAM.DELETE.events');
      await move.copy();
      expect((await move.switchOver()).report?.channels[0]).toMatchObject({ messages: count });
      expect(await bodies()).not.toContain('old');
    });

    it.each([
      [3, 0],
      [6, 0],
      [6, 4],
    ])('that returns with %i (limit %i) while nothing is copied leaves its stream untouched', async (count, limit) => {
      const old = await start({ ...inMemory, storeLimits: { max_msgs: limit } });
      await publish(old, 'old', 3);
      (await follow(old)).page.close();
      await restart(old);
      await publish(old, 'new', count);
      await expectCalledOff(await follow(old), replaced);
      expect(await bodies()).toBe('old old old');
    });

    it('that has dropped all that was compared is reported with what it has now', async () => {
      const old = await start({ storeLimits: { max_msgs: 3 } });
      await publish(old, 'old', 3);
      const move = await follow(old);
      await publish(old, 'new', 3);
      expect((await move.switchOver()).report?.channels[0]).toMatchObject({ firstSeq: 4, lastSeq: 6, messages: 3 });
      expect(await bodies()).toBe('new new new');
    });

    it('whose store is set back to a backup is not switched, although it begins alike', async () => {
      const old = await start();
      await publish(old, 'old', 2);
      await restart(old, (store) => cpSync(store, `${store}.backup`, { recursive: true }));
      await publish(old, 'old', 1);
      const move = await follow(old);
      await restart(old, (store) => {
        rmSync(store, { recursive: true });
        renameSync(`${store}.backup`, store);
      });
      await publish(old, 'new', 4);
      await expectCalledOff(move, replaced);
    });

    it('that is gone at the switch is named in the report', async () => {
      const old = await start(inMemory);
      await publish(old, 'old', 3);
      const move = await follow(old);
      await restart(old);
      expect((await move.switchOver()).report).toMatchObject({ channels: [{ channel: 'idle' }], gone: ['events'] });
    });

    it.each([3, 5])('that returns with %i after the switch has only late messages', async (count) => {
      const old = await start(inMemory);
      await publish(old, 'old', 3);
      const move = await follow(old);
      await move.switchOver();
      expect((await move.plan()).channels[0]?.progress).toMatchObject({ late: 0 });
      await restart(old);
      await publish(old, 'late', count);
      await expect.poll(async () => (await move.plan()).channels[0]?.progress, patient).toMatchObject({ late: count });
    });
  });

  it('a channel that loses a file after it was compared is not reported as equal', async () => {
    const old = await start({ streamingConfig: 'file { slice_max_msgs: 10 }' });
    await publish(old, 'old', 40);
    const move = await follow(old);
    await restart(old, (store) => {
      for (const file of ['msgs.2.dat', 'msgs.2.idx']) rmSync(join(store, 'events', file));
    });
    await expectCalledOff(move, differs);
  });

  describe('while the durables are moved', () => {
    /** `happen` runs after the last comparison, before the first of two consumers is created. */
    async function switchWhile(happen: (old: StreamingServers) => Promise<unknown>) {
      const old = await start();
      await publish(old, 'old', 3);
      for (const clientId of ['a', 'b'])
        await leaveDurable(old, { channel: 'events', clientId, durable: 'd', lastSent: 3, unacknowledged: [3] });
      let happened: Promise<unknown> | undefined;
      const move = await open(signInTo(old), { skipped: ['idle'] }, async () => {
        const { channels } = await move.until('its state is read', () => true);
        if (channels[0]?.step === 'movingDurables') await (happened ??= happen(old));
      });
      await move.copy();
      return { old, run: await move.switchOver() };
    }

    it('a message that is deleted from the stream calls the switch off', async () => {
      const { run } = await switchWhile(() => api('STREAM.MSG.DELETE.events', { seq: 2 }));
      expect(run).toMatchObject({ report: null, hindrances: [{ kind: 'changed', channel: 'events' }] });
    });

    it('a client that connects and responds to no heartbeat keeps its id', async () => {
      const { old, run } = await switchWhile(async ({ servers, user, password }) => {
        const client = await connect({ servers: servers.map(({ wsUrl }) => wsUrl), user, pass: password });
        onTestFinished(() => client.close());
        await client.request('_STAN.discover.test-cluster', connectRequest('b', 'slow'), patient);
      });
      expect(run.hindrances).toEqual([{ kind: 'durableOnline', channel: 'events', consumer: 'b_d' }]);
      expect(await old.monitor('stan-1', '/streaming/clientsz?client=b')).toMatchObject({ hb_inbox: 'slow' });
    });
  });

  describe('a stream', () => {
    async function copied() {
      const old = await start();
      await publish(old, 'old', 3);
      return { old, move: await follow(old) };
    }

    it.each(['MSG.DELETE', 'PURGE'])('that has lost a message to %s keeps all from being switched', async (verb) => {
      const { move } = await copied();
      await api(`STREAM.${verb}.events`, { seq: 2 });
      await expectCalledOff(move, differs);
    });

    it('that is created again with other messages is not switched', async () => {
      const { move } = await copied();
      const { config } = await streamInfo('events');
      await asApplication(async (client) => {
        const { streams } = await client.jetstreamManager();
        const stored = await Promise.all(range(1, 3).map((seq) => streams.getMessage('events', { seq })));
        await streams.delete('events');
        await streams.add(config);
        for (const { header } of stored)
          await client
            .jetstream()
            .publish('conclave.copy.events', 'new', { ...retryingPublishOptions, headers: header });
      });
      await expectCalledOff(move, differs);
    });

    it('that is deleted is copied again', async () => {
      const { move } = await copied();
      await api('STREAM.DELETE.events');
      expect((await move.switchOver()).report?.channels[0]).toMatchObject({ messages: 3 });
      expect(await bodies()).toBe('old old old');
    });

    it('that has stored a message under another subject is not switched', async () => {
      const { old, move } = await copied();
      const { config } = await streamInfo('events');
      await api('STREAM.UPDATE.events', { ...config, subject_transform: undefined });
      await publish(old, 'new', 1);
      await expect.poll(async () => (await streamInfo('events')).state.messages, patient).toBe(4);
      await api('STREAM.UPDATE.events', config);
      await expectCalledOff(move, differs);
    });

    it('gets a consumer again that an earlier switch has left, and that was used since', async () => {
      const { old, move } = await copied();
      const durable = { clientId: 'app', durable: 'd', lastSent: 3 };
      await leaveDurable(old, { ...durable, channel: 'events', unacknowledged: [3] });
      const mark = { ...durable, consumer: 'app_d', queue: null, pending: 1, pendingRanges: '3' };
      const metadata = { 'conclave.streaming.durable': JSON.stringify(mark) };
      const config = { durable_name: 'app_d', ack_policy: 'explicit', deliver_policy: 'new', metadata };
      await api('CONSUMER.CREATE.events.app_d', { stream_name: 'events', config });
      expect((await move.switchOver()).phase).toBe('switched');
      expect(sequencesOf(await delivered('events', 'app_d'))).toEqual([3]);
    });
  });
});
