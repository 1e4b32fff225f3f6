import '#testing/engine/websocket.ts';
import { headers, type Msg } from 'nats.ws';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Severity } from '#domain/cluster/diagnosis/finding.ts';
import { watchFindings } from './prove.ts';
import { startSlowLeaf } from './slow-leaf.ts';
import { monitor, second, workClient, type WorkClient } from './work-client.ts';

/** Periods of minutes are shortened. Those of a stall and of a missing subscriber are the defaults. */
const thresholds = {
  'growth-window': 40_000,
  'sustained-for': 20_000,
  'no-consumer-after': 20_000,
  'seen-critical': 30_000,
  'no-pulls-after': 45_000,
  'paused-after': 20_000,
  'ack-floor-after': 30_000,
  'failed-within': 40_000,
  'lost-within': 40_000,
};
vi.setConfig({ maxConcurrency: 50 });
const concurrently = { concurrent: true, timeout: 300_000 };
const ack = (message: Msg) => void message.respond();
const ignore = () => undefined;
const all = 1e9;

/** The servers, an application and Conclave for the tests of one `describe`. */
function onServers(line: '2.15' | '2.10', topology: 'one' | 'single') {
  let watched: Awaited<ReturnType<typeof watchFindings>>;
  const world = {} as { cluster: Cluster; app: WorkClient; binary: string };
  beforeAll(async () => {
    const binary = (await ensureNatsServer({ line })).path;
    const cluster = await startCluster({ binary, topology, ...(topology === 'one' && { names: ['n1', 'n2', 'n3'] }) });
    Object.assign(world, { binary, cluster });
    await cluster.waitUntilHealthy();
    world.app = await workClient(cluster, topology === 'one' ? 3 : 1);
    watched = await watchFindings(cluster, { thresholds });
  }, 120_000);
  afterAll(async () => {
    watched.page.close();
    await world.app.close();
    await world.cluster.dispose();
  });
  /** `cause` returns the repair. */
  async function prove(code: FindingCode, severity: Severity, stream: string, cause: Cause) {
    let repair: () => unknown = ignore;
    const finding = await watched.prove({
      code,
      severity,
      subject: ` / ${stream}`,
      cause: async () => (repair = await cause(world.app, stream)),
      repair: () => Promise.resolve(repair()),
    });
    return finding.values;
  }
  return { world, prove, watched: () => watched };
}

type Cause = (app: WorkClient, stream: string) => Promise<() => unknown>;
type Proof = readonly [FindingCode, Severity, stream: string, evidence: object, Cause];

/** A stream with 20 messages and a consumer. */
async function withBacklog(app: WorkClient, name: string, consumer: object = {}, stream: object = {}) {
  await app.stream(name, stream);
  await app.consumer(name, consumer);
  await app.publish(name, 20);
}

/** A client that receives everything, and acknowledges only what `acks` accepts until it is repaired. */
function faultyClient(app: WorkClient, name: string, acks: (message: Msg) => boolean) {
  let isRepaired = false;
  app.pull(name, all, (message) => {
    if (isRepaired || acks(message)) ack(message);
  });
  return () => (isRepaired = true);
}

/** A stream that has read 20 messages of its upstream `UP_<name>`. */
async function withUpstream(app: WorkClient, name: string, kind: 'mirror' | 'sources') {
  const upstream = `UP_${name}`;
  await app.stream(upstream);
  await app.publish(upstream, 20);
  await app.stream(name, kind === 'mirror' ? { mirror: { name: upstream } } : { sources: [{ name: upstream }] });
  await waitFor(async () => (await messagesIn(app, name)) === 20, { what: `${name} has its upstream's messages` });
  return upstream;
}

async function messagesIn(app: WorkClient, name: string) {
  return ((await app.api(`STREAM.INFO.${name}`))['state'] as { messages: number }).messages;
}

async function createAgain(app: WorkClient, name: string) {
  await app.api(`STREAM.DELETE.${name}`);
  await app.stream(name);
  await app.publish(name, 3);
}

const growing =
  (config: object): Cause =>
  async (app, name) => {
    await app.stream(name, { max_msgs: 600, ...config });
    return app.every(500, () => app.connection.publish(name, 'x'));
  };

/** One message fails. There is no repair: the finding ends after `failed-within`. */
const failing: Cause = async (app, name) => {
  await withBacklog(app, name, { max_deliver: 2, ack_wait: second });
  faultyClient(app, name, (message) => message.string() !== 'poison');
  await app.publish(name, 1, 'poison');
  return ignore;
};

const streamProofs: readonly Proof[] = [
  [
    'streamFull',
    'P2',
    'FULL',
    { limit: 'max_msgs', used: 20, max: 20 },
    async (app, name) => {
      await app.stream(name, { max_msgs: 20, discard: 'new' });
      await app.publish(name, 20);
      await expect(app.publish(name, 1)).rejects.toThrow('maximum messages exceeded');
      return () => app.edit(name, { max_msgs: 100 });
    },
  ],
  [
    'streamFull',
    'P2',
    'KV_carts',
    { limit: 'max_bytes', max: { bytes: 4096 } },
    async (app, name) => {
      const bucket = await app.connection.jetstream({ timeout: 20_000 }).views.kv('carts', { max_bytes: 4096 });
      const fill = async () => {
        for (let key = 10; key < 99; key++) await bucket.put(`k${key}`, 'x'.repeat(200));
      };
      await expect(fill()).rejects.toThrow('maximum bytes exceeded');
      return () => app.edit(name, { max_bytes: 65_536 });
    },
  ],
  [
    'streamNearlyFull',
    'P3',
    'NEARLY',
    { used: 19, max: 20 },
    async (app, name) => {
      await app.stream(name, { max_msgs: 20, discard: 'new' });
      await app.publish(name, 19);
      return () => app.api(`STREAM.PURGE.${name}`);
    },
  ],
  ['streamFullSoon', 'P3', 'FILLING', { max: 600 }, growing({ discard: 'new' })],
  ['streamDropsSoon', 'advice', 'ROLLING', { max: 600 }, growing({})],
  [
    'workQueueNoConsumer',
    'P2',
    'QUEUE',
    { messages: 5 },
    async (app, name) => {
      await app.stream(name, { retention: 'workqueue' });
      await app.publish(name, 5);
      return async () => {
        await app.consumer(name);
        app.pull(name, all, ack);
      };
    },
  ],
  [
    'interestNoConsumer',
    'P2',
    'INTEREST',
    {},
    async (app, name) => {
      await app.stream(name, { retention: 'interest' });
      app.every(1000, () => app.connection.publish(name, 'x'));
      return async () => {
        await app.consumer(name);
        app.pull(name, all, ack);
      };
    },
  ],
  [
    'upstreamMissing',
    'P2',
    'ORPHAN',
    { upstream: 'UP_ORPHAN' },
    async (app, name) => {
      await app.stream(name, { sources: [{ name: `UP_${name}` }] });
      return async () => {
        await app.stream(`UP_${name}`);
        await app.api(`STREAM.LEADER.STEPDOWN.${name}`);
      };
    },
  ],
  [
    'upstreamMissing',
    'P2',
    'WIDOW',
    { upstream: 'UP_WIDOW' },
    async (app, name) => {
      await app.api(`STREAM.DELETE.${await withUpstream(app, name, 'mirror')}`);
      return () => app.api(`STREAM.DELETE.${name}`);
    },
  ],
  [
    'upstreamRecreated',
    'P1',
    'AHEAD',
    { position: 20, last: 3 },
    async (app, name) => {
      const upstream = await withUpstream(app, name, 'mirror');
      await createAgain(app, upstream);
      return async () => {
        expect(await messagesIn(app, name), 'the mirror has skipped the new messages').toBe(20);
        await app.api(`STREAM.DELETE.${name}`);
        await app.stream(name, { mirror: { name: upstream } });
      };
    },
  ],
  [
    'streamThreshold',
    'P2',
    'SPARSE',
    { setting: 'msgs-critical', limit: 5 },
    async (app, name) => {
      await app.stream(name, monitor({ 'msgs-critical': '5' }));
      return () => app.publish(name, 6);
    },
  ],
  [
    'ephemeralLeak',
    'P3',
    'LEAKING',
    {},
    async (app, name) => {
      await app.stream(name, { num_replicas: 1, ...monitor({ 'idle-ephemerals-warn': '10' }) });
      const body = { stream_name: name, config: { ack_policy: 'none', inactive_threshold: 3600 * second } };
      const stop = app.every(3000, () => void app.api(`CONSUMER.CREATE.${name}`, body).catch(ignore));
      return () => {
        stop();
        return app.api(`STREAM.DELETE.${name}`);
      };
    },
  ],
  [
    'streamConsumerLimit',
    'P3',
    'POPULAR',
    { consumers: 10, max: 10 },
    async (app, name) => {
      await app.stream(name, { num_replicas: 1, max_consumers: 10 });
      const add = (index: number) =>
        app.api(`CONSUMER.CREATE.${name}.c${index}`, {
          stream_name: name,
          config: { durable_name: `c${index}`, ack_policy: 'explicit' },
        });
      for (let index = 0; index < 10; index++) await add(index);
      await expect(add(10)).rejects.toThrow('maximum consumers limit reached');
      return () => app.edit(name, { max_consumers: 100 });
    },
  ],
  [
    'streamSealed',
    'advice',
    'SEALED',
    { subjects: ['SEALED'] },
    async (app, name) => {
      await app.stream(name);
      await app.edit(name, { sealed: true });
      await expect(app.publish(name, 1)).rejects.toThrow('sealed');
      return () => app.api(`STREAM.DELETE.${name}`);
    },
  ],
];

const consumerProofs: readonly Proof[] = [
  [
    'consumerStalled',
    'P2',
    'BLOCKED',
    { outstanding: 5, max: 5, unprocessed: 15 },
    async (app, name) => {
      await withBacklog(app, name, { max_ack_pending: 5 });
      return faultyClient(app, name, () => false);
    },
  ],
  [
    'consumerStalled',
    'P2',
    'LOOPING',
    { outstanding: 20, redelivered: 20, unprocessed: 0 },
    async (app, name) => {
      await withBacklog(app, name, { ack_wait: 2 * second });
      return faultyClient(app, name, () => false);
    },
  ],
  [
    'ackFloorStuck',
    'P3',
    'POISONED',
    { floor: '20' },
    async (app, name) => {
      await withBacklog(app, name, { ack_wait: 2 * second });
      await app.publish(name, 1, 'poison');
      app.every(1000, () => app.connection.publish(name, 'x'));
      return faultyClient(app, name, (message) => message.string() !== 'poison');
    },
  ],
  [
    'consumerUnbound',
    'P2',
    'PUSHED',
    { unprocessed: 20 },
    async (app, name) => {
      await withBacklog(app, name, { deliver_subject: 'pushed' });
      return () => app.connection.subscribe('pushed', { callback: (_, message) => ack(message) });
    },
  ],
  [
    'consumerNoPulls',
    'P3',
    'UNREAD',
    { unprocessed: 20 },
    async (app, name) => {
      await withBacklog(app, name);
      return () => app.pull(name, all, ack);
    },
  ],
  [
    'consumerNotDelivering',
    'P3',
    'CHOKED',
    {},
    async (app, name) => {
      await app.stream(name);
      await app.publish(name, 20, 'x'.repeat(500_000));
      const requests: Msg[] = [];
      app.connection.subscribe('choked', { callback: (_, message) => void requests.push(message) });
      await app.consumer(name, {
        deliver_subject: 'choked',
        ack_policy: 'none',
        flow_control: true,
        idle_heartbeat: 5 * second,
      });
      return () => app.every(200, () => requests.splice(0).forEach(ack));
    },
  ],
  [
    'consumerPaused',
    'P3',
    'PAUSED',
    { until: { time: expect.any(Number) as number } },
    async (app, name) => {
      await withBacklog(app, name, { pause_until: new Date(Date.now() + 3_600_000).toISOString() });
      app.pull(name, all, ack);
      return () => app.api(`CONSUMER.PAUSE.${name}.worker`);
    },
  ],
  [
    'consumerBehind',
    'P3',
    'BEHIND',
    {},
    async (app, name) => {
      await withBacklog(app, name, monitor({ 'backlog-growth-warn': '50' }));
      app.every(250, () => app.connection.publish(name, 'x'));
      app.every(1000, () => app.pull(name, 1, ack));
      return () => app.pull(name, all, ack);
    },
  ],
  [
    'consumerRedelivering',
    'P3',
    'RETRYING',
    {},
    async (app, name) => {
      await withBacklog(app, name, { ack_wait: 8 * second });
      app.every(250, () => app.connection.publish(name, 'x'));
      // Each message is acknowledged at its third delivery.
      const deliveries = new Map<number, number>();
      return faultyClient(app, name, (message) => {
        const sequence = Number(message.reply?.split('.').at(-4));
        deliveries.set(sequence, (deliveries.get(sequence) ?? 0) + 1);
        return deliveries.get(sequence)! >= 3;
      });
    },
  ],
  [
    'consumerRedelivering',
    'P3',
    'HASTY',
    { ackWait: { duration: 20 } },
    async (app, name) => {
      await app.stream(name);
      await app.consumer(name, { ack_wait: 0.02 * second });
      app.pull(name, all, (message) => void setTimeout(() => app.connection.isClosed() || ack(message), 100));
      app.every(1000, () => app.connection.publish(name, 'x'));
      return () => app.consumer(name, { ack_wait: 30 * second });
    },
  ],
  [
    'consumerNotDelivering',
    'P3',
    'STANDBY',
    { isOverflow: 1, unprocessed: 20 },
    async (app, name) => {
      const priority = { priority_policy: 'overflow', priority_groups: ['jobs'] };
      await withBacklog(app, name, priority, { retention: 'workqueue' });
      app.pull(name, all, ack, { group: 'jobs', min_pending: 1000 });
      return () => app.pull(name, all, ack, { group: 'jobs' });
    },
  ],
  [
    'consumerMaxWaiting',
    'P3',
    'CROWDED',
    { waiting: 2, maxWaiting: 2 },
    async (app, name) => {
      await withBacklog(app, name, { max_waiting: 2, max_ack_pending: 1, ack_wait: 600 * second });
      for (let pulls = 0; pulls < 3; pulls++) app.pull(name, all, ignore);
      return () => app.consumer(name, { max_waiting: 2, max_ack_pending: 100, ack_wait: 600 * second });
    },
  ],
  [
    'consumerExpiring',
    'P1',
    'EXPIRING',
    { limit: 'max_age' },
    async (app, name) => {
      await withBacklog(app, name, {}, { max_age: 30 * second });
      app.every(500, () => app.connection.publish(name, 'x'));
      return () => app.pull(name, all, ack);
    },
  ],
  [
    'consumerOverrun',
    'P1',
    'OVERRUN',
    { limit: 'max_msgs', unread: 20 },
    async (app, name) => {
      await withBacklog(app, name, {}, { max_msgs: 20 });
      app.every(1000, () => app.connection.publish(name, 'x'));
      return () => app.pull(name, all, ack);
    },
  ],
  [
    'consumerOverrun',
    'P3',
    'BULKY',
    { limit: 'max_bytes' },
    async (app, name) => {
      await app.stream(name, { max_bytes: 20_000 });
      await app.consumer(name);
      await app.publish(name, 17, 'x'.repeat(1000));
      return () => app.pull(name, all, ack);
    },
  ],
  ['consumerMaxDeliver', 'P2', 'FAILING', { failed: 1, deliveries: 2, sequences: ['21'] }, failing],
  [
    'consumerThreshold',
    'P2',
    'WATCHED',
    { setting: 'unprocessed-critical', limit: 10 },
    async (app, name) => {
      await withBacklog(
        app,
        name,
        monitor({ 'unprocessed-critical': '10' }),
        monitor({ 'unprocessed-critical': '99' }),
      );
      return () => app.pull(name, all, ack);
    },
  ],
  [
    'consumerUnpinned',
    'P2',
    'PINNED',
    { pinned: 0 },
    async (app, name) => {
      const priority = { priority_policy: 'pinned_client', priority_groups: ['jobs'], priority_timeout: 600 * second };
      await withBacklog(app, name, { ...priority, ...monitor({ pinned: 'true' }) });
      return () => app.pull(name, all, ack, { group: 'jobs' });
    },
  ],
];

describe('streams and consumers', concurrently, () => {
  const { world, prove, watched } = onServers('2.15', 'one');

  it.each([...streamProofs, ...consumerProofs])('%s %s: %s', async (code, severity, stream, evidence, cause) => {
    expect(await prove(code, severity, stream, cause)).toMatchObject(evidence);
  });

  it('schedules never fire in an interest stream, unless a consumer holds them, nor if a worker reads them', async () => {
    const { app } = world;
    const fired = new Set<string>();
    async function scheduling(name: string, retention: string, filter: string) {
      await app.stream(name, { subjects: [`${name}.>`], retention, allow_msg_schedules: true });
      await app.consumer(name, { filter_subject: `${name}.${filter}` });
      app.pull(name, all, (message) => {
        if (message.subject.endsWith('.due')) fired.add(name);
        ack(message);
      });
      app.every(1000, () => {
        const schedule = headers();
        schedule.set('Nats-Schedule', `@at ${new Date(Date.now() + 5000).toISOString()}`);
        schedule.set('Nats-Schedule-Target', `${name}.due`);
        app.connection.publish(`${name}.later.${Date.now()}`, 'x', { headers: schedule });
      });
    }
    const hold = (name: string) =>
      app.api(`CONSUMER.CREATE.${name}.hold`, {
        stream_name: name,
        config: { durable_name: 'hold', ack_policy: 'explicit', filter_subject: `${name}.later.>` },
      });
    await scheduling('TIMED_QUEUE', 'workqueue', 'due');
    await scheduling('TIMED_READ', 'workqueue', '>');
    await scheduling('TIMED_LIMITS', 'limits', 'due');
    await prove('schedulesDiscarded', 'P2', 'TIMED_DROPPED', async (_, name) => {
      await scheduling(name, 'interest', 'due');
      return () => {
        expect([...fired].sort()).toEqual(['TIMED_LIMITS', 'TIMED_QUEUE']);
        return hold(name);
      };
    });
    await waitFor(() => Promise.resolve(fired.has('TIMED_DROPPED')), { what: 'a schedule that is held fires' });
    const findings = watched()
      .incidents.rows()
      .flatMap((incident) => incident.findings)
      .filter(({ phase, severity, code }) => phase === 'open' && (severity !== 'advice' || code === 'schedulesAtRisk'));
    const named = findings.flatMap(({ code, subjects }) => subjects.map(({ name }) => `${code} ${name}`));
    expect(named.filter((one) => one.includes('TIMED'))).toEqual(['schedulesAtRisk APP / TIMED_READ']);
  });

  it('consumerMaxDeliver, for an observer, who receives no advisories', async () => {
    const { cluster, app } = world;
    const credentials = { kind: 'password', ...cluster.logins.observer } as const;
    const observer = await watchFindings(cluster, {
      thresholds,
      credentials,
      inboxPrefix: credentials.inboxPrefix ?? null,
    });
    const { values } = await observer.prove({
      code: 'consumerMaxDeliver',
      severity: 'P2',
      subject: 'UNHEARD',
      cause: () => failing(app, 'UNHEARD'),
      repair: () => Promise.resolve(),
    });
    observer.page.close();
    expect(values).toMatchObject({ failed: 1, sequences: [] });
  });

  it('a work queue that is only sourced, and a consumer that reports progress, are no problem', async () => {
    const { app } = world;
    await app.stream('CALM_UP', { retention: 'workqueue', subjects: ['CALM_UP', 'kept'] });
    await app.publish('kept', 1);
    await app.stream('CALM_DOWN', { sources: [{ name: 'CALM_UP', filter_subject: 'CALM_UP' }] });
    await withBacklog(app, 'CALM_JOB', { max_ack_pending: 1, ack_wait: 10 * second });
    app.pull('CALM_JOB', all, (message) => app.every(2000, () => message.respond('+WPI')));
    // It takes as long as a real stall that began later.
    await prove('consumerStalled', 'P2', 'CONTROL', async (_, name) => {
      await withBacklog(app, name, { max_ack_pending: 1 });
      return faultyClient(app, name, () => false);
    });
    const problems = watched()
      .incidents.rows()
      .filter(({ severity }) => severity !== 'advice');
    const names = problems.flatMap(({ findings }) =>
      findings.flatMap(({ subjects }) => subjects.map(({ name }) => name)),
    );
    expect(names.filter((name) => name.includes('CALM'))).toEqual([]);
  });
});

describe('on nats-server 2.10', concurrently, () => {
  const { world, prove } = onServers('2.10', 'single');

  it('streamLagging', async () => {
    const leaf = await startSlowLeaf(world.cluster, world.binary, 500_000);
    try {
      await prove('streamLagging', 'P3', 'REMOTE', async (app, name) => {
        const config = { name: 'FAR', subjects: ['FAR'], storage: 'memory', max_bytes: 2e8 };
        const create = () => app.request('$JS.slow.API.STREAM.CREATE.FAR', config).then(Boolean, () => false);
        await waitFor(create, { what: 'the leaf node has connected' });
        const mirror = { name: 'FAR', external: { api: '$JS.slow.API' } };
        await app.stream(name, { mirror, max_bytes: 1e6, ...monitor({ 'lag-critical': '100' }) });
        const body = new Uint8Array(20_000);
        app.every(20, () => app.connection.publish('FAR', body));
        return leaf.unthrottle;
      });
    } finally {
      await leaf.stop();
    }
  });

  it('streamStalled', async () => {
    const values = await prove('streamStalled', 'P2', 'REFUSED', async (app, name) => {
      // Before that, the source's first request would only time out, which leaves no error.
      await waitFor(() => app.request('$JS.edge1.API.INFO', '').then(Boolean, () => false), {
        what: 'the leaf node has connected',
      });
      await app.stream(name, { sources: [{ name: 'LATE', external: { api: '$JS.edge1.API' } }] });
      return () => app.request('$JS.edge1.API.STREAM.CREATE.LATE', { name: 'LATE' });
    });
    expect(values).toMatchObject({ upstream: 'LATE ($JS.edge1.API)', error: { text: 'stream not found' } });
  });

  it('upstreamRecreated of a source', async () => {
    await prove('upstreamRecreated', 'P1', 'SOURCING', async (app, name) => {
      const upstream = await withUpstream(app, name, 'sources');
      // By then the rules have seen the source's position.
      await prove('streamThreshold', 'P2', name, async () => {
        await app.edit(name, monitor({ 'msgs-critical': '20' }));
        return () => app.edit(name, monitor({}));
      });
      await createAgain(app, upstream);
      return async () => {
        expect(await messagesIn(app, name), 'the source has skipped the new messages').toBe(20);
        // As the guide says. The stream keeps its 20 messages, and gets the 3 that it had skipped.
        await app.edit(name, { sources: [{ name: upstream, filter_subject: upstream }] });
        await waitFor(async () => (await messagesIn(app, name)) === 23, { what: 'the skipped messages' });
      };
    });
  });

  it('consumerMaxDeliver', () => prove('consumerMaxDeliver', 'P2', 'FAILING', failing));
});
