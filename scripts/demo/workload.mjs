// @ts-check
import { demoBuckets, demoReaders, demoStreams, demoTraffic, demoWatchers } from './assets.mjs';
import { realisticName, realisticWorkload } from './realistic.mjs';
import { superStreams } from './super-assets.mjs';

/**
 * @typedef {object} Workload what a demo's cluster holds, and what its applications do
 * @property {typeof demoStreams} streams
 * @property {typeof demoBuckets} buckets
 * @property {Record<'orders' | 'app', string>} clients the names of the applications
 * @property {typeof demoTraffic} traffic
 * @property {typeof demoReaders} readers
 * @property {typeof demoWatchers} watchers
 */

/**
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @returns {Workload}
 */
export function workloadOf({ clusterName, clusters }) {
  if (clusterName === realisticName) return realisticWorkload;
  return {
    streams: clusters.length === 1 ? demoStreams : superStreams,
    buckets: demoBuckets,
    clients: { orders: 'order-service', app: 'web-backend' },
    traffic: demoTraffic,
    readers: demoReaders,
    watchers: demoWatchers,
  };
}
