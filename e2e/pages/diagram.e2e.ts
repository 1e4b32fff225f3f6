import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { openDemo, openHealthy, serverRow } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

const laptop = { width: 1366, height: 768 };

for (const servers of [5, 50]) {
  test(`the diagram of ${servers} servers fits on a laptop`, { tag: '@verify' }, async ({ page, start }) => {
    const cluster = generateCluster({ servers, streams: 10 * servers, accounts: 2, r3Share: 0.8 });
    [...cluster.nodes.values()].forEach((node, index) => (node.tags = [`az:${'abc'.charAt(index % 3)}`]));
    await page.setViewportSize(laptop);
    await openDemo(page, await start(cluster));
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', { timeout: 30_000 });
    await expect(page.getByTestId('cluster-picture')).toBeInViewport({ ratio: 1 });
    nodeOf(cluster, 'n3').up = false;
    await expect(page.getByTestId('finding').first()).toBeVisible({ timeout: 30_000 });
    await expect(page.getByTestId('cluster-picture')).toBeInViewport({ ratio: 1 });
  });
}

test(
  'the diagram leads to actions by keyboard, and gets the focus back',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(generateCluster({ servers: 5, streams: 10, accounts: 2 })));
    const ofMeta = page.getByRole('button', { name: 'Actions for the meta group' });
    await ofMeta.press('Enter');
    await page.getByRole('button', { name: /^Step down/ }).press('Enter');
    await expect(page.locator('dialog[open]')).toContainText('meta');
    await page.keyboard.press('Escape');
    await expect(ofMeta).toBeFocused();

    await serverRow(page, 'n2').getByRole('button', { name: 'Actions for n2' }).press('Enter');
    await page.getByRole('link', { name: /^Maintenance/ }).press('Enter');
    await expect(page).toHaveURL(/servers\/n2\/maintenance/);
  },
);
