import type { Page } from '@playwright/test';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

const check = (page: Page) => page.getByTestId('wizard-check');
const field = (page: Page, name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });

test('a draft survives a reload, and a name in use is rejected before anything is sent', async ({ page, start }) => {
  await openHealthy(page, await start(demoCluster()), 'create/stream?account=APP&step=essentials');
  await expect(check(page)).toHaveText(/^Checked as you type/);
  await field(page, 'Name').press('Enter');
  await expect(field(page, 'Name')).toHaveAccessibleDescription(/Enter a stream name/);
  await field(page, 'Name').fill('KEPT');
  await field(page, 'Maximum bytes').fill('not yet');
  await page.reload();
  await expect(page.getByTestId('wizard-restored')).toBeVisible({ timeout: 20_000 });
  await expect(field(page, 'Name')).toHaveValue('KEPT');
  await expect(field(page, 'Maximum bytes')).toHaveValue('not yet');
  await field(page, 'Maximum bytes').fill('');
  await expect(check(page)).toHaveAttribute('data-errors', '0');
  await page.getByRole('button', { name: 'Start over' }).click();
  await expect(field(page, 'Name')).toHaveValue('');
  await page.getByRole('button', { name: 'Restore previous input' }).click();
  await expect(field(page, 'Name')).toHaveValue('KEPT');
  await field(page, 'Name').fill('EVENTS');
  await expect(check(page)).not.toHaveAttribute('data-errors', '0');
  await expect(
    page.getByText('A stream with this name already exists in the account.', { exact: false }).first(),
  ).toBeVisible();
  await page.getByRole('link', { name: '2 Review' }).click();
  await expect(page.getByTestId('wizard-send')).toHaveCount(0);
});

test(
  'the input follows a change of account or template, and the way on is in view at 400 % zoom',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(demoCluster()), 'create/stream');
    await page.setViewportSize({ width: 320, height: 256 });
    await field(page, 'Name').fill('WEEK');
    await field(page, 'Subjects').fill('week.*');
    await expect(page.getByRole('link', { name: 'Next: Review' })).toBeInViewport({ ratio: 1 });
    await expect(field(page, 'Account')).toHaveValue('ORDERS');
    await field(page, 'Account').selectOption('APP');
    await expect(page.getByText('In account APP.')).toBeVisible();
    await page.getByRole('link', { name: 'Templates and import' }).click();
    await page.locator('[data-template="interest"]').click();
    await expect(field(page, 'Name')).toHaveValue('WEEK');
    await expect(field(page, 'Subjects')).toHaveValue('week.*');
    await field(page, 'Maximum age').fill('1 month');
    await field(page, 'Replicas').fill('1');
    await expect(check(page).locator('..')).toContainText('R1 is not replicated');
    // Enter stops at the first error.
    await page.keyboard.press('Enter');
    await expect(field(page, 'Maximum age')).toBeFocused();
    await expect(field(page, 'Maximum age')).toHaveAccessibleDescription(/Months differ in length/);
    await field(page, 'Maximum age').fill('7 days');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('button', { name: 'Create WEEK' })).toBeInViewport({ ratio: 1 });
  },
);
