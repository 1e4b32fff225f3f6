import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { readBatch } from '#scripts/demo/read.ts';
import { openHealthy, streamRow } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/** A rate needs two polls and a sample; an election after a crash takes up to 8 s. */
const settled = { timeout: 60_000 };
const perSecond = 50;

let world: World;
let orders: Awaited<ReturnType<typeof connectAs>>;
let timer: ReturnType<typeof setInterval>;

test.beforeAll(async () => {
  world = await startWorld();
  orders = await connectAs(world.cluster, 'orders');
  // By the clock, so that the rate holds on a busy machine too.
  const start = performance.now();
  let sent = 0;
  timer = setInterval(() => {
    for (; sent < ((performance.now() - start) * perSecond) / 1000; sent += 1) orders.publish('orders.all.eu', 'x');
  }, 50);
});
test.afterAll(async () => {
  clearInterval(timer);
  await orders.close();
  await world.dispose();
});
test.beforeEach(async ({ page }) => {
  await openHealthy(page, world);
});

const layer = (page: Page, lane: string, name: string) =>
  page.locator(`[data-lane="${lane}"] [data-testid="chart-layer"]`).filter({ hasText: name });
const consumerRow = (page: Page, name: string) => page.locator(`[data-testid="consumer-row"][data-consumer="${name}"]`);

async function expectAbout(value: ReturnType<typeof layer>, rate: number) {
  const error = async () => Math.abs(Number((await value.getAttribute('data-value')) ?? NaN) / rate - 1);
  await expect.poll(error, settled).toBeLessThan(0.1);
}

test(
  'a known rate and the backlog that it leaves show in the charts and lists',
  { tag: '@verify' },
  async ({ page }) => {
    // ORDERS_MIRROR stores every message again.
    await expectAbout(layer(page, 'rate', 'ORDERS'), 2 * perSecond);
    await expect(page.getByTestId('recording-since').filter({ visible: true })).toContainText(
      /^Recording since \d\d:\d\d:\d\d/,
    );
    const axis = page.getByRole('slider', { name: 'Time' });
    await axis.press('End');
    await expect(page.getByTestId('chart-reading')).toHaveCount(4);
    await expect(axis).toHaveAttribute('aria-valuetext', /Messages\/s: \d.*under-replicated 0, unavailable 0/);
    await axis.press('Home');
    await expect(axis).toHaveAttribute('aria-valuetext', /Messages\/s: —/);

    await page.locator('[data-tile="rate"]').click();
    await expectAbout(streamRow(page, 'ORDERS', 'ORDERS').getByTestId('rate'), perSecond);
    await expect(page.getByTestId('stream-row').first()).toHaveAttribute('data-stream', /^ORDERS(_MIRROR)?$/);
    await expect(streamRow(page, 'APP', 'EMPTY').getByTestId('rate')).toHaveAttribute('data-value', '0');

    await page.getByRole('link', { name: /^Consumers/ }).click();
    await expect(page.getByTestId('consumer-row').first()).toHaveAttribute('data-stream', 'ORDERS');
    await expect(consumerRow(page, 'audit')).toHaveAttribute('data-drain', 'growing', settled);
    await expect(consumerRow(page, 'print')).toHaveAttribute('data-drain', /empty|idle/);
    await waitFor(async () => (await readBatch(orders, 'ORDERS', 'billing', 10)).last > 0, {
      what: 'billing delivers',
    });
    await expect(consumerRow(page, 'billing')).toContainText(/\d+\ss ago/, settled);
    await consumerRow(page, 'audit').click();
    await expect(layer(page, 'rate', 'delivered')).toHaveAttribute('data-value', '0');
    await expect(layer(page, 'unprocessed', 'messages')).toHaveAttribute('data-value', /^[1-9]/);
  },
);
