/** The shop's streams and consumers. Each stream is emptied by its consumers or has an age limit, so storage levels off. */
import { between } from '#scripts/demo/random.ts';
import type { DemoStream, ConsumerConfig, Assets } from '#scripts/demo/tables.ts';

const seconds = 1_000_000_000;
const replicated = { num_replicas: 3, max_bytes: 32 * 1024 * 1024 };
const recent = { ...replicated, max_age: 15 * 60 * seconds };

const pull = (name: string, description: string, rest?: Record<string, unknown>): ConsumerConfig => ({
  durable_name: name,
  description,
  ack_policy: 'explicit',
  ...rest,
});

const orderSubjects = ['orders.placed.*', 'orders.paid.*', 'orders.shipped.*'];

const ofOrders: DemoStream[] = [
  {
    account: 'orders',
    config: { name: 'ORDERS', description: 'What happened to each order', subjects: orderSubjects, ...recent },
    consumers: [
      pull('invoicing', 'Requests the payment of each new order', { filter_subject: 'orders.placed.*' }),
      pull('packing', 'Packs each paid order', {
        sample_freq: '100%',
        filter_subject: 'orders.paid.*',
        // Stricter than the defaults, with which a slow worker would be reported after ten minutes.
        metadata: { 'io.nats.monitor.growth-window': '1m', 'io.nats.monitor.backlog-growth-warn': '100' },
      }),
    ],
  },
  {
    account: 'orders',
    config: {
      name: 'PAYMENTS',
      description: 'Payments that wait to be charged',
      subjects: ['payments.>'],
      retention: 'workqueue',
      ...replicated,
    },
    consumers: [
      pull('charging', 'Charges each payment, and tries again for two and a half minutes', {
        max_deliver: 50,
        filter_subject: 'payments.charge.*',
        ack_wait: 5 * seconds,
        // Stricter than the default, with which a message that keeps failing would be reported after five minutes.
        metadata: { 'io.nats.monitor.ack-floor-after': '1m' },
      }),
    ],
  },
  {
    account: 'orders',
    config: {
      name: 'SHIPMENTS',
      description: 'Parcels that wait for their carrier',
      subjects: ['shipments.packed.*'],
      retention: 'interest',
      ...replicated,
    },
    consumers: [
      pull('handover', 'Hands each parcel to its carrier', { filter_subject: 'shipments.packed.*' }),
      pull('tracking', 'Tells the customer where the parcel is', { filter_subject: 'shipments.packed.*' }),
    ],
  },
  {
    account: 'orders',
    config: {
      name: 'INVENTORY',
      description: 'Stock taken from the shelves',
      subjects: ['inventory.picked.*'],
      ...recent,
      num_replicas: 5,
    },
    consumers: [pull('restocking', 'Reorders what runs low')],
  },
  {
    account: 'orders',
    config: { name: 'ORDERS_REPORTING', description: 'The orders, for reports', mirror: { name: 'ORDERS' }, ...recent },
    consumers: [pull('sales-report', 'Reads in batches, so its backlog rises and falls', { deliver_policy: 'new' })],
  },
];

const ofApp: DemoStream[] = [
  {
    account: 'app',
    config: {
      name: 'CATALOG',
      description: 'The products on sale',
      subjects: ['catalog.>'],
      num_replicas: 3,
      // So small a stream is stored in blocks of 32 kB, and the products fill three. `faults/replica.ts` relies on that.
      max_bytes: 120_000,
    },
  },
  {
    account: 'app',
    config: {
      name: 'PRICES',
      description: 'Changes of prices, in Protobuf',
      subjects: ['prices.changed.*'],
      ...recent,
    },
  },
  {
    account: 'app',
    config: { name: 'PAGE_VIEWS', description: 'Pages that visitors opened', subjects: ['web.viewed.*'], ...recent },
    consumers: [pull('recommendations', 'Learns which products are viewed together')],
  },
  {
    account: 'app',
    config: { name: 'SEARCHES', description: 'What visitors searched for', subjects: ['web.searched.*'], ...recent },
  },
  {
    account: 'app',
    config: {
      name: 'WEB_ACTIVITY',
      description: 'Page views and searches in one stream',
      sources: [{ name: 'PAGE_VIEWS' }, { name: 'SEARCHES' }],
      ...recent,
    },
    consumers: [pull('analytics', 'Counts visits')],
  },
  {
    account: 'app',
    config: {
      name: 'NOTIFICATIONS',
      description: 'Messages that wait to be sent to customers',
      subjects: ['notifications.>'],
      retention: 'workqueue',
      ...replicated,
    },
    consumers: [
      pull('email', 'Sends emails', { filter_subject: 'notifications.email' }),
      pull('push', 'Sends push messages', { filter_subject: 'notifications.push' }),
    ],
  },
];

export const shopAssets: Assets = { streams: [...ofOrders, ...ofApp] };

/** The others go to the first cluster, whose clients create them. */
const inSecondCluster = ['SHIPMENTS', 'ORDERS_REPORTING', 'WEB_ACTIVITY', 'NOTIFICATIONS'];

/** The shop on two clusters of three servers. Each leaf node is a warehouse, whose sensors the first cluster mirrors. */
export const superShopAssets: Assets = {
  streams: shopAssets.streams.map(({ config, ...stream }) => ({
    ...stream,
    config: { ...config, num_replicas: 3, placement: { cluster: inSecondCluster.includes(config.name) ? 'c2' : 'c1' } },
  })),
  sites: {
    streamsAt: () => [
      {
        account: 'app',
        config: { name: 'SENSORS', subjects: ['sensors.>'], ...recent, num_replicas: 1 },
        consumers: [pull('cold-room', 'Watches the temperature of the cold room', { deliver_policy: 'new' })],
      },
    ],
    trafficAt: () => [
      { account: 'app', subject: 'sensors.temperature', rate: 2, fields: () => ({ celsius: between(30, 55) / 10 }) },
    ],
    copiesOf: (domains) =>
      domains.map((domain) => ({
        account: 'app',
        config: {
          name: `SENSORS_${domain.toUpperCase()}`,
          mirror: { name: 'SENSORS', external: { api: `$JS.${domain}.API` } },
          placement: { cluster: 'c1' },
          ...recent,
        },
      })),
  },
};
