import { expect } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, askAs, createStream } from '#testing/account-api.ts';
import { holderOf } from '#testing/monitoring.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { heal, type World, type WorldOptions } from '#e2e/support/world.ts';
import type { Facts } from '#e2e/support/truth/facts.ts';
import { byServers, byStreams } from '#e2e/support/truth/watch.ts';

/** The context passed to a scenario. */
interface Stage {
  readonly world: World;
  readonly facts: Facts;
  /** Observes the pages for this many seconds. */
  readonly look: (seconds: number) => Promise<void>;
  /** Stops a server with a signal, without telling the pages. */
  readonly end: (server: string, how: 'kill' | 'freeze') => Promise<void>;
}

interface Scenario {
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
const empty = { fill: false, traffic: false };

const without =
  (how: 'kill' | 'freeze', choose: (world: World) => Promise<readonly string[]>): Scenario['run'] =>
  async ({ world, end, look }) => {
    const servers = await choose(world);
    for (const server of servers) await end(server, how);
    await look(20);
    if (how === 'freeze') for (const server of servers) await world.cluster.thaw(server);
    await heal(world.cluster);
    await look(12);
  };

/** Each fault is caused as it would be in practice: a push client exits, outstanding acks hit their limit, a stream fills up. */
export const scenarios: readonly Scenario[] = [
  {
    name: 'a leader is frozen',
    floor: byServers,
    run: without('freeze', async ({ cluster }) => [await holderOf(cluster, 'ORDERS', 'ORDERS')]),
  },
  {
    name: 'three of five servers are killed',
    floor: byServers,
    run: without('kill', () => Promise.resolve(['n3', 'n4', 'n5'])),
  },
  {
    name: 'a route of the meta leader is cut',
    floor: byStreams,
    options: { separateRoutes: true },
    async prepare({ cluster }) {
      while ((await cluster.waitForMetaLeader()) !== own)
        await askAs(cluster, 'admin', 'META.LEADER.STEPDOWN', { placement: { preferred: own } });
    },
    async run({ world: { cluster }, look }) {
      cluster.cutRoute(own, 'n2');
      await look(30);
      cluster.joinRoute(own, 'n2');
      await look(15);
    },
  },
  {
    name: 'the storage is full',
    floor: byStreams,
    options: { ...empty, jetstream: 'max_file_store: 33554432' },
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
    name: 'a stream is full, and a consumer loses its client',
    floor: byStreams,
    options: empty,
    consumersOf: 'APP/PUSHED',
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'PUSHED', subjects: ['pushed'] });
      await askApp(cluster, 'CONSUMER.DURABLE.CREATE.PUSHED.client', {
        stream_name: 'PUSHED',
        config: { durable_name: 'client', ack_policy: 'explicit', deliver_subject: 'to.client' },
      });
    },
    async run({ world, facts, look }) {
      await createStream(world.cluster, { name: 'FULL', subjects: ['full'], max_bytes: 65_536, discard: 'new' });
      const app = await connectAs(world.cluster, 'app');
      const send = () => app.jetstream().publish('full', new Uint8Array(4_096), retryingPublishOptions);
      for (;;) if (await send().then(() => false, isFull)) break;
      facts.tell('APP/FULL', 'refusing');

      const client = await connectAs(world.cluster, 'app');
      client.subscribe('to.client', { callback: (_error, message) => void message.respond() });
      await client.flush();
      facts.tell('client', 'well');
      await look(8);
      await client.close();
      for (let n = 0; n < 20; n += 1) await app.jetstream().publish('pushed', 'x', retryingPublishOptions);
      facts.tell('client', 'refusing');
      await look(25);
      await app.close();
    },
  },
  {
    name: 'a mirror loses its origin, and a consumer is stuck',
    // The servers take 10 s to miss an origin, and a client may take as long to acknowledge a message.
    floor: byStreams + 10_000,
    options: empty,
    consumersOf: 'APP/WAITING',
    async prepare({ cluster }) {
      await createStream(cluster, { name: 'ORIGIN', subjects: ['origin'] });
      await createStream(cluster, { name: 'COPY', mirror: { name: 'ORIGIN' } });
      await createStream(cluster, { name: 'WAITING', subjects: ['waiting'] });
      const config = { durable_name: 'stuck', ack_policy: 'explicit', max_ack_pending: 5, ack_wait: 10_000_000_000 };
      await askApp(cluster, 'CONSUMER.DURABLE.CREATE.WAITING.stuck', { stream_name: 'WAITING', config });
    },
    async run({ world, facts, look }) {
      await look(5);
      await askApp(world.cluster, 'STREAM.DELETE.ORIGIN');
      facts.tell('APP/COPY', 'refusing');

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
