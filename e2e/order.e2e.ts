import type { Page } from '@playwright/test';
import { askDemo } from '#scripts/demo/control.ts';
import { expectClean } from './support/axe.ts';
import { goTo } from './support/console.ts';
import { hastenPayments, openDemo, test } from './support/demo.ts';
import { openFromPalette } from './support/live-subjects.ts';
import { addFilter } from './support/messages.ts';
import { expect } from './support/test.ts';

const patient = { timeout: 60_000 };
const rows = (page: Page) => page.getByTestId('message-row');
const fateAt = (page: Page, consumer: string) => page.locator(`[data-testid="fate"][data-consumer="${consumer}"]`);

test('in the demo, an order’s number leads to the consumer that failed it', async ({ demo, page }) => {
  const output = await demo.start();
  await openDemo(page, output);
  await hastenPayments(output);

  await test.step('a new order is acknowledged by one consumer, and filtered out by the other', async () => {
    await goTo(page, 'streams/ORDERS/ORDERS/messages?subject=orders.placed.*');
    // Those from before the page was opened stay unknown.
    await expect(async () => {
      await page.getByRole('button', { name: 'Refresh' }).click();
      await rows(page).first().click({ timeout: 5000 });
      await expect(fateAt(page, 'invoicing')).toContainText('Acknowledged', { timeout: 5000 });
    }).toPass(patient);
    await expect(fateAt(page, 'packing')).toContainText(/Filtered out.*orders\.paid\.\*/);
  });

  expect(await askDemo(1, { action: 'cause', fault: 'failing-message' }, demo.folder)).toMatchObject({ ok: true });
  await goTo(page, 'overview');

  await test.step('type the number, choose the search, and open the match that has failed', async () => {
    await openFromPalette(page, 'order-4711', 'Search the messages of ORDERS');
    await rows(page).filter({ hasText: 'charging' }).click(patient);
    await expect(fateAt(page, 'charging')).toHaveAttribute('data-state', 'failed');
  });
  await expect(fateAt(page, 'charging').getByRole('button', { name: 'Send again to charging' })).toBeVisible();
  await expect(page.getByTestId('search-status')).toHaveAttribute('data-state', 'done', patient);
  await expect(rows(page).first()).toHaveAttribute('data-stream', 'ORDERS');
  await expect(rows(page).last()).toHaveAttribute('data-stream', 'PAYMENTS');
  expect(page.url()).not.toContain('order-4711');
  await expectClean(page);

  await test.step('the search of one stream widens to all', async () => {
    await goTo(page, 'streams/ORDERS/INVENTORY/messages');
    await addFilter(page, 'Field', 'paymentMethod=voucher');
    await page.getByRole('link', { name: 'Search all streams' }).click();
    await expect(page.getByTestId('search-chip')).toHaveText(/paymentMethod=voucher/);
    await expect(rows(page).filter({ hasText: 'charging' })).toBeVisible(patient);
  });
});
