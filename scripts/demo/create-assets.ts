import type { NatsConnection, JetStreamManager, ConsumerConfig } from 'nats.ws';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { ServerInfo } from '#scripts/cluster/server.ts';
import { isAtLeast } from '#scripts/cluster/version.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { askUntilAnswered } from './ask.ts';
import { connectAs } from './client.ts';
import type { Account, DemoStream, Assets, Buckets } from './tables.ts';

/** The resulting totals. */
export interface Filled {
  streams: number;
  consumers: number;
}

const accounts = ['orders', 'app'] as const;
/** Time (ms) after which a request is assumed to have been dropped by a new cluster and is resent. */
const timeout = 2_000;

/**
 * Creates streams, consumers and buckets. Existing ones are left untouched, so a second start is fast and
 * manual changes survive.
 */
export async function createAssets(cluster: Cluster, { streams: wanted, buckets, sites }: Assets): Promise<Filled> {
  await cluster.waitUntilHealthy();
  const [first = ''] = cluster.clusters;
  const leafs = cluster.servers.filter(({ kind, state }) => kind === 'leaf' && state === 'running');
  const mirrors = sites?.copiesOf(leafs.flatMap(({ domain }) => domain ?? [])) ?? [];
  // Leaf nodes come first: a mirror looks for its upstream when it is created, and only occasionally after that.
  const filled = await Promise.all(
    leafs.map((leaf) => fill(cluster, [leaf], sites?.streamsAt(leaf.domain ?? '') ?? [])),
  );
  const members = cluster.servers.filter((server) => server.kind === 'member' && server.cluster === first);
  filled.push(await fill(cluster, members, [...wanted, ...mirrors], buckets));
  return {
    streams: filled.reduce((sum, { streams }) => sum + streams, 0),
    consumers: filled.reduce((sum, { consumers }) => sum + consumers, 0),
  };
}

/** @param servers to connect to; streams without a placement are created in their cluster */
async function fill(
  cluster: Cluster,
  servers: readonly ServerInfo[],
  wanted: readonly DemoStream[],
  buckets?: Buckets,
): Promise<Filled> {
  const made = await Promise.all(
    accounts.map((account) =>
      withAccount(cluster, servers, account, async (connection, manager) => {
        const own = wanted.filter((stream) => stream.account === account && !isCopy(stream));
        const there = await names(connection, 'STREAM.NAMES');
        // In parallel: each waits for its own election, which takes up to a second on 2.10.
        const [count] = await Promise.all([
          account === 'app' && buckets ? fillBuckets(connection, there, buckets) : 0,
          ...own.map((stream) => create(connection, manager, stream, there)),
        ]);
        return count;
      }),
    ),
  );
  await Promise.all(
    accounts.map((account) =>
      withAccount(cluster, servers, account, async (connection, manager) => {
        const own = wanted.filter((stream) => stream.account === account && isCopy(stream));
        const there = await names(connection, 'STREAM.NAMES');
        await Promise.all(
          own.map(async (stream) => {
            await create(connection, manager, stream, there);
            // An existing stream may have been edited by hand and no longer have an upstream.
            if (!there.has(stream.config.name)) await heardOrigins(connection, stream.config.name);
          }),
        );
      }),
    ),
  );
  return {
    streams: made.reduce((sum, count) => sum + count, wanted.length),
    consumers: wanted.reduce((sum, { consumers = [] }) => sum + consumers.length, 0),
  };
}

/** The client library adds undefined fields to the configuration passed to it. */
const isCopy = ({ config }: DemoStream) => config['mirror'] !== undefined || config['sources'] !== undefined;

export async function withAccount<T>(
  cluster: Cluster,
  servers: readonly ServerInfo[],
  account: Account,
  run: (connection: NatsConnection, manager: JetStreamManager) => Promise<T>,
): Promise<T> {
  const connection = await connectAs(cluster, account, servers);
  try {
    // A healthy server may not have received the other servers' interest in the API yet.
    const manager = await askUntilAnswered(`the JetStream API answers ${account}`, () =>
      connection.jetstreamManager({ timeout }),
    );
    return await run(connection, manager);
  } finally {
    await connection.close();
  }
}

/**
 * Waits until a mirror or sourcing stream has seen each of its upstreams. If the first attempt fails, it retries only
 * occasionally. Servers report -1 for never.
 */
async function heardOrigins(connection: NatsConnection, name: string) {
  const hasHeard = async () => {
    const message = await connection.request(`$JS.API.STREAM.INFO.${name}`, '', { timeout });
    const { mirror, sources = [] } = message.json<{ mirror?: { active: number }; sources?: { active: number }[] }>();
    const origins = mirror ? [mirror] : sources;
    return origins.length > 0 && origins.every(({ active }) => active >= 0);
  };
  await waitFor(hasHeard, { what: `${name} is in contact with its upstreams`, timeoutMs: 60_000 });
}

/** @param there names of the streams that exist */
async function create(
  connection: NatsConnection,
  manager: JetStreamManager,
  { config, consumers = [] }: DemoStream,
  there: Set<string>,
) {
  if (!there.has(config.name)) await askUntilAnswered(`${config.name} is created`, () => manager.streams.add(config));
  if (consumers.length === 0) return;
  const reading = await names(connection, `CONSUMER.NAMES.${config.name}`);
  const missing = consumers.filter((one) => !reading.has(one.durable_name));
  const unsupported = isAtLeast(connection.info?.version ?? '2.10.0', 2, 10) ? {} : { metadata: undefined };
  await Promise.all(
    missing.map((consumer) =>
      askUntilAnswered(`${consumer.durable_name} of ${config.name} is created`, () =>
        manager.consumers.add(config.name, { ...consumer, ...unsupported } as Partial<ConsumerConfig>),
      ),
    ),
  );
}

/**
 * The meta leader responds to this from its assignments. A request to create an existing stream or consumer goes to
 * that asset's leader instead, and right after a start there may be none, so the request is dropped without an error.
 * @param request `STREAM.NAMES` or `CONSUMER.NAMES.<stream>`
 */
export async function names(connection: NatsConnection, request: string): Promise<Set<string>> {
  const message = await askUntilAnswered(request, () => connection.request(`$JS.API.${request}`, '', { timeout }));
  const reply = message.json<{ streams?: string[] | null; consumers?: string[] | null }>();
  return new Set(reply.streams ?? reply.consumers ?? []);
}

/** @param there names of the streams that exist */
async function fillBuckets(connection: NatsConnection, there: Set<string>, buckets: Buckets) {
  const jetstream = connection.jetstream({ timeout });
  const keyValue = buckets.keyValue.filter((bucket) => !there.has(`KV_${bucket}`));
  const objects = buckets.objects.filter((store) => !there.has(`OBJ_${store}`));
  await Promise.all([
    ...keyValue.map((name) =>
      askUntilAnswered(`the bucket ${name} is created`, async () => {
        const bucket = await jetstream.views.kv(name, { replicas: 3, history: 5 });
        for (const key of ['theme', 'locale', 'limit'])
          await bucket.put(key, new TextEncoder().encode(`${name}.${key}`));
      }),
    ),
    ...objects.map((name) =>
      askUntilAnswered(`the object store ${name} is created`, async () => {
        // No `replicas`: the client library forwards that field name, which servers reject since 2.12.
        const store = await jetstream.views.os(name);
        await store.putBlob({ name: 'summary.txt' }, new TextEncoder().encode('a small report\n'.repeat(200)));
      }),
    ),
  ]);
  return buckets.keyValue.length + buckets.objects.length;
}
