import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { goTo, openHealthy } from '#e2e/support/console.ts';
import { mainPages } from '#e2e/support/main-pages.ts';
import { expect, test } from './test.ts';

// Zooming in leaves a page fewer pixels.
test('the main pages fit and pass axe at 400% zoom', { tag: '@verify' }, async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()));
  await page.setViewportSize({ width: 320, height: 240 });
  for (const [path, shown] of Object.values(mainPages)) {
    await goTo(page, path);
    await expect(page.locator(shown).first(), path).toBeVisible();
    const excess = await page.locator('main').evaluate((main) => main.scrollWidth - main.clientWidth);
    expect.soft(excess, `${path} scrolls sideways`).toBe(0);
    await expectClean(page, path);
  }
});

test('at 400% zoom, the row with the focus is in view', { tag: '@verify' }, async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()), 'streams');
  await page.setViewportSize({ width: 320, height: 240 });
  await expect(page.getByTestId('stream-row').first()).toBeVisible();
  for (let index = 0; index < 8; index += 1) {
    await page.keyboard.press('j');
    await expect(page.locator(`[data-index="${index}"]:focus`)).toBeInViewport({ ratio: 0.5 });
  }
});

test('forced colours show the chosen view and the bars', { tag: '@verify' }, async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()), 'placement?view=balance');
  await page.emulateMedia({ forcedColors: 'active' });
  await expect(page.getByRole('button', { name: 'Balance', exact: true })).toHaveCSS(
    'text-decoration-line',
    'underline',
  );
  await expect(page.getByRole('button', { name: 'Zones', exact: true })).toHaveCSS('text-decoration-line', 'none');
  await goTo(page, 'servers/n1');
  await expect(page.locator('main [role=img] > div').first()).toHaveCSS('forced-color-adjust', 'none');
});
