// @ts-check
import { hubName } from '../cluster/topology.mjs';
import { demoBuckets, demoReaders, demoStreams, demoTraffic, demoWatchers } from './assets.mjs';
import { edgeWorkload } from './edge-assets.mjs';
import { realisticName, realisticWorkload } from './realistic.mjs';
import { superSites, superStreams } from './super-assets.mjs';

/**
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @returns {import('./tables.mjs').Workload}
 */
export function workloadOf({ clusterName, clusters }) {
  if (clusterName === realisticName) return realisticWorkload;
  if (clusterName === hubName) return edgeWorkload;
  return {
    streams: clusters.length === 1 ? demoStreams : superStreams,
    buckets: demoBuckets,
    clients: { orders: 'order-service', app: 'web-backend' },
    traffic: demoTraffic,
    readers: demoReaders,
    watchers: demoWatchers,
    sites: superSites,
  };
}
