/** The assets of a hub whose edge sites store messages and forward them. */
import { between, newId } from './random.ts';
import type { DemoStream, Sites, Workload } from './tables.ts';

const day = 86_400e9;
const atHub = { num_replicas: 3, max_age: day, max_bytes: 64 * 1024 * 1024 };

const at = (name: string, domain: string) => ({ name, external: { api: `$JS.${domain}.API` } });

/**
 * Each site has subjects of its own, because a message reaches every site that listens on its subject. Its readings last
 * for about three minutes without the hub.
 */
const edgeSites: Sites = {
  streamsAt: (domain) => [
    {
      account: 'app',
      config: { name: 'READINGS', subjects: [`readings.${domain}.>`], max_msgs: 1500, num_replicas: 1 },
    },
    { account: 'app', config: { name: 'SALES', subjects: [`sales.${domain}.>`], max_age: day, num_replicas: 1 } },
  ],
  trafficAt: (domain) => [
    {
      account: 'app',
      subject: `readings.${domain}.temperature`,
      rate: 8,
      fields: () => ({ celsius: between(30, 55) / 10 }),
    },
    { account: 'app', subject: `sales.${domain}.till`, rate: 1, fields: () => ({ totalCents: between(150, 9000) }) },
  ],
  copiesOf: (domains) => [
    ...domains.map((domain): DemoStream => ({
      account: 'app',
      config: { name: `READINGS_${domain.toUpperCase()}`, mirror: at('READINGS', domain), ...atHub },
    })),
    { account: 'app', config: { name: 'ALL_SALES', sources: domains.map((domain) => at('SALES', domain)), ...atHub } },
  ],
};

export const edgeWorkload: Workload = {
  streams: [{ account: 'orders', config: { name: 'ORDERS', subjects: ['orders.>'], ...atHub } }],
  buckets: { keyValue: [], objects: [] },
  clients: { orders: 'order-service', app: 'head-office' },
  traffic: [{ account: 'orders', subject: 'orders.new', rate: 2, fields: () => ({ orderId: newId('ord') }) }],
  readers: [],
  watchers: [],
  sites: edgeSites,
};
