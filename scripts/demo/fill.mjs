// @ts-check
import { createAssets } from './create-assets.mjs';
import { workloadOf } from './workload.mjs';

/**
 * Creates the streams, consumers and buckets that the tests expect on a cluster of this topology.
 * @param {import('../cluster/cluster.mjs').Cluster} cluster
 */
export const fillDemo = (cluster) => createAssets(cluster, workloadOf(cluster));
