import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

test(
  'every screen can be reached in a low window and on a phone, and says when there is a problem',
  { tag: '@verify' },
  async ({ page, start }) => {
    const world = await start(demoCluster());
    await page.setViewportSize({ width: 1_280, height: 320 });
    await openHealthy(page, world);
    const navigation = page.getByRole('navigation', { name: 'Main navigation' });
    await navigation.getByRole('link', { name: 'Activity' }).click();
    await expect(page).toHaveURL(/\/activity$/);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(320);

    await page.setViewportSize({ width: 390, height: 844 });
    await expect(navigation.locator('a, button')).toHaveText(['Overview', 'Streams', 'Servers', 'Lag', 'More']);
    await navigation.getByRole('link', { name: 'Overview' }).click();
    await expect(page.getByTestId('cluster-picture')).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(844);
    await navigation.getByRole('button', { name: 'More' }).click();
    await page.getByRole('dialog').getByRole('link', { name: 'Topology' }).click();
    await expect(page).toHaveURL(/\/topology$/);
    await expect(page.getByRole('dialog')).toBeHidden();

    nodeOf(world.server.cluster, 'n3').up = false;
    await expect(navigation.getByRole('img', { name: /open problem/ })).toBeVisible();
  },
);
