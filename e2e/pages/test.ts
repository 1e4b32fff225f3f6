import type { ScriptedCluster } from '../../src/testing/scripted-server/cluster';
import { realisticCluster } from '../../src/testing/scripted-server/realistic-cluster';
import { startScriptedWorld, type ScriptedWorld, type ScriptedWorldOptions } from '../support/scripted';
import { test as base } from '../support/test';

export { expect } from '../support/test';

export type Start = (cluster?: ScriptedCluster, options?: ScriptedWorldOptions) => Promise<ScriptedWorld>;

/** UI-only tests. Each starts its own simulated cluster (by default with long names), so they can run in parallel. */
export const test = base.extend<{ start: Start }>({
  start: async ({}, use) => {
    const worlds: ScriptedWorld[] = [];
    await use(async (cluster = realisticCluster(), options = {}) => {
      const world = await startScriptedWorld(cluster, options);
      worlds.push(world);
      return world;
    });
    await Promise.all(worlds.map((world) => world.dispose()));
  },
});
