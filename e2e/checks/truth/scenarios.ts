import { expect, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, askAs, createStream } from '#testing/account-api.ts';
import { holderOf } from '#testing/monitoring.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { streamRow } from '#e2e/support/console.ts';
import { heal, type World, type WorldOptions } from '#e2e/support/world.ts';
import type { Facts } from './facts.ts';
import { byConfiguration, byServers, byStreams } from './watch.ts';

/** The context passed to a scenario. */
export interface Stage {
  readonly world: World;
  readonly facts: Facts;
  /** Observes the pages for this many seconds. */
  readonly look: (seconds: number) => Promise<void>;
  /** Stops a server with a signal, without telling the pages. */
  readonly end: (server: string, how: 'kill' | 'freeze' | 'stop') => Promise<void>;
  readonly pages: readonly Page[];
}

export interface Scenario {
  readonly name: string;
  readonly options?: WorldOptions;
  /** How long a wrong state may be shown (ms). Servers are polled every 2 s, streams every 5 s. */
  readonly floor: number;
  /** A stream whose consumers are also observed, as `ACCOUNT/STREAM`. */
  readonly consumersOf?: string;
  /** Runs before the pages are opened. */
  readonly prepare?: (world: World, facts: Facts) => Promise<void>;
  readonly run: (stage: Stage) => Promise<void>;
}

/** The pages connect to the first server. */
const own = 'n1';

const restoreAll: Scenario['run'] = async ({ world, look }) => {
  await heal(world.cluster);
  await look(12);
};

/** Cuts the route from the pages' server to another, while `metaLeader` leads. */
function routeCut(name: string, metaLeader: string): Scenario {
  return {
    name,
    floor: byStreams,
    options: { separateRoutes: true },
    async prepare({ cluster }) {
      while ((await cluster.waitForMetaLeader()) !== metaLeader)
        await askAs(cluster, 'admin', 'META.LEADER.STEPDOWN', { placement: { preferred: metaLeader } });
    },
    async run({ world: { cluster }, look }) {
      cluster.cutRoute(own, 'n2');
      await look(30);
      cluster.joinRoute(own, 'n2');
      await look(15);
    },
  };
}

const without =
  (how: 'kill' | 'freeze', choose: (world: World) => Promise<readonly string[]>, seconds = 20): Scenario['run'] =>
  async (stage) => {
    const { world, end, look } = stage;
    const servers = await choose(world);
    for (const server of servers) await end(server, how);
    await look(seconds);
    if (how === 'freeze') for (const server of servers) await world.cluster.thaw(server);
    await restoreAll(stage);
  };

const only = (server: Promise<string>) => server.then((name) => [name]);

/** Each fault is caused as it would be in practice: a push client exits, outstanding acks hit their limit, a stream fills up. */
export const scenarios: readonly Scenario[] = [
  {
    name: 'kill-leader',
    floor: byServers,
    run: without('kill', ({ cluster }) => only(holderOf(cluster, 'ORDERS', 'ORDERS'))),
  },
  { name: 'kill-meta', floor: byServers, run: without('kill', ({ cluster }) => only(cluster.waitForMetaLeader())) },
  {
    name: 'freeze-leader',
    floor: byServers,
    run: without('freeze', ({ cluster }) => only(holderOf(cluster, 'ORDERS', 'ORDERS'))),
  },
  { name: 'own-server-frozen-30s', floor: byServers, run: without('freeze', () => Promise.resolve([own]), 30) },
  { name: 'three-killed', floor: byServers, run: without('kill', () => Promise.resolve(['n3', 'n4', 'n5'])) },
  {
    name: 'all-killed',
    floor: byServers,
    run: without('kill', ({ cluster }) => Promise.resolve(cluster.servers.map(({ name }) => name)), 12),
  },
  {
    name: 'own-server-10x',
    floor: byServers,
    async run(stage) {
      for (let times = 0; times < 10; times += 1) {
        await stage.end(own, 'kill');
        await stage.look(3);
        await stage.world.cluster.start(own);
        await stage.look(2);
      }
      await restoreAll(stage);
    },
  },
  {
    name: 'rolling-restart',
    floor: byServers,
    async run(stage) {
      const { cluster } = stage.world;
      for (const { name } of cluster.servers) {
        await stage.end(name, 'stop');
        await cluster.start(name);
        await cluster.waitUntilHealthy(60_000);
      }
      await stage.look(12);
    },
  },
  {
    name: 'elections-10',
    floor: byServers,
    async run({ world, look }) {
      for (let times = 0; times < 10; times += 1) {
        await askAs(world.cluster, 'orders', `STREAM.LEADER.STEPDOWN.ORDERS_${String(times % 5)}`);
        await look(2);
      }
      await look(12);
    },
  },
  {
    name: 'add-remove',
    floor: byServers,
    async run({ world, look }) {
      await world.cluster.add('n6');
      await look(12);
      await world.cluster.remove('n6');
      await look(12);
    },
  },
  {
    name: 'only-copy-dead-before-login',
    floor: byStreams,
    async prepare({ cluster }) {
      await cluster.kill(await holderOf(cluster, 'ORDERS', 'RETURNS'));
    },
    async run(stage) {
      await stage.look(30);
      await restoreAll(stage);
    },
  },
  routeCut('route-cut', 'n3'),
  routeCut('route-cut-at-meta-leader', own),
  {
    name: 'refuses-max-bytes',
    floor: byStreams,
    async run({ world, facts, look }) {
      await createStream(world.cluster, { name: 'FULL', subjects: ['full'], max_bytes: 65_536, discard: 'new' });
      const app = await connectAs(world.cluster, 'app');
      const send = () => app.jetstream().publish('full', new Uint8Array(4_096), retryingPublishOptions);
      for (;;) if (await send().then(() => false, isFull)) break;
      facts.tell('APP/FULL', 'refusing');
      await look(30);
      await app.close();
    },
  },
  {
    name: 'storage-full',
    floor: byStreams,
    options: { fill: false, traffic: false, jetstream: 'max_file_store: 33554432' },
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'LARGE', subjects: ['large'], num_replicas: 3 });
    },
    async run({ world, look }) {
      const app = await connectAs(world.cluster, 'app');
      const send = () => app.jetstream().publish('large', new Uint8Array(262_144), { timeout: 5_000 });
      for (;;) if (await send().then(() => false, isRefused)) break;
      await look(40);
      await app.close();
    },
  },
  {
    name: 'refuses-sealed',
    floor: byConfiguration,
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'CLOSED', subjects: ['closed'] });
    },
    async run({ world, pages: [list], look }) {
      const row = streamRow(list!, 'APP', 'CLOSED');
      await expect(row).toHaveAttribute('data-intake', 'open');
      const { config } = await askApp(world.cluster, 'STREAM.INFO.CLOSED');
      await askApp(world.cluster, 'STREAM.UPDATE.CLOSED', { ...(config as object), sealed: true });
      await expect(row).toHaveAttribute('data-intake', 'sealed', { timeout: byConfiguration });
      await expect(row).toContainText('sealed');
      await look(10);
    },
  },
  {
    name: 'source-in-a-burst',
    floor: byStreams,
    async run({ world, look }) {
      const orders = await connectAs(world.cluster, 'orders');
      for (let n = 0; n < 100_000; n += 1) {
        orders.publish('orders.shard.0.burst', new Uint8Array(100));
        if (n % 2_000 === 0) await orders.flush();
      }
      await look(30);
      await orders.close();
    },
  },
  {
    name: 'mirror-without-origin',
    // The servers take 10 s to notice.
    floor: byStreams + 10_000,
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'ORIGIN', subjects: ['origin'] });
      await createStream(cluster, { name: 'COPY', mirror: { name: 'ORIGIN' } });
    },
    async run({ world, facts, look }) {
      await look(5);
      await askApp(world.cluster, 'STREAM.DELETE.ORIGIN');
      facts.tell('APP/COPY', 'refusing');
      await look(40);
    },
  },
  {
    name: 'consumer-without-client',
    floor: byStreams,
    consumersOf: 'APP/PUSHED',
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'PUSHED', subjects: ['pushed'] });
      await askApp(cluster, 'CONSUMER.DURABLE.CREATE.PUSHED.client', {
        stream_name: 'PUSHED',
        config: { durable_name: 'client', ack_policy: 'explicit', deliver_subject: 'to.client' },
      });
    },
    async run({ world, facts, look }) {
      const client = await connectAs(world.cluster, 'app');
      client.subscribe('to.client', { callback: (_error, message) => void message.respond() });
      await client.flush();
      facts.tell('client', 'well');
      await look(8);
      await client.close();
      const app = await connectAs(world.cluster, 'app');
      for (let n = 0; n < 20; n += 1) await app.jetstream().publish('pushed', 'x', retryingPublishOptions);
      facts.tell('client', 'refusing');
      await look(25);
      await app.close();
    },
  },
  {
    name: 'consumer-stuck',
    // Allow for `ack_wait`: a client may take that long to acknowledge a message.
    floor: byStreams + 10_000,
    consumersOf: 'APP/WAITING',
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'WAITING', subjects: ['waiting'] });
      const config = { durable_name: 'stuck', ack_policy: 'explicit', max_ack_pending: 5, ack_wait: 10_000_000_000 };
      await askApp(cluster, 'CONSUMER.DURABLE.CREATE.WAITING.stuck', { stream_name: 'WAITING', config });
    },
    async run({ world, facts, look }) {
      const app = await connectAs(world.cluster, 'app');
      for (let n = 0; n < 50; n += 1) await app.jetstream().publish('waiting', 'x', retryingPublishOptions);
      const consumer = await app.jetstream().consumers.get('WAITING', 'stuck');
      let held = 0;
      for await (const { seq } of await consumer.fetch({ max_messages: 5, expires: 5_000 })) held = seq;
      expect(held).toBe(5);
      facts.tell('stuck', 'refusing');
      await look(40);
      await app.close();
    },
  },
];

/** Detects the error of a full stream. The client library reports a 503 and chains the server's description. */
function isFull(error: unknown): true {
  const told = error instanceof Error && 'chainedError' in error ? error.chainedError : error;
  if (told instanceof Error && /maximum bytes exceeded/.test(told.message)) return true;
  throw error;
}

/** When storage is full, a publish is either rejected or times out. */
const isRefused = () => true;
