import type { Page } from '@playwright/test';
import { chooseTriage } from './support/action-menu.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openDemo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { heal, startWorld, type World } from './support/world.ts';

/** An election after a crash takes up to 8 s, and a restarted server has to catch up. */
const settled = { timeout: 60_000 };

let world: World;
test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());

const problems = (page: Page) => page.getByTestId('finding');
const badge = (page: Page) => page.getByRole('img', { name: '1 open problem' }).first();

test('a crash is one incident, which can be acknowledged and muted, and ends with proof', async ({ page, context }) => {
  await openHealthy(page, world);
  // The only replica of RETURNS is there.
  await world.cluster.kill('n3');
  await expect(problems(page)).toHaveText([/^n3 is not responding/], settled);
  const consequences = page.getByTestId('consequence');
  await expect(consequences).toContainText([/ (is|are) unavailable/, /streams are under-replicated/], settled);
  await expect(page.locator('[data-tile="servers"]')).toContainText('4 of 5 responding');
  await expect(badge(page)).toBeVisible();

  await problems(page).getByRole('link').click();
  const guide = page.getByTestId('incident-guide');
  await expect(guide.getByRole('heading', { level: 2 })).toBeFocused();
  await expect(guide.getByRole('link', { name: 'ORDERS / RETURNS' })).toBeVisible();
  await expect(guide.getByTestId('likely-cause')).toContainText('The process has ended');
  await expect(guide.getByTestId('guide-step').nth(2)).toContainText(/same server name.*systemctl restart nats-server/);
  await guide.getByLabel('How the servers are run').selectOption('Docker');
  await expect(guide.getByTestId('recovery-check').first()).toHaveAttribute('data-state', 'open');
  await expectCleanInBothThemes(page);

  // The pages concerned lead to the same guide, beside them. Each consequence has its own.
  await guide.getByRole('link', { name: 'ORDERS / RETURNS' }).click();
  await expect(guide).toBeHidden();
  await page.getByTestId('incident-banner').getByRole('link', { name: 'Open guide' }).click();
  await expect(guide).toContainText('docker restart n3');
  await guide.getByRole('link', { name: 'unavailable, no replica left' }).click();
  await expect(guide.getByRole('heading', { level: 2 })).toHaveText(/(is|are) unavailable/);
  await expect(page).toHaveURL(/streams\/ORDERS\/RETURNS\?incident=.*&finding=/);
  await goTo(page, 'overview');
  await problems(page).getByRole('link').click();

  await chooseTriage(guide, 'Acknowledge');
  await expect(problems(page)).toContainText(/Acknowledged .* by admin/);
  await chooseTriage(guide, 'Mute…');
  const dialog = page.getByRole('dialog', { name: 'Mute this incident' });
  await dialog.getByRole('button', { name: 'Mute', exact: true }).click();
  await expect(dialog).toContainText('Give a reason');
  await dialog.getByLabel('Reason').fill('<b>disk</b> swap');
  await page.keyboard.press('Enter');
  await expect(problems(page)).toHaveCount(0);
  await expect(badge(page)).toHaveCount(0);
  // Muting hides no fact.
  await expect(page.getByTestId('overview-sentence')).toHaveText('Outage');

  const wall = await context.newPage();
  await openDemo(wall, world, 'observer', 'wall.html');
  await wall.getByText('Muted or accepted (1)').click(settled);
  await wall.getByTestId('set-aside-incident').getByRole('link').click();
  await expect(wall.getByTestId('incident-guide')).toContainText('by admin · <b>disk</b> swap');
  await expect(wall.getByRole('button', { name: 'Unmute' })).toHaveCount(0);
  await wall.close();

  await guide.getByRole('button', { name: 'Unmute' }).click();
  await expect(badge(page)).toBeVisible();
  await heal(world.cluster);
  await expect(guide).toHaveAttribute('data-phase', 'resolved', settled);
  await expect(guide.getByTestId('recovery-check').filter({ hasText: 'available' })).toHaveAttribute(
    'data-state',
    'done',
  );
  await expect(guide.locator('[data-testid="recovery-check"]:not([data-state="done"])')).toHaveCount(0);
  await guide.getByRole('heading', { level: 2 }).press('Escape');
  await expect(page.getByTestId('resolved-incident').getByRole('link')).toBeFocused();
});
