import { expect, type Page } from '@playwright/test';
import { goTo, serverRow } from '#e2e/support/console.ts';
import { openDemo, openPanel, test, verdictOf } from '#e2e/support/demo.ts';
import { replacement } from '#e2e/support/maintenance.ts';
import { saveScreenshot } from './save.ts';

const patient = { timeout: 240_000 };

test.describe.configure({ mode: 'parallel' });
test.beforeEach(async ({ demo, page }) => {
  test.setTimeout(20 * 60_000);
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await openDemo(page, await demo.start());
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
});

/** Each picture with its page, and a selector that shows that the page has rendered. */
const pages = {
  meta: ['meta', '[data-testid="meta-drawing"]'],
  placement: ['placement', '[data-testid="placement-matrix"]'],
  lag: ['lag', '[data-testid="server-lag"]'],
  stream: ['streams/ORDERS/ORDERS?range=minutes', '[data-testid="consumer-row"]'],
  consumer: ['streams/ORDERS/ORDERS/consumers/packing', '[data-testid="consumer-title"]'],
  messages: ['streams/ORDERS/ORDERS/messages', '[data-testid="message-row"]'],
  clients: ['clients', '[data-testid="client-row"], [data-testid="application-row"]'],
  accounts: ['accounts', '[data-testid="account-row"]'],
  access: ['access', 'main [role="grid"]'],
  report: ['report', '[data-testid="report-item"]'],
} as const;

test('the calm shop, and the loss of a server', async ({ page }) => {
  await goTo(page, 'overview?range=minutes');
  const since = Number(await page.getByTestId('recording-since').first().getAttribute('data-since'));
  await expect.poll(() => Date.now() - since, { timeout: 0, intervals: [1000] }).toBeGreaterThan(3 * 60_000);
  await save(page, 'overview');
  for (const [name, [path, shown]] of Object.entries(pages)) {
    await goTo(page, path);
    await expect.soft(page.locator(shown).first()).toBeVisible({ timeout: 30_000 });
    await save(page, name);
  }

  await goTo(page, 'overview?range=minutes');
  const panel = await openPanel(page, 'Servers');
  await panel.getByRole('button', { name: 'Kill n3' }).click();
  await page.keyboard.press('Escape');
  const incident = page.getByTestId('finding').filter({ hasText: 'n3 is not responding' });
  await expect(serverRow(page, 'n3')).toContainText(/\([3-5]\d s\)/, patient);
  await save(page, 'outage');
  await incident.getByRole('link').first().click();
  await expect(page.getByTestId('incident-guide')).toBeVisible();
  await save(page, 'incident');

  await (await openPanel(page, 'Servers')).getByRole('button', { name: 'Add n6' }).click();
  await expect(panel.getByRole('button', { name: 'Add n7' })).toBeEnabled(patient);
  await panel.getByRole('link', { name: 'Replace n3 in Conclave' }).click();
  await expect(replacement(page)).toHaveAttribute('data-state', 'away', patient);
  await save(page, 'replace');
  await goTo(page, 'activity');
  await expect(page.getByTestId('activity').first()).toBeVisible();
  await save(page, 'activity');
});

test('the actions of the walk-through, and a damaged replica', async ({ page }) => {
  const dialog = page.locator('dialog[open]');
  await page.keyboard.press('Control+k');
  await dialog.getByRole('combobox').fill('purge orders');
  await expect(dialog.getByRole('option').first()).toContainText(/purge/i);
  await save(page, 'palette');
  await page.keyboard.press('Enter');
  await expect(dialog.getByLabel('Confirmation')).toBeVisible();
  await save(page, 'purge');
  await page.keyboard.press('Escape');

  await goTo(page, 'meta');
  await page.getByRole('button', { name: 'Step down…' }).click();
  await expect(dialog.getByRole('button', { name: /^Step down n\d$/ })).toBeEnabled();
  await save(page, 'step-down');
  await page.keyboard.press('Escape');

  await (await openPanel(page, 'Tour')).getByRole('link', { name: 'Open the form for a new stream' }).click();
  const field = (name: string) => page.getByTestId('wizard-step').getByLabel(name, { exact: true });
  await field('Name').fill('REFUNDS');
  await field('Subjects').fill('refunds.new');
  await expect(page.getByTestId('wizard-check').first()).toBeVisible();
  await save(page, 'wizard');

  await goTo(page, 'overview');
  const panel = await openPanel(page, 'Faults');
  await save(page, 'panel');
  await panel.getByRole('button', { name: 'Damage a replica' }).click();
  await page.keyboard.press('Escape');
  await page.locator('[data-testid="finding"][data-code="replicasDiffer"]').getByRole('link').first().click(patient);
  await expect(page.getByTestId('incident-guide')).toBeVisible();
  await save(page, 'replicas-differ');
  await page.getByRole('button', { name: 'Repair…' }).first().click();
  await expect(dialog).toContainText('The intact replicas stay.');
  await expect(dialog).toContainText('checks passed');
  await save(page, 'repair');
});

async function save(page: Page, name: string) {
  await page.mouse.move(0, 0);
  await saveScreenshot(page, `shop-${name}`);
}
