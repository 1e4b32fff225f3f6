import { expect, test } from '@playwright/test';
import { openHealthy } from '#e2e/support/console.ts';
import { proceedTo, verdict } from '#e2e/support/maintenance.ts';
import { startWorld } from '#e2e/support/world.ts';
import { saveInBothThemes } from './save.ts';

test('the maintenance of a server', async ({ page }) => {
  const world = await startWorld({ traffic: true });
  try {
    await page.setViewportSize({ width: 1440, height: 900 });
    await openHealthy(page, world, 'servers/n3/maintenance');
    await expect(verdict(page)).toHaveAttribute('data-state', 'prepare', { timeout: 60_000 });
    await saveInBothThemes(page, 'maintenance-prepare');
    await proceedTo(page, 'safe');
    await verdict(page).blur();
    await saveInBothThemes(page, 'maintenance-safe');
    await page.setViewportSize({ width: 390, height: 1400 });
    await saveInBothThemes(page, 'maintenance-phone');
    await page.setViewportSize({ width: 1440, height: 900 });
    await world.cluster.stop('n3');
    await world.cluster.start('n3');
    await proceedTo(page, 'ended');
    await saveInBothThemes(page, 'maintenance-ended');
  } finally {
    await world.dispose();
  }
});
