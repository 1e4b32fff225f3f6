import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { shardName } from '#scripts/demo/realistic.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { goTo, waitForHealthy } from '#e2e/support/console.ts';
import { afterServices, startService, stopServices } from '#e2e/support/service.ts';
import { startWorld } from '#e2e/support/world.ts';
import { look } from './look.ts';

const timeZone = 'Asia/Kolkata';
test.use({ timezoneId: timeZone, viewport: { width: 1440, height: 900 }, actionTimeout: 30_000 });
test.afterEach(() => stopServices());

async function openRealistic(page: Page) {
  const world = await startWorld({ isRealistic: true, traffic: true });
  afterServices(() => world.dispose());
  const service = await startService(world.serviceOptions('admin'));
  await page.goto(service.address);
  await waitForHealthy(page);
  return { cluster: world.cluster, service };
}

const navigate = (page: Page, name: string) => page.getByRole('navigation').getByRole('link', { name }).first().click();

test('where does this subject go?', async ({ page }) => {
  const { cluster } = await openRealistic(page);
  const tap = await connectAs(cluster, 'app', undefined, 'commerce-audit-tap');
  afterServices(() => tap.close());
  tap.subscribe('prod.commerce.order.>', { callback: () => undefined });
  await tap.flush();
  const subject = 'prod.commerce.order.fulfillment.events.v2.shard.01.created';
  const stream = shardName('ORDER_FULFILLMENT', 1);

  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(subject);
  await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText(`${stream} · healthy`);
  await look(page, 'palette');
  await page.keyboard.press('Enter');

  const route = page.getByTestId('subject-route');
  for (const text of [stream, 'commerce-analytics-warehouse-exporter', 'commerce-audit-tap'])
    await expect(route).toContainText(text);
  await expect(page.getByTestId('stream-row')).toHaveCount(1);
  await look(page, 'subject');
  await page.getByRole('searchbox').fill(subject.replace('fulfillment', 'fulfilment'));
  await expect(route).toContainText('No stream stores it');
  await expect(route.getByRole('link').first()).toHaveText(stream);
  await expect(route).toContainText('commerce-audit-tap');
  await look(page, 'no-stream');
});

test('what happened at that time?', async ({ page }) => {
  const { cluster, service } = await openRealistic(page);
  const name = 'PROD_COMMERCE_SESSION_SCRATCH_V1';
  await createStream(cluster, { name, subjects: ['scratch'] });
  await goTo(page, `streams/%24G/${name}`);
  const server = (await page.getByTestId('copy-row').getAttribute('data-server')) ?? '';
  await expect(page.locator('[data-lane="rate"] path').first()).toHaveAttribute('d', /^M(.*L){8}/, { timeout: 90_000 });
  const time = new Date().toLocaleTimeString('en-GB', { timeZone, timeStyle: 'short' });
  await cluster.kill(server);
  await expect(page.getByTestId('latest-incident')).toContainText(/ongoing · 2\d s/, { timeout: 60_000 });
  await cluster.start(server);
  await navigate(page, 'Overview');
  await expect(page.getByTestId('latest-incident')).not.toContainText('ongoing', { timeout: 60_000 });
  await askApp(cluster, `STREAM.UPDATE.${name}`, { name, subjects: ['scratch'], num_replicas: 3 });

  await page.getByRole('button', { name: 'Go to time' }).click();
  await page.getByLabel('From').fill(time);
  await look(page, 'typing');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: /GMT\+5:30/ })).toBeVisible();
  await look(page, 'overview');
  await navigate(page, 'Activity');
  await expect(page.getByTestId('incident')).toContainText('Outage');
  await expect(page).toHaveURL(/activity\?from=.+&to=/);
  await look(page, 'activity');

  await page.getByTestId('incident').getByRole('link', { name }).click();
  await expect(page.getByTestId('latest-incident')).toContainText('made the stream unavailable');
  const [typed, axis] = [page.url(), await page.getByRole('slider').boundingBox()];
  const { x = 0, y = 0, width = 0 } = axis ?? {};
  await page.mouse.move(x + width * 0.85, y - 40);
  await page.mouse.down();
  await page.mouse.move(x + width + 20, y - 40, { steps: 4 });
  await page.mouse.up();
  await expect(page).not.toHaveURL(typed);
  await look(page, 'dragged');
  await page.goBack();
  await expect(page).toHaveURL(typed);

  await page.getByTestId('activity-link').click();
  await expect(page.locator('[data-kind="streamMoved"]')).toContainText('added on', { timeout: 90_000 });
  await page.getByTestId('period').click();
  await page.getByRole('button', { name: 'UTC', exact: true }).click();
  await page.keyboard.press('Escape');
  const event = page.locator('[data-kind="streamUnavailable"] time');
  await expect(event).toContainText((await event.getAttribute('datetime'))?.slice(11, 19) ?? 'none');
  await look(page, 'stream-activity');
  await event.click();
  await expect(page).toHaveURL(/event=/);
  await service.stop();
  await service.start();
  await page.reload();
  await expect(page.getByRole('dialog', { name: 'Stream unavailable' })).toContainText('UTC');
});

test('is it fit for production?', async ({ page }) => {
  const { cluster } = await openRealistic(page);
  await navigate(page, 'Report');
  const item = (id: string) => page.locator(`[data-item="${id}"]`);
  await expect(item('meta')).toHaveAttribute('data-state', 'passed', { timeout: 90_000 });
  for (const id of ['anonymous', 'tls']) await expect(item(id)).toHaveAttribute('data-state', 'failed');
  await item('anonymous').locator('summary').click();
  await look(page, 'report');

  await page.getByLabel('Replace names and addresses').check();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save as HTML' }).click(),
  ]);
  const saved = download.suggestedFilename() + readFileSync(await download.path(), 'utf8');
  expect(saved).toContain('server-3');
  expect(saved).not.toMatch(/commerce|prod[-_.]|127\.0\.0\.1/i);

  await goTo(page, `servers/${cluster.servers[0]?.name ?? ''}`);
  for (const [request, field] of [
    ['VARZ', '"max_payload": '],
    ['JSZ', '"meta_cluster": {'],
  ] as const) {
    await page.getByRole('button', { name: request }).click();
    await expect(page.getByRole('group', { name: request })).toContainText(field);
  }
  await look(page, 'raw');
});
