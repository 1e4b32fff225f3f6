// @ts-check
/** What each demo puts on its cluster. It imports packages, so it is loaded after they are installed. */
import { startApplications } from './applications.mjs';
import { createAssets } from './create-assets.mjs';
import { edgeWorkload } from './edge-assets.mjs';
import { damagedReplica } from './faults/replica.mjs';
import { failingMessage, slowWorker } from './faults/workers.mjs';
import { realisticWorkload } from './realistic.mjs';
import { stockShop } from './shop/contents.mjs';
import { orderApplications } from './shop/orders.mjs';
import { storefrontApplications } from './shop/storefront.mjs';
import { shopAssets, superShopAssets } from './shop/streams.mjs';
import { Troubles } from './shop/troubles.mjs';
import { applicationsOf, siteApplications } from './table-applications.mjs';

/** @typedef {import('../cluster/cluster.mjs').Cluster} Cluster */
/** @typedef {import('./create-assets.mjs').Filled} Filled */
/** @typedef {Filled & { faults: import('./faults/faults.mjs').Faults, stop: () => Promise<unknown> }} Scenario */

/**
 * Creates the streams, consumers and buckets that are missing, and starts the applications.
 * @param {Cluster} cluster
 * @param {Pick<import('./options.mjs').StartOptions, 'topology' | 'hasTraffic'>} options
 * @returns {Promise<Scenario>}
 */
export async function startScenario(cluster, { topology, hasTraffic }) {
  const { sites, filled, applications, faults } = await prepare[topology](cluster, hasTraffic);
  const all = [...applications, ...(sites ? siteApplications(cluster, sites) : [])];
  return { ...filled, faults, ...(await startApplications(cluster, hasTraffic ? all : [])) };
}

/** @param {import('./tables.mjs').Assets} assets */
const shop = (assets) => async (/** @type {Cluster} */ cluster, /** @type {boolean} */ hasTraffic) => {
  const filled = await createAssets(cluster, assets);
  const buckets = await stockShop(cluster);
  const troubles = new Troubles();
  const ofWorkers = { 'slow-worker': slowWorker(troubles), 'failing-message': failingMessage(cluster, troubles) };
  return {
    sites: assets.sites,
    filled: { ...filled, streams: filled.streams + buckets },
    applications: [...orderApplications(troubles), ...storefrontApplications],
    faults: { ...(hasTraffic && ofWorkers), 'damaged-replica': damagedReplica(cluster) },
  };
};

/** @param {import('./tables.mjs').Workload} workload */
const fromTables = (workload) => async (/** @type {Cluster} */ cluster) => ({
  sites: workload.sites,
  filled: await createAssets(cluster, workload),
  applications: applicationsOf(workload),
  faults: {},
});

const prepare = {
  one: shop(shopAssets),
  super: shop(superShopAssets),
  realistic: fromTables(realisticWorkload),
  edge: fromTables(edgeWorkload),
};
