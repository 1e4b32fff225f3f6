import type { ScriptedCluster } from '../../src/testing/scripted-server/cluster';
import { demoCluster } from '../../src/testing/scripted-server/demo-cluster';
import { startScriptedWorld, type ScriptedWorld, type ScriptedWorldOptions } from '../support/scripted';
import { test as base } from '../support/test';

export { expect } from '../support/test';

export type Start = (cluster?: ScriptedCluster, options?: ScriptedWorldOptions) => Promise<ScriptedWorld>;

/** UI-only tests. Each starts its own simulated cluster (by default like the demo), so they can run in parallel. */
export const test = base.extend<{ start: Start }>({
  start: async ({}, use) => {
    const worlds: ScriptedWorld[] = [];
    await use(async (cluster = demoCluster(), options = {}) => {
      const world = await startScriptedWorld(cluster, options);
      worlds.push(world);
      return world;
    });
    await Promise.all(worlds.map((world) => world.dispose()));
  },
});
