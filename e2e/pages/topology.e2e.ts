import type { Locator, Page } from '@playwright/test';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { cutRoute } from '#testing/scripted-server/links.ts';
import { goTo, openDemo, openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

/** Milliseconds. */
const settleTimeout = 20_000;

// Tall enough for all links of six servers: rows outside the viewport are not in the DOM.
test.use({ viewport: { width: 1440, height: 2_000 } });

const node = (page: Page, name: string): Locator =>
  page.locator(`[data-testid="topology-server"][data-server="${name}"]`);
const links = (page: Page, where: string): Locator => page.locator(`[data-testid="topology-link"]${where}`);
const rows = (page: Page, where: string): Locator => page.locator(`[data-testid="topology-row"]${where}`);
const allUp = (page: Page, count: number) =>
  expect(links(page, '[data-link-state="both"]')).toHaveCount(count, { timeout: settleTimeout });

test(
  'servers selected in the graph, individually or by zone, carry over to the URL and to Failure impact',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(demoCluster()), 'topology');
    await allUp(page, 10);
    await node(page, 'n1').click();
    await expect(node(page, 'n1')).toHaveAttribute('aria-checked', 'true');
    await node(page, 'n4').press('Enter');
    await expect(page).toHaveURL(/servers=n1%2Cn4/);
    await expect(page.locator('[data-testid="zone-pick"][data-zone="az:a"]')).toHaveAttribute('aria-pressed', 'true');
    await expect(rows(page, '')).toHaveCount(7);
    await page.locator('[data-testid="zone-pick"][data-zone="az:b"]').click();
    await expect(page.getByTestId('topology-chosen')).toHaveText('n1n2n4n5');
    await page.reload();
    // The tab signs in again automatically.
    await allUp(page, 10);
    await expect(node(page, 'n5')).toHaveAttribute('aria-checked', 'true');
    const bar = page.getByTestId('consequence-bar');
    await expect(bar).toHaveAttribute('data-servers', 'n1,n2,n4,n5');
    await expect(bar).toContainText('the meta group would lose quorum');
    await bar.getByRole('link', { name: 'Open failure impact' }).click();
    await expect(page).toHaveURL(/what-if\?servers=n1%2Cn2%2Cn4%2Cn5/);
  },
);

test(
  'keyboard: the servers are one tab stop, arrow keys move between them, and each link has a table row',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(demoCluster()), 'topology');
    await allUp(page, 10);
    await node(page, 'n1').focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('ArrowLeft');
    await expect(node(page, 'n2')).toBeFocused();
    await page.keyboard.press('Space');
    await expect(node(page, 'n2')).toHaveAttribute('aria-checked', 'true');
    await expect(page.locator('[data-testid="topology-server"][tabindex="0"]')).toHaveCount(1);
    await rows(page, '[data-from="n2"][data-to="n5"]').focus();
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/link=route%2Cn2%2Cn5/);
    await expect(page.getByTestId('link-details')).toBeVisible();
  },
);

test('with 60 servers, problems come first', { tag: '@verify' }, async ({ page, start }) => {
  const cluster = generateCluster({ servers: 60, streams: 20, accounts: 2, r3Share: 0.5 });
  cutRoute(cluster, 'n3', 'n31');
  await openDemo(page, await start(cluster));
  await goTo(page, 'topology?servers=n7');
  await expect(node(page, 'n60')).toHaveAttribute('data-presence', 'answering', { timeout: settleTimeout });
  await expect(links(page, '[data-link-state="missing"]')).toHaveCount(1, { timeout: settleTimeout });
  // The full mesh is not drawn, only the links of the selected server.
  await expect(links(page, '[data-link-state="both"]')).toHaveCount(59);
  await goTo(page, 'topology?view=matrix');
  await expect(page.getByRole('img', { name: /Routes between the servers/ })).toBeVisible();
  await expect(rows(page, '').first()).toHaveAttribute('data-link-state', 'missing');
});
