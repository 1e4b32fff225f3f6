import { nodeOf, streamId } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openDemo, openHealthy, serverRow } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

test(
  'a page that fails to load shows an error and does not affect other pages',
  { tag: '@verify' },
  async ({ page, start }) => {
    // Simulates an upgrade: the files of the running version are gone.
    await page.route('**/assets/server-page-*.js', (route) => route.fulfill({ status: 404 }));
    await openDemo(page, await start(demoCluster()));
    await goTo(page, 'servers/n1');
    await expect(page.getByText('This page could not be loaded')).toBeVisible();
    await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible();
    await page.route('**/assets/publish-screen-*.js', (route) => route.fulfill({ status: 404 }));
    await goTo(page, 'servers');
    await expect(serverRow(page, 'n1')).toBeVisible();
    await expect(page.getByText('This page could not be loaded')).toHaveCount(0);
    // The content of this page loads separately from the page itself.
    await goTo(page, 'streams/ORDERS/ORDERS/publish');
    await expect(page.getByRole('button', { name: 'Reload' })).toBeVisible();
  },
);

test(
  'an open page shows a new problem and its guide although no more files can be loaded',
  { tag: '@verify' },
  async ({ page, start }) => {
    const world = await start(demoCluster());
    const guide = page.waitForRequest('**/assets/guide-parts-*.js');
    await page.route('**/assets/plot-*.js', (route) => route.fulfill({ status: 404 }));
    await openHealthy(page, world, 'lag');
    await expect(page.getByTestId('lag-sentence')).toBeVisible();
    await page.evaluate((url) => import(url).then(() => undefined), (await guide).url());
    await page.route('**/assets/**', (route) => route.fulfill({ status: 404 }));
    const { cluster } = world.server;
    cluster.streams.get(streamId('ORDERS', 'ORDERS'))!.behind.set('n2', 40);
    await expect(page.getByTestId('lag-chart')).toContainText('Not loaded');
    await expect(page.getByTestId('lag-row').first()).toBeVisible();
    nodeOf(cluster, 'n3').up = false;
    await page.getByTestId('incident-banner').getByRole('link').click({ timeout: 30_000 });
    await expect(page.getByTestId('incident-guide')).toContainText('systemctl restart nats-server');
    await expect(page.getByTestId('incident-guide')).toContainText('Not loaded');
  },
);
