import { expect, type Page } from '@playwright/test';
import { goTo } from '#e2e/support/console.ts';
import { openDemo, test, verdictOf } from '#e2e/support/demo.ts';
import { openFromPalette, startWatching, watchCounts } from '#e2e/support/live-subjects.ts';
import { afterServices, clientUrl, startService } from '#e2e/support/service.ts';
import { startTraceWorld } from '#e2e/support/trace-world.ts';
import { saveInBothThemes } from './save.ts';

const patient = { timeout: 90_000 };
const [laptop, phone] = [
  { width: 1366, height: 768 },
  { width: 390, height: 800 },
];

test.use({ viewport: laptop, contextOptions: { reducedMotion: 'reduce' }, actionTimeout: 30_000 });
test.describe.configure({ timeout: 300_000 });

async function save(page: Page, name: string, size = laptop) {
  await page.mouse.move(0, 0);
  await page.setViewportSize(phone);
  await saveInBothThemes(page, `${name}-phone`);
  await page.setViewportSize(size);
  await saveInBothThemes(page, name);
}

test('requests and a watch in the shop', async ({ demo, page }) => {
  await openDemo(page, await demo.start());
  await expect(verdictOf(page)).toHaveText('Healthy', patient);

  await goTo(page, 'streams');
  await page.getByLabel('Filter streams').fill('stock.SKU-1000');
  await expect(page.getByTestId('subject-route')).toContainText('stock-service');
  await save(page, 'subject-tools');
  await page.getByRole('link', { name: 'Request', exact: true }).click();
  for (const [sent, subject] of ['stock', 'stock.mug', 'stock.SKU-1000'].entries()) {
    await page.getByRole('textbox', { name: 'Subject' }).fill(subject);
    await page.getByRole('button', { name: 'Send request' }).click();
    await expect(page.getByTestId('request-result')).toHaveCount(sent + 1);
  }
  await save(page, 'request');

  await openFromPalette(page, 'watch web.>', 'Watch web.>');
  await page.getByRole('combobox', { name: 'Account' }).selectOption('APP');
  await save(page, 'watch-start');
  await startWatching(page);
  await expect.poll(async () => (await watchCounts(page)).shown, patient).toBeGreaterThan(200);
  await save(page, 'watch-all');
  await page.getByLabel('Filter by text').fill('web.viewed');
  await page.getByTestId('message-row').nth(2).click();
  await expect(page.getByTestId('reader')).toBeVisible();
  await save(page, 'watch');
});

test('a trace across clusters and accounts', async ({ page }) => {
  const world = await startTraceWorld();
  afterServices(() => world.dispose());
  const { admin: login, app } = world.cluster.logins;
  await page.goto(
    (await startService({ urls: [clientUrl(world.cluster.server('n1-c2'))], login, accounts: [app] })).address,
  );
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
  await openFromPalette(page, 'trace till.eu', 'Trace till.eu');
  await page.getByRole('button', { name: 'Trace', exact: true }).click();
  await expect(page.getByTestId('trace')).toHaveAttribute('data-whole', 'true');
  await save(page, 'trace', { ...laptop, height: 1020 });
});
