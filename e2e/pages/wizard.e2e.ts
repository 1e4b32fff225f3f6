import type { Page } from '@playwright/test';
import { openHealthy } from '../support/console';
import { expect, test } from './test';

const check = (page: Page) => page.getByTestId('wizard-check');
const field = (page: Page, name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });

test('a draft survives a reload, and a name in use is rejected before anything is sent', async ({ page, start }) => {
  await openHealthy(page, await start(), 'create/stream?account=APP&step=essentials');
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

test('the input follows a change of account or template, and the way on is in view at 400 % zoom', async ({
  page,
  start,
}) => {
  await openHealthy(page, await start(), 'create/stream');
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
});

test('pasting a configuration locates syntax errors, sends unknown fields on request and rejects 10 MB', async ({
  page,
  start,
}) => {
  await openHealthy(page, await start(), 'create/stream?account=APP&step=start');
  const paste = page.getByLabel('JSON', { exact: true });
  await paste.fill('{\n  "name": "PASTED",\n}');
  await expect(page.getByText('line 3, column 1', { exact: false }).first()).toBeVisible();
  await page
    .getByTestId('wizard-paste')
    .locator('input[type=file]')
    .setInputFiles({ name: 'big.json', mimeType: 'application/json', buffer: Buffer.alloc(10_000_000, 'x') });
  await expect(page.getByText('larger than 1 MiB', { exact: false }).first()).toBeVisible();
  const config = { name: 'PASTED', subjects: ['pasted.>'], max_age: 31_536_000_000_000_000, num_replicas: 3 };
  await paste.fill(JSON.stringify({ config: { ...config, later: { a: 1 } }, state: {} }));
  await expect(page.getByTestId('wizard-paste')).toContainText('later');
  await page.getByLabel('Send these fields anyway').check();
  await page.getByRole('button', { name: 'Use this configuration' }).click();
  await expect(field(page, 'Maximum age')).toHaveValue('365d');
  await page.getByRole('link', { name: '2 Review' }).click();
  await page.getByText('Export', { exact: true }).click();
  await page.getByRole('button', { name: 'JSON', exact: true }).click();
  await expect(page.getByTestId('wizard-export')).toContainText('"max_age": 31536000000000000');
  await expect(page.getByTestId('wizard-export')).toContainText('"later"');
  await page.getByRole('button', { name: 'Omit these fields' }).click();
  await expect(page.getByTestId('wizard-export')).not.toContainText('"later"');
});

test('upstream streams are suggested while typing, and a missing one causes a warning', async ({ page, start }) => {
  await openHealthy(page, await start(), 'create/stream?account=APP&step=start');
  await page.locator('[data-template="mirror"]').click();
  await field(page, 'Name').fill('NEARBY');
  const origin = page.getByRole('combobox', { name: 'Stream name', exact: true });
  const offered = () =>
    origin.evaluate((input: HTMLInputElement) => [...(input.list?.options ?? [])].map(({ value }) => value));
  const there = 'EVENTS';
  await expect.poll(offered).toContain(there);
  await origin.fill('NOT_THERE');
  await expect(
    page.getByText('Stream NOT_THERE does not exist in this account.', { exact: false }).first(),
  ).toBeVisible();
  await expect(check(page)).toHaveAttribute('data-errors', '0');
  await origin.fill(there.slice(0, 3).toLowerCase());
  await expect.poll(offered).toContain(there);
  // Tests cannot reach the browser's suggestion list, but selecting from it is equivalent to typing.
  await origin.fill(there);
  await expect(check(page)).toHaveAttribute('data-warnings', '0');
});
