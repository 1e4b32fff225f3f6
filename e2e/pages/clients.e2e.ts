import type { Page } from '@playwright/test';
import { nodeOf, type ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo, openDemo, openHealthy, pressChord } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

/** Milliseconds. Clients and accounts are polled every five seconds. */
const nextPoll = { timeout: 20_000 };

function withClients(): ScriptedCluster {
  const cluster = demoCluster();
  const client = (cid: number, name: string, more: object = {}) => ({
    ...{ cid, started: cluster.now() - 60_000, account: 'APP' },
    more: { name, ip: '192.0.2.7', lang: 'go', in_msgs: cid, ...more },
  });
  nodeOf(cluster, 'n1').clients = [
    { ...client(1, 'shop@a'), subjects: ['orders.*'] },
    { ...client(2, 'zebra <b>slow</b>'), account: 'ORDERS', pending: 5e6 },
    { ...client(3, 'gone'), reason: 'Stale Connection' },
  ];
  nodeOf(cluster, 'n5').clients = [client(10, 'shop@b'), client(20, 'edge', { kind: 'Leafnode' })];
  cluster.limits = { max_streams: [...cluster.streams.values()].filter(({ account }) => account === 'ORDERS').length };
  return cluster;
}

const names = (page: Page) => page.locator('[data-row] [data-column="name"] bdi');
const tab = (page: Page, name: string) => page.getByRole('main').getByRole('link', { name, exact: true });

test('clients are grouped by application, slow ones first, and can be searched by subject', async ({ page, start }) => {
  await openHealthy(page, await start(withClients()), 'clients');
  await expect(names(page)).toHaveText(['zebra <b>slow</b>', 'shop']);
  await expect(page.getByTestId('client-count')).toHaveText('3 client connections · 1 leaf node connection · 1 slow');
  await page.getByTestId('application-row').press('Enter');
  await expect(names(page)).toHaveText(['zebra <b>slow</b>', 'shop', 'shop@a', 'shop@b']);
  await page.getByRole('button', { name: 'Msgs in' }).click();
  await expect(names(page)).toHaveText(['shop', 'shop@b', 'shop@a', 'zebra <b>slow</b>']);
  await expect(page.getByTestId('totals-row').locator('[data-column="inMessages"]')).toHaveText('13');
  await expectCleanInBothThemes(page);

  await tab(page, 'Leaf nodes').click();
  await expect(names(page)).toHaveText(['edge']);
  await tab(page, 'Closed').click();
  await expect(page.getByTestId('client-row')).toContainText(['Stale Connection']);
  await tab(page, 'Connections').click();
  await page.getByLabel('Subscribed to subject').fill('orders.new');
  await page.keyboard.press('Enter');
  await expect(names(page)).toHaveText(['shop@a']);
  await expect(page).toHaveURL(/subject=orders\.new/);
});

test(
  'a read-only document lists clients without actions, and names a server that is missing',
  { tag: '@verify' },
  async ({ page, start }) => {
    const cluster = withClients();
    await openDemo(page, await start(cluster), 'admin', 'embed.html');
    await goTo(page, 'clients?view=connections');
    await expect(names(page)).toHaveCount(3);
    await expect(page.getByRole('button', { name: 'Kick…' })).toHaveCount(0);
    nodeOf(cluster, 'n5').up = false;
    await expect(page.getByRole('main')).toContainText('n5 did not respond', nextPoll);
    await expect(names(page)).toHaveCount(2);
  },
);

test(
  'an account at its limit comes first, and account access is a tab with its old shortcut',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(withClients()), 'accounts');
    const first = page.getByTestId('account-row').first();
    await expect(first).toContainText(/^ORDERS.*(\d+) of \1/, nextPoll);
    await expect(first).toHaveAttribute('data-state', 'crit');
    await expectCleanInBothThemes(page);
    await first.click();
    await expect(page.getByRole('region', { name: 'Connections and traffic' })).toContainText('limit unknown');
    await expect(names(page)).toHaveText(['zebra <b>slow</b>']);
    await expectCleanInBothThemes(page);

    await pressChord(page, 'c');
    await expect(tab(page, 'Account access')).toHaveAttribute('aria-current', 'page');
    await expect(page.getByTestId('access-row')).toHaveCount(2);
  },
);

test(
  'without the background worker, account access says that it is unknown instead of loading',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(demoCluster()), 'access');
    await expect(page.getByTestId('access-row')).toHaveCount(2);
    // A replacement would end the state before it can be seen.
    await page.evaluate(() => {
      Worker.prototype.postMessage = () => undefined;
    });
    await page.workers()[0]!.evaluate(() => {
      self.close();
    });
    await expect(page.getByRole('main')).toContainText('Account access is unknown', { timeout: 40_000 });
  },
);
