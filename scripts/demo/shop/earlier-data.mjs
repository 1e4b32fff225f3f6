// @ts-check
/**
 * Before it became a shop, the demo had other streams, and consumers that nobody reads any more. In a data folder from
 * that time, those consumers are deleted. Every stream stays, because a user may have written to it.
 */
import { askUntilAnswered } from '../ask.mjs';
import { names, withAccount } from '../create-assets.mjs';
import { orderSubjects } from './streams.mjs';

/** @typedef {import('nats.ws').JetStreamManager} Manager */

/** The consumers of that demo, by account and stream. @type {Record<'orders' | 'app', Record<string, string[]>>} */
const earlierConsumers = {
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

/** What that demo published to its work queues, where it would wait for ever. @type {Record<string, string[]>} */
const earlierWork = { PAYMENTS: ['payments.card'], JOBS: ['jobs.fast', 'jobs.slow'], EMAILS: ['emails.welcome'] };

/**
 * Can be repeated, so a start that is interrupted does no harm.
 * @param {import('../../cluster/cluster.mjs').Cluster} cluster
 */
export async function adoptEarlierData(cluster) {
  await cluster.waitUntilHealthy();
  const members = cluster.servers.filter(({ kind }) => kind === 'member');
  const domains = [members, ...cluster.servers.filter(({ kind }) => kind === 'leaf').map((leaf) => [leaf])];
  for (const servers of domains)
    for (const account of /** @type {const} */ (['orders', 'app']))
      await withAccount(cluster, servers, account, async (connection, manager) => {
        const there = await names(connection, 'STREAM.NAMES');
        for (const [stream, consumers] of Object.entries(earlierConsumers[account])) {
          if (!there.has(stream)) continue;
          for (const consumer of consumers)
            await askUntilAnswered(`${consumer} of ${stream} is deleted`, async () => {
              const isThere = (await names(connection, `CONSUMER.NAMES.${stream}`)).has(consumer);
              if (isThere) await manager.consumers.delete(stream, consumer);
            });
          for (const filter of earlierWork[stream] ?? [])
            await askUntilAnswered(`${filter} is purged`, () => manager.streams.purge(stream, { filter }));
          if (stream === 'ORDERS') await askUntilAnswered('ORDERS takes the orders', () => addOrderSubjects(manager));
        }
      });
}

/** @param {Manager} manager */
async function addOrderSubjects(manager) {
  const { subjects } = (await manager.streams.info('ORDERS')).config;
  if (subjects.includes('orders.all.>'))
    await manager.streams.update('ORDERS', { subjects: [...new Set([...subjects, ...orderSubjects])] });
}
