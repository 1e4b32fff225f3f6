import { expect, test } from '@playwright/test';
import { generateCluster, nodeOf, type ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { realisticCluster } from '#testing/scripted-server/realistic-cluster.ts';
import { chooseRole } from '#e2e/support/console.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { saveInBothThemes } from './save.ts';

const viewports = [
  { width: 390, height: 844 },
  { width: 1366, height: 768 },
  { width: 1920, height: 1080 },
];

const clusters = {
  one: () => generateCluster({ servers: 1, streams: 12, accounts: 2, r3Share: 0 }),
  realistic: realisticCluster,
  five: () => inZones(5, 30),
  fifty: () => inZones(50, 1500),
};

for (const [name, make] of Object.entries(clusters)) {
  test(`the diagram of the cluster: ${name}`, async ({ page }) => {
    const cluster = make();
    const world = await startScriptedWorld(cluster);
    const save = async (state: string) => {
      for (const viewport of viewports) {
        await page.setViewportSize(viewport);
        await saveInBothThemes(page, `diagram-${name}-${state}-${viewport.width}`);
      }
    };
    try {
      await page.emulateMedia({ reducedMotion: 'reduce' });
      await page.goto(world.demoUrl);
      await chooseRole(page, 'admin');
      await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', { timeout: 30_000 });
      await expect(page.getByTestId('cluster-picture')).toBeVisible();
      await save('calm');
      const [, lagging, down] = cluster.nodes.keys();
      if (lagging === undefined || down === undefined) return;
      nodeOf(cluster, down).up = false;
      for (const stream of [...cluster.streams.values()].slice(0, 12))
        if (stream.copies.includes(lagging) && stream.leader !== lagging) stream.behind.set(lagging, 40);
      await expect(page.getByTestId('finding').first()).toBeVisible({ timeout: 30_000 });
      await save('down');
    } finally {
      await world.dispose();
    }
  });
}

function inZones(servers: number, streams: number): ScriptedCluster {
  const cluster = generateCluster({ servers, streams, accounts: 2, r3Share: 0.8 });
  [...cluster.nodes.values()].forEach((node, index) => (node.tags = [`az:${'abc'.charAt(index % 3)}`]));
  return cluster;
}
