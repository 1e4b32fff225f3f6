import { goTo, openDemo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

test(
  'the meta leader steps down, and the page shows the new leader that the servers report',
  { tag: '@quick' },
  async ({ page }) => {
    const world: World = await startWorld({ fill: false });
    try {
      await openHealthy(page, world);
      const before = await world.cluster.waitForMetaLeader();
      await goTo(page, 'meta');
      await page.getByRole('button', { name: 'Step down…' }).click();
      const dialog = page.getByRole('dialog');
      await dialog.getByText('Request and CLI command').press('Enter');
      await expect(dialog.getByText('$JS.API.META.LEADER.STEPDOWN', { exact: true })).toBeVisible();
      await dialog.getByRole('button', { name: `Step down ${before}` }).click();
      await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
      const after = await world.cluster.waitForMetaLeader();
      expect(after).not.toBe(before);
      await expect(page.getByTestId('outcome')).toContainText(after);
      await dialog.getByRole('button', { name: 'Close' }).last().click();
      await expect(page.getByTestId('meta-leader')).toHaveAttribute('data-leader', after);
    } finally {
      await world.dispose();
    }
  },
);

test('the read-only pages show the same state without any actions', async ({ page }) => {
  const world = await startWorld();
  try {
    for (const document of ['wall.html', 'embed.html']) {
      await openDemo(page, world, 'observer', document);
      await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(5, {
        timeout: 20_000,
      });
      await goTo(page, 'meta');
      await expect(page.getByTestId('meta-leader')).toHaveAttribute(
        'data-leader',
        await world.cluster.waitForMetaLeader(),
      );
      await expect(page.getByRole('button', { name: 'Step down…' })).toHaveCount(0);
      expect(page.workers().map((worker) => worker.url().includes('engine-read'))).toEqual([true]);
      await page.context().clearCookies();
      await page.evaluate(() => {
        sessionStorage.clear();
      });
    }
  } finally {
    await world.dispose();
  }
});
