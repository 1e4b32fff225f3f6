/**
 * A cluster as many teams run it: the names of a StatefulSet, a system user and nothing else configured, and streams
 * whose names differ only in the middle or at the end. The simulated cluster of the page tests has the same names.
 */
import { createHash, randomBytes } from 'node:crypto';
import type { ClusterOptions } from '#scripts/cluster/cluster.ts';
import { newId } from './random.ts';
import type { DemoStream, Workload } from './tables.ts';

export const realisticName = 'nats-production-eu-central-1';
export const realisticServers = [0, 1, 2].map((ordinal) => `${realisticName}-${ordinal}`);

/** What `startCluster` needs for it. Every login but the admin's is anonymous, and so in `$G`. */
export function realisticOptions(): Required<Pick<ClusterOptions, 'clusterName' | 'names' | 'hasZones' | 'accounts'>> {
  const admin = { user: 'admin', password: randomBytes(18).toString('base64url') };
  const nobody = { user: '', password: '' };
  return {
    clusterName: realisticName,
    names: realisticServers,
    hasZones: false,
    accounts: {
      text: `accounts { "$SYS" { users: [ ${JSON.stringify(admin)} ] } }\n`,
      logins: { admin, observer: nobody, orders: nobody, app: nobody },
    },
  };
}

const account = 'app' as const;
const bounds = { max_msgs: 50_000, max_bytes: 16 * 1024 * 1024, discard: 'old' };

/** @returns as Kubernetes names a pod */
export function podName(deployment: string, seed: string): string {
  const hash = (text: string) => createHash('sha256').update(text).digest('hex');
  return `${deployment}-${hash(deployment).slice(0, 10)}-${hash(seed).slice(0, 5)}`;
}

const subjectOf = (name: string) => name.toLowerCase().replaceAll('_', '.');

const stream = (name: string, config: Record<string, unknown> = {}, consumers: string[] = []): DemoStream => ({
  account,
  config: { name, subjects: [`${subjectOf(name)}.*`], num_replicas: 3, ...bounds, ...config },
  consumers: consumers.map((consumer) => ({ durable_name: consumer, ack_policy: 'explicit' })),
});

export const shardName = (family: string, shard: number): string =>
  `PROD_COMMERCE_${family}_EVENTS_V2_SHARD_${String(shard).padStart(2, '0')}`;

export const families = ['ORDER_FULFILLMENT', 'PAYMENT_SETTLEMENT', 'INVENTORY_RESERVATION'];

const shards = families.flatMap((family) =>
  Array.from({ length: 12 }, (_, shard) => {
    const name = shardName(family, shard);
    const worker = `commerce-${family.toLowerCase().replace('_', '-')}-worker`;
    return stream(name, {}, shard < 3 ? [podName(worker, name), 'commerce-analytics-warehouse-exporter'] : []);
  }),
);

const firstOrders = [0, 1, 2].map((shard) => ({ name: shardName('ORDER_FULFILLMENT', shard) }));
const streams = [
  ...shards,
  stream('PROD_COMMERCE_ORDER_FULFILLMENT_EVENTS_V2_ALL', { subjects: undefined, sources: firstOrders }),
  stream(`${shardName('ORDER_FULFILLMENT', 0)}_MIRROR`, { subjects: undefined, mirror: firstOrders[0] }),
  stream('PROD_COMMERCE_ORDER_FULFILLMENT_EVENTS_V2_DLQ', { num_replicas: 1 }),
  stream('PROD_COMMERCE_PAYMENT_SETTLEMENT_EVENTS_V2_DLQ', { num_replicas: 1 }),
];

export const realisticWorkload: Workload = {
  streams,
  buckets: {
    keyValue: ['prod_commerce_checkout_feature_flags', 'prod_commerce_checkout_sessions'],
    objects: ['prod_commerce_invoice_documents'],
  },
  clients: { orders: podName('commerce-checkout-api', 'orders'), app: podName('commerce-checkout-api', 'app') },
  traffic: shards.map(({ config }, at) => ({
    account: at % 2 === 0 ? 'app' : 'orders',
    subject: `${subjectOf(config.name)}.created`,
    rate: 1 + (at % 3),
    fields: () => ({ type: 'created', shard: at % 12, orderId: newId('ord') }),
  })),
  readers: shards.flatMap(({ config, consumers = [] }) =>
    consumers.map(({ durable_name: consumer }) => ({ account, stream: config.name, consumer, rate: 8 })),
  ),
  watchers: [
    { account, stream: shardName('ORDER_FULFILLMENT', 0), kind: 'ephemeral', rate: 8 },
    { account, stream: shardName('PAYMENT_SETTLEMENT', 0), kind: 'ordered', rate: 8 },
  ],
};
