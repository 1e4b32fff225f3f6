/**
 * Before it became a shop, the demo had other streams, and consumers that nobody reads any more. In a data folder from
 * that time, those consumers are deleted, with the jobs that waited for them. Every stream stays, because a user may
 * have written to it.
 */
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { NatsConnection, JetStreamManager } from 'nats.ws';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { names, withAccount } from '#scripts/demo/create-assets.ts';
import { orderSubjects, shopAssets } from './streams.ts';

export type Connection = NatsConnection;
export type Manager = JetStreamManager;

/** The consumers of that demo, by account and stream. */
const earlierConsumers: Record<'orders' | 'app', Record<string, string[]>> = {
  orders: {
    ...Object.fromEntries([1, 2, 3, 4, 5].map((shard) => [`ORDERS_${shard}`, ['worker']])),
    ORDERS_0: ['worker', 'slow'],
    ORDERS: ['billing', 'shipping', 'audit'],
    ORDERS_ALL: ['reporting'],
    PAYMENTS: ['settle'],
    SHIPMENTS: ['dispatch', 'notify'],
    INVOICES: ['print'],
    RETURNS: ['inspect'],
  },
  app: {
    EVENTS: ['index', 'archive'],
    LOGS: ['tail'],
    JOBS: ['fast', 'slow'],
    EMAILS: ['send'],
    PUSHES: ['gateway', 'monitor'],
    SENSORS: ['alarms'],
  },
};

/** What that demo published to its work queues, where it would wait for ever. */
const earlierWork: Record<string, string[]> = {
  PAYMENTS: ['payments.card'],
  JOBS: ['jobs.fast', 'jobs.slow'],
  EMAILS: ['emails.welcome'],
};

/** The shop takes these over, with the limits that they have. */
const shared = ['ORDERS', 'PAYMENTS', 'SHIPMENTS'];
const accounts = ['orders', 'app'] as const;

/**
 * That demo had streams in memory, which lost their messages at each stop. The service would report this as a critical
 * loss, so it is made to forget what the streams held. Its history, audit log and settings stay.
 * @param state the service's state folder
 */
export function forgetEarlierLosses(state: string) {
  const documents = join(state, 'documents');
  const files = existsSync(documents) ? readdirSync(documents, { recursive: true, encoding: 'utf8' }) : [];
  for (const file of files) if (basename(file).startsWith('losses.')) rmSync(join(documents, file));
  if (existsSync(join(state, 'inventory'))) rmSync(join(state, 'inventory'), { recursive: true });
}

/**
 * Can be repeated, so a start that is interrupted does no harm.
 * @returns `inTheWay`: the user's streams that have a name or a
 * subject which the shop needs; `removed`: the messages that are gone, such as "12 from JOBS"
 */
export async function adoptEarlierData(cluster: Cluster): Promise<{ inTheWay: string[]; removed: string[] }> {
  await cluster.waitUntilHealthy();
  const members = cluster.servers.filter(({ kind }) => kind === 'member');
  const leafs = cluster.servers.filter(({ kind }) => kind === 'leaf');
  const inTheWay = [];
  const removed = [];
  for (const account of accounts) {
    for (const servers of [members, ...leafs.map((leaf) => [leaf])])
      removed.push(
        ...(await withAccount(cluster, servers, account, (connection, manager) =>
          retire(connection, manager, account),
        )),
      );
    inTheWay.push(
      ...(await withAccount(cluster, members, account, (connection) => streamsInTheWay(connection, account))),
    );
  }
  if (inTheWay.length === 0) await withAccount(cluster, members, 'orders', addOrderSubjects);
  return { inTheWay, removed };
}

/** @returns how many messages that has removed from each stream */
async function retire(connection: Connection, manager: Manager, account: (typeof accounts)[number]): Promise<string[]> {
  const there = await names(connection, 'STREAM.NAMES');
  const removed = [];
  for (const [stream, earlier] of Object.entries(earlierConsumers[account]).filter(([name]) => there.has(name))) {
    const consumersNow = () => names(connection, `CONSUMER.NAMES.${stream}`);
    const present = await askUntilAnswered(`the consumers of ${stream} are listed`, consumersNow);
    const consumers = earlier.filter((name) => present.has(name));
    removed.push(...(await countToRemove(manager, stream, consumers)));
    for (const consumer of consumers)
      await askUntilAnswered(`${consumer} of ${stream} is deleted`, async () => {
        if ((await consumersNow()).has(consumer)) await manager.consumers.delete(stream, consumer);
      });
    for (const filter of earlierWork[stream] ?? [])
      await askUntilAnswered(`${filter} is purged`, () => manager.streams.purge(stream, { filter }));
  }
  return removed;
}

/**
 * Counts beforehand, because a request that is repeated reports nothing of its first attempt. An interest stream drops
 * the messages for which only the deleted consumers were waiting, and the server does not say how many those are.
 * @param consumers that are about to be deleted
 */
async function countToRemove(manager: Manager, stream: string, consumers: readonly string[]) {
  const { config, state } = await askUntilAnswered(`the messages of ${stream} are counted`, () =>
    manager.streams.info(stream, stream in earlierWork ? { subjects_filter: '>' } : {}),
  );
  if (String(config.retention) === 'interest' && consumers.length > 0 && state.messages > 0)
    return [`at most ${state.messages} from ${stream}`];
  const jobs = (earlierWork[stream] ?? []).reduce((sum, subject) => sum + (state.subjects?.[subject] ?? 0), 0);
  return jobs > 0 ? [`${jobs} from ${stream}`] : [];
}

async function streamsInTheWay(connection: Connection, account: (typeof accounts)[number]) {
  const there = await names(connection, 'STREAM.NAMES');
  const found = [];
  for (const { config } of shopAssets.streams.filter((stream) => stream.account === account)) {
    if (there.has(config.name)) found.push(config.name);
    for (const subject of (config['subjects'] ?? []) as string[])
      found.push(...(await names(connection, 'STREAM.NAMES', { subject })));
  }
  return [...new Set(found)].filter((name) => !shared.includes(name));
}

async function addOrderSubjects(connection: Connection, manager: Manager) {
  if (!(await names(connection, 'STREAM.NAMES')).has('ORDERS')) return;
  await askUntilAnswered('ORDERS takes the orders', async () => {
    const { subjects } = (await manager.streams.info('ORDERS')).config;
    if (subjects.includes('orders.>')) return;
    await manager.streams.update('ORDERS', { subjects: [...new Set([...subjects, ...orderSubjects])] });
  });
}
