import type { Page } from '@playwright/test';
import { nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { openHealthy, pressChord, serverRow } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

const palette = (page: Page) => page.getByRole('dialog').getByRole('option');

/** Types into the palette, and opens its first result once that is the expected one. */
async function jump(page: Page, query: string, first: RegExp) {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(query);
  await expect(page.getByRole('dialog').getByRole('combobox')).toHaveValue(query);
  await expect(palette(page).first()).toHaveText(first);
  await page.keyboard.press('Enter');
}

test('a list is entered, filtered, sorted and saved as a view with the keyboard alone', async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()));
  const rows = page.getByTestId('stream-row');
  await pressChord(page, 't');
  await expect(rows.first()).toBeVisible();
  await page.keyboard.press('j');
  await expect(rows.first()).toBeFocused();
  await page.keyboard.press('j');
  await expect(rows.nth(1)).toBeFocused();

  const sorters = page.getByRole('columnheader').getByRole('button');
  await expect(sorters.and(page.locator('[tabindex="0"]'))).toHaveCount(1);
  await page.keyboard.press('Shift+Tab');
  await expect(sorters.first()).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(sorters.nth(1)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/sort=/);

  await page.keyboard.type('/ORDERS_3');
  await page.keyboard.press('Enter');
  await expect(rows).toHaveCount(1);
  await expect(rows).toBeFocused();
  const view = page.url();
  await page.keyboard.press('v');
  await expect(page.getByLabel('Name for this page')).toBeFocused();
  await page.keyboard.type('Third <b>\n');
  await expect(page.getByRole('dialog').getByRole('link')).toContainText('Third <b>');
  await expectClean(page);
  await page.keyboard.press('Escape');
  await page.keyboard.press('k');
  await expect(rows).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/streams\/ORDERS\/ORDERS_3/);

  await jump(page, 'third', /^Third <b>saved view/);
  await expect(page).toHaveURL(view);
});

test('the palette finds servers, consumers, accounts and actions', { tag: '@verify' }, async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()));
  await jump(page, 'n4', /^n4server/);
  await expect(page).toHaveURL(/servers\/n4/);
  await jump(page, 'billing', /^billingconsumer/);
  await expect(page).toHaveURL(/consumers\/billing/);
  await jump(page, 'app', /^APPaccount/);
  await expect(page).toHaveURL(/accounts\/APP/);
  await jump(page, 'purge orders', /^Purge… ORDERSstream/);
  await expect(page.getByRole('dialog', { name: /Purge/ })).toContainText('ORDERS');
});

test('a text-only page can be focused and scrolled with the keyboard', { tag: '@verify' }, async ({ page, start }) => {
  await page.setViewportSize({ width: 1440, height: 320 });
  const world = await start(demoCluster());
  await openHealthy(page, world);
  nodeOf(world.server.cluster, 'n3').up = false;
  await expect(serverRow(page, 'n3')).toHaveAttribute('data-presence', 'silent');
  await pressChord(page, 'a');
  await expect(page.getByRole('heading', { level: 1, name: 'Activity' })).toBeVisible();
  const content = page.locator('#content');
  const outline = () => content.evaluate((element) => getComputedStyle(element).outlineStyle);
  await expect(content).toBeFocused();
  expect(await outline()).toBe('none');
  await page.keyboard.press('Shift+Tab');
  await expect(content).not.toBeFocused();
  await page.keyboard.press('Tab');
  await expect(content).toBeFocused();
  expect(await outline()).toBe('solid');
  await page.keyboard.press('End');
  await expect.poll(() => content.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
});
