import { expect, test, type Page } from '@playwright/test';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { wallPages } from '#widgets/wall/wall-settings.ts';
import { waitForHealthy } from '#e2e/support/console.ts';
import { startService, stopServices } from '#e2e/support/service.ts';
import { measureWall, wallScreens } from '#e2e/support/wall-type.ts';
import { startWorld } from '#e2e/support/world.ts';
import { saveScreenshot } from './save.ts';

/** Every picture of the wall on every screen, with its computed type sizes. */
test('the wall, calm and in trouble', async ({ page, context }) => {
  test.setTimeout(20 * 60_000);
  const world = await startWorld();
  const traffic = await startTraffic(world.cluster, { varies: true });
  try {
    const service = await startService(world.serviceOptions('admin'));
    await page.goto(service.address);
    await waitForHealthy(page);
    await page.close();
    // So that the pages have events and a resolved incident to list.
    await world.cluster.stop('n5');
    const open = async (query: string, shown: string) => {
      const wall = await context.newPage();
      await wall.goto(`${service.url}/wall.html?${query}`);
      await expect(wall.getByTestId('wall')).toHaveAttribute('data-page', shown, { timeout: 60_000 });
      await expect(wall.getByTestId('wall-sentence')).not.toHaveText(/^$|rate is unknown/, { timeout: 30_000 });
      return wall;
    };
    await (await open('', 'incident')).close();
    await world.cluster.start('n5');
    await world.cluster.waitUntilHealthy(60_000);
    for (const name of wallPages.toReversed()) {
      for (const [variant, query] of Object.entries(variants)) {
        const wall = await open(`pages=${name}&${query}`, name);
        await save(wall, name, variant);
        await wall.close();
      }
    }

    await world.cluster.kill('n3');
    const walls = new Map<string, Page>();
    for (const [variant, query] of Object.entries(variants)) {
      const wall = await open(query, 'incident');
      await expect(wall.getByTestId('wall-fact').first()).not.toContainText(/^(Do now|立即处理)/, { timeout: 60_000 });
      await save(wall, 'incident', variant);
      walls.set(variant, wall);
    }
    await service.stop('SIGKILL');
    for (const [variant, wall] of walls) {
      await expect(wall.getByTestId('wall-not-live')).toBeVisible({ timeout: 30_000 });
      await save(wall, 'stale', variant);
    }
  } finally {
    await stopServices();
    await traffic.stop();
    await world.dispose();
  }
});

const variants = { dark: 'theme=dark', light: 'theme=light&lang=zh-CN', large: 'theme=light&scale=1.5' };

async function save(wall: Page, name: string, variant: string) {
  for (const [screen, size] of Object.entries(wallScreens)) {
    if (screen === '4k' && variant !== 'dark') continue;
    const file = `wall-${name}-${screen}-${variant}`;
    await wall.setViewportSize(size);
    const { smallest, largest, faults } = await measureWall(wall);
    console.log(`${file}: text from ${String(smallest)} to ${String(largest)} px`);
    expect.soft(faults, file).toEqual([]);
    expect.soft(smallest, file).toBeGreaterThanOrEqual(screen === '4k' ? 80 : 40);
    await saveScreenshot(wall, file);
  }
}
