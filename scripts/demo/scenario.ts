/** What each demo puts on its cluster. It imports packages, so it is loaded after they are installed. */
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { startApplications } from './applications.ts';
import { createAssets, type Filled } from './create-assets.ts';
import { edgeWorkload } from './edge-assets.ts';
import type { Faults } from './faults/faults.ts';
import { damagedReplica } from './faults/replica.ts';
import { failingMessage, slowWorker } from './faults/workers.ts';
import type { StartOptions } from './options.ts';
import { realisticWorkload } from './realistic.ts';
import { stockShop } from './shop/contents.ts';
import { orderApplications } from './shop/orders.ts';
import { storefrontApplications } from './shop/storefront.ts';
import { shopAssets, superShopAssets } from './shop/streams.ts';
import { Troubles } from './shop/troubles.ts';
import { applicationsOf, siteApplications } from './table-applications.ts';
import type { Assets, Workload } from './tables.ts';

export type ScenarioOptions = Pick<StartOptions, 'topology' | 'hasTraffic'>;
export type Scenario = Filled & { faults: Faults; stop: () => Promise<unknown> };

/** Creates the streams, consumers and buckets that are missing, and starts the applications. */
export async function startScenario(cluster: Cluster, { topology, hasTraffic }: ScenarioOptions): Promise<Scenario> {
  const { sites, filled, applications, faults } = await prepare[topology](cluster, hasTraffic);
  const all = [...applications, ...(sites ? siteApplications(cluster, sites) : [])];
  return { ...filled, faults, ...(await startApplications(cluster, hasTraffic ? all : [])) };
}

const shop = (assets: Assets) => async (cluster: Cluster, hasTraffic: boolean) => {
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

const fromTables = (workload: Workload) => async (cluster: Cluster) => ({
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
