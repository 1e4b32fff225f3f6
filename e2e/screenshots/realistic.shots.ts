import { realisticName, realisticServers } from '#scripts/demo/realistic.ts';
import { accountUsersOf } from '#scripts/demo/users.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { goTo, waitForHealthy } from '#e2e/support/console.ts';
import { openRemoval } from '#e2e/support/maintenance.ts';
import { nameFaults } from '#e2e/support/name-faults.ts';
import { realisticPages } from '#e2e/support/realistic-pages.ts';
import { startService, stopServices } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { wallScreens } from '#e2e/support/wall-type.ts';
import { startWorld } from '#e2e/support/world.ts';
import { saveInBothThemes, saveScreenshot } from './save.ts';

const [phone, laptop] = [
  { width: 390, height: 844 },
  { width: 1366, height: 768 },
] as const;
const settled = { timeout: 60_000 };

test('the realistic cluster, calm and with a server down', async ({ page, context }) => {
  test.setTimeout(10 * 60_000);
  const world = await startWorld({ isRealistic: true, traffic: true });
  const pages = realisticPages();
  const dialog = page.getByRole('dialog');
  const save = async (name: string) => {
    for (const size of [phone, laptop]) {
      await page.setViewportSize(size);
      await saveInBothThemes(page, `realistic-${name}-${size.width}`);
      expect.soft(await nameFaults(page), `${name} at ${size.width} px`).toEqual([]);
    }
  };
  const saveDialog = async (name: string, action: string) => {
    await goTo(page, pages.stream[0]);
    await chooseAction(page, action);
    await expect(dialog.getByTestId('plan-answer')).toBeVisible(settled);
    await save(name);
    await page.keyboard.press('Escape');
  };
  try {
    const service = await startService({ ...world.serviceOptions('admin'), accounts: accountUsersOf(world.cluster) });
    const saveAll = async (state: string, wallPage: string) => {
      for (const [name, [path, shown]] of Object.entries(pages)) {
        await goTo(page, path);
        await expect(page.locator(shown).first()).toBeAttached(settled);
        if (name === 'walls')
          await expect(page.frameLocator('iframe').getByTestId('wall-server').first()).toBeVisible(settled);
        await save(`${state}-${name}`);
      }
      await saveDialog(`${state}-step-down`, 'Step down leader…');
      await saveDialog(`${state}-remove-peer`, 'Remove peer…');
      const wall = await context.newPage();
      await wall.setViewportSize(wallScreens['1080p']);
      for (const theme of ['light', 'dark']) {
        await wall.goto(`${service.url}/wall.html?theme=${theme}`);
        await expect(wall.getByTestId('wall')).toHaveAttribute('data-page', wallPage, settled);
        await expect(wall.getByTestId('wall-server').last()).toContainText('/s', settled);
        if (wallPage === 'incident') await expect(wall.getByText('Do now')).toBeVisible({ timeout: 2000 });
        await saveScreenshot(wall, `realistic-${state}-wall-${theme}`);
      }
      await wall.close();
    };
    await page.goto(service.address);
    await waitForHealthy(page);
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', settled);
    await saveAll('calm', 'verdict');

    await goTo(page, 'streams?filter=DLQ');
    await expect(page.getByTestId('stream-row')).toHaveCount(2);
    await world.cluster.kill((await page.getByTestId('stream-row').first().getAttribute('data-leader'))!);
    await goTo(page, 'overview');
    await page.locator('[data-testid="consequence"][data-code="streamReduced"]').first().waitFor(settled);
    await page.getByTestId('finding').getByRole('link').first().click();
    await expect(page.getByTestId('incident-guide')).toBeVisible();
    await save('down-guide');
    await saveAll('down', 'incident');

    await goTo(page, 'meta');
    const removal = await openRemoval(page, { needsServer: true });
    await expect(removal.getByTestId('lost-streams')).toContainText('DLQ', settled);
    await save('down-remove-server');
    await expect(removal.getByLabel('Confirmation')).toBeInViewport({ ratio: 1 });

    // Removing a peer needs a server for the new replica.
    await world.cluster.add(`${realisticName}-${realisticServers.length}`);
    await goTo(page, pages.stream[0]);
    await chooseAction(page, 'Remove peer…');
    await expect(dialog.getByTestId('plan-questions')).toBeVisible(settled);
    await save('spare-remove-peer');
  } finally {
    await stopServices();
    await world.dispose();
  }
});
