import type { ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { realisticCluster } from '#testing/scripted-server/realistic-cluster.ts';
import { startScriptedWorld, type ScriptedWorld, type ScriptedWorldOptions } from '#e2e/support/scripted.ts';
import { test as base } from '#e2e/support/test.ts';

export { expect } from '#e2e/support/test.ts';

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
