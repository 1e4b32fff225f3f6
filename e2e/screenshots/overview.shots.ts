import { expect, test, type Page } from '@playwright/test';
import { startTraffic } from '../../scripts/fixture/traffic.mjs';
import { goTo, serverRow, waitForHealthy } from '../support/console';
import { startService, stopServices } from '../support/service';
import { startWorld } from '../support/world';
import { saveInBothThemes } from './save';

const viewports = [
  { width: 390, height: 844 },
  { width: 768, height: 1024 },
  { width: 1440, height: 900 },
  { width: 2560, height: 1440 },
];

/** The pages that show history, once the service has recorded ten minutes of the demo's real cluster. */
test('the cluster over time', async ({ page }) => {
  test.setTimeout(20 * 60_000);
  const world = await startWorld();
  const traffic = await startTraffic(world.cluster, { varies: true });
  const verdict = page.getByTestId('overview-sentence');
  const recorded = async (minutes: number) => {
    const since = Number(await page.getByTestId('recording-since').first().getAttribute('data-since'));
    await expect.poll(() => Date.now() - since, { timeout: 0, intervals: [1000] }).toBeGreaterThan(minutes * 60_000);
  };
  try {
    await page.goto((await startService(world.serviceOptions('admin'))).address);
    await waitForHealthy(page);
    await goTo(page, 'overview?range=minutes');
    await expect(page.getByTestId('recording-since').first()).toContainText('since');

    await recorded(3.5);
    await world.cluster.stop('n5');
    await recorded(3.9);
    await world.cluster.start('n5');
    await recorded(10.3);
    await expect(verdict).toHaveText('Healthy', { timeout: 60_000 });
    await save(page, 'overview-calm', viewports);
    for (const [name, path, title] of [
      ['consumers', 'consumers', 'Consumers'],
      ['stream-history', 'streams/ORDERS/ORDERS?range=minutes', 'ORDERS'],
    ] as const) {
      await goTo(page, path);
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
      await expect(page.locator(`[data-testid="consumer-row"] [data-testid="sparkline"]`).first()).toBeAttached();
      await save(
        page,
        name,
        viewports.filter(({ width }) => width === 1440),
      );
    }

    await goTo(page, 'overview?range=minutes');
    await world.cluster.kill('n3');
    await expect(serverRow(page, 'n3')).toHaveAttribute('data-presence', 'silent');
    await recorded(12);
    await expect(verdict).toHaveText('Outage');
    await save(page, 'overview-outage', viewports);
    await page.getByTestId('finding').first().getByRole('link').click();
    await expect(page.getByTestId('incident-guide')).toBeVisible();
    await save(
      page,
      'incident',
      viewports.filter(({ width }) => width === 390 || width === 1440),
    );
  } finally {
    await stopServices();
    await traffic.stop();
    await world.dispose();
  }
});

async function save(page: Page, name: string, sizes: typeof viewports) {
  for (const viewport of sizes) {
    await page.setViewportSize(viewport);
    await saveInBothThemes(page, `${name}-${viewport.width}`);
  }
}
