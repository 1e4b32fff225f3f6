// @ts-check
/** The super-cluster's assets: the demo's streams spread over both clusters, plus the streams of leaf nodes. */
import { behind, demoStreams } from './assets.mjs';

/** @typedef {import('./tables.mjs').DemoStream} DemoStream */

/** Streams placed by cluster name. The rest go to the cluster of the client that creates them. */
const placed = /** @type {Record<string, readonly string[]>} */ ({
  c1: ['PAYMENTS', 'INVOICES', 'EVENTS'],
  c2: [
    ...['ORDERS_3', 'ORDERS_4', 'ORDERS_5', 'ORDERS_MIRROR', 'SHIPMENTS', 'RETURNS'],
    ...['SESSIONS', 'TELEMETRY', 'JOBS', 'EMAILS', 'FEATURES', 'SNAPSHOTS'],
  ],
});

/** Each cluster has three servers, and a stream never spans clusters except while it moves. */
const mostReplicas = 3;

/** @type {DemoStream[]} */
export const superStreams = demoStreams.map((stream) => {
  const { config } = stream;
  const { name, num_replicas: replicas, placement } = config;
  const [cluster] = Object.entries(placed).find(([, names]) => names.includes(name)) ?? [];
  return {
    ...stream,
    config: {
      ...config,
      num_replicas: Math.min(Number(replicas), mostReplicas),
      ...(cluster === undefined ? {} : { placement: { .../** @type {object} */ (placement), cluster } }),
    },
  };
});

const MiB = 1024 * 1024;
const bounds = { max_msgs: 20_000, max_bytes: 8 * MiB, discard: 'old', num_replicas: 1 };

/**
 * Created on each leaf node, in its own domain. `LOGS` appears again because each domain is a separate namespace.
 * @type {DemoStream[]}
 */
export const leafStreams = [
  {
    account: 'app',
    config: { name: 'SENSORS', subjects: ['sensors.>'], ...bounds },
    consumers: [behind('alarms')],
  },
  { account: 'app', config: { name: 'LOGS', subjects: ['edge.logs.>'], ...bounds } },
];

/** @type {readonly import('./tables.mjs').Publishing[]} */
const leafTraffic = [
  { account: 'app', subject: 'sensors.temperature', rate: 8 },
  { account: 'app', subject: 'edge.logs.door', rate: 1 },
];

/**
 * Mirrors a leaf node's sensor data from its domain into the clusters.
 * @param {string} domain of the leaf node
 * @returns {DemoStream}
 */
const mirrorOf = (domain) => ({
  account: 'app',
  config: {
    name: `SENSORS_${domain.toUpperCase()}`,
    mirror: { name: 'SENSORS', external: { api: `$JS.${domain}.API` } },
    ...bounds,
    num_replicas: 3,
    placement: { cluster: 'c1' },
  },
});

/** @type {import('./tables.mjs').Sites} */
export const superSites = {
  streamsAt: () => leafStreams,
  trafficAt: () => leafTraffic,
  copiesOf: (domains) => domains.map(mirrorOf),
};
