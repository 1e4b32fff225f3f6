import type { Page } from '@playwright/test';
import { nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openHealthy } from '#e2e/support/console.ts';
import { collectErrors } from '#e2e/support/every-screen.ts';
import { expect, test } from './test.ts';

const lane = (page: Page, id: string) => page.locator(`[data-lane="${id}"]`);
const lines = (page: Page, id: string) => lane(page, id).locator('.recharts-line-curve');

test('the figures do not wait for the chart library, which then draws under the policy', async ({ page, start }) => {
  const errors = await collectErrors(page);
  const library = Promise.withResolvers<null>();
  await page.route('**/assets/plot-*.js', (route) => library.promise.then(() => route.continue()));
  await openHealthy(page, await start(demoCluster()), 'servers');
  const memory = lane(page, 'memory');
  await expect(memory.locator('[data-testid="chart-layer"][data-value]')).toHaveCount(5);
  await expect(page.locator('.recharts-wrapper')).toHaveCount(0);

  library.resolve(null);
  await memory.scrollIntoViewIfNeeded();
  await expect(lines(page, 'memory')).toHaveCount(5);
  await expect(memory.locator('.recharts-yAxis-tick-labels text').nth(2)).toHaveText(/^\d+\s.iB$/u);
  await page.getByRole('slider', { name: 'Memory' }).press('End');
  await expect(memory.getByTestId('chart-reading')).toHaveText(/n1.*n2.*n3.*n4.*n5/u);
  expect(errors).toEqual([]);
});

test(
  'lag is drawn while all is well, and a time without data is a gap',
  { tag: '@verify' },
  async ({ page, start }) => {
    const world = await start(demoCluster());
    const { cluster } = world.server;
    await openHealthy(page, world, 'lag');
    await expect(lines(page, 'lag')).toHaveCount(1);
    await expect(lane(page, 'lag').getByTestId('chart-layer')).toHaveAttribute('data-value', '0');

    const orders = cluster.streams.get(streamId('ORDERS', 'ORDERS'))!;
    const follower = orders.copies.find((name) => name !== orders.leader && name !== 'n1')!;
    await goTo(page, 'streams/ORDERS/ORDERS/replicas?lag=shown');
    await expect(page.getByTestId('raft-lane')).toHaveCount(3);
    await page.getByTestId('lag-chart').scrollIntoViewIfNeeded();
    await expect(lines(page, 'lag')).toHaveCount(3);
    nodeOf(cluster, follower).up = false;
    await expect(page.getByTestId('lag-gaps')).toContainText(`${follower}: unknown`, { timeout: 30_000 });
    await page.getByTestId('lag-chart').scrollIntoViewIfNeeded();
    const ends = () => lines(page, 'lag').evaluateAll((all) => all.map((line) => line.getBoundingClientRect().right));
    await expect.poll(async () => Math.max(...(await ends())) - Math.min(...(await ends()))).toBeGreaterThan(20);
  },
);
