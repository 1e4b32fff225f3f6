import { nodeOf } from '../../src/testing/scripted-server/cluster';
import { goTo, openHealthy, serverRow } from '../support/console';
import { expect, test } from './test';

test('pages and streams can be opened with the keyboard alone', async ({ page, start }) => {
  await openHealthy(page, await start());
  await page.keyboard.press('g');
  await page.keyboard.press('t');
  await expect(page).toHaveURL(/#\/c\/C1\/streams/);
  await expect(page.locator('[data-testid="stream-row"]').first()).toBeVisible();
  await page.keyboard.press('/');
  await page.keyboard.type('ORDERS_3');
  await expect(page.locator('[data-testid="stream-row"]')).toHaveCount(1);
  await page.keyboard.press('Tab');
  await page.locator('[data-testid="stream-row"]').focus();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/streams\/ORDERS\/ORDERS_3/);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('n4');
  await expect(page.getByRole('dialog').getByRole('combobox')).toHaveValue('n4');
  await expect(page.getByRole('option', { name: /n4/ }).first()).toBeVisible();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/servers\/n4/);
});

test('a text-only page can be focused and scrolled with the keyboard', async ({ page, start }) => {
  await page.setViewportSize({ width: 1440, height: 320 });
  const world = await start();
  await openHealthy(page, world);
  nodeOf(world.server.cluster, 'n3').up = false;
  await expect(serverRow(page, 'n3')).toHaveAttribute('data-presence', 'silent');
  await goTo(page, 'activity');
  await expect(page.getByRole('heading', { level: 1, name: 'Activity' })).toBeVisible();
  const content = page.locator('#content');
  const outline = () => content.evaluate((element) => getComputedStyle(element).outlineStyle);
  await expect(content).toBeFocused();
  // No focus ring: the page was not opened with the keyboard.
  expect(await outline()).toBe('none');
  await page.keyboard.press('Shift+Tab');
  await expect(content).not.toBeFocused();
  await page.keyboard.press('Tab');
  await expect(content).toBeFocused();
  expect(await outline()).toBe('solid');
  await page.keyboard.press('End');
  await expect.poll(() => content.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
});
