// @ts-check
import { hubName } from '../cluster/topology.mjs';
import { demoBuckets, demoReaders, demoStreams, demoTraffic, demoWatchers } from './assets.mjs';
import { edgeWorkload } from './edge-assets.mjs';
import { realisticName, realisticWorkload } from './realistic.mjs';
import { superSites, superStreams } from './super-assets.mjs';

/**
 * @typedef {object} Workload what a demo's cluster holds, and what its applications do
 * @property {typeof demoStreams} streams
 * @property {typeof demoBuckets} buckets
 * @property {Record<'orders' | 'app', string>} clients the names of the applications
 * @property {typeof demoTraffic} traffic
 * @property {typeof demoReaders} readers
 * @property {typeof demoWatchers} watchers
 * @property {Sites} [sites] if it has leaf nodes
 */

/**
 * @typedef {object} Sites what the leaf nodes hold and publish, by their domains, and what the hub copies from them
 * @property {(domain: string) => typeof demoStreams} streamsAt
 * @property {(domain: string) => typeof demoTraffic} trafficAt
 * @property {(domains: readonly string[]) => typeof demoStreams} copiesOf
 */

/**
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 * @returns {Workload}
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
