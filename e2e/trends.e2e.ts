import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { readBatch } from '#scripts/demo/read.ts';
import { askAs } from '#testing/account-api.ts';
import { holderOf } from '#testing/monitoring.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openHealthy, serverRow, streamRow } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { heal, startWorld, type World } from './support/world.ts';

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
  await heal(world.cluster);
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
  { tag: '@screens' },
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

test('a stalled consumer stands out in the list and replaces the tiles', { tag: '@verify' }, async ({ page }) => {
  const metadata = { 'io.nats.monitor.stalled-after': '5s' };
  const config = { durable_name: 'stuck', ack_policy: 'explicit', max_ack_pending: 1, ack_wait: 5e9, metadata };
  await askAs(world.cluster, 'orders', 'CONSUMER.CREATE.ORDERS.stuck', { stream_name: 'ORDERS', config });
  const next = async () => (await orders.jetstream().consumers.get('ORDERS', 'stuck')).next({ expires: 5_000 });
  await waitFor(next, { what: 'stuck delivers a message' });
  await goTo(page, 'consumers');
  await page.getByRole('link', { name: '1 stalled' }).click(settled);
  await expect(page.getByTestId('consumer-row')).toHaveText([/stuck.*stalled.*1 of 1/]);
  await expectCleanInBothThemes(page);

  await goTo(page, 'overview');
  await expect(page.getByTestId('finding').filter({ hasText: /^A consumer is stalled: .*stuck/ })).toHaveCount(
    1,
    settled,
  );
  await expect(page.getByTestId('overview-sentence')).toHaveText('Degraded');
  await expect(page.getByTestId('tile')).toHaveCount(0);
  await askAs(world.cluster, 'orders', 'CONSUMER.DELETE.ORDERS.stuck');
  await expect(page.getByTestId('tile')).toHaveCount(4, settled);
});

test(
  'a crash and the restart are marked, and the server’s own history has a gap',
  { tag: '@verify' },
  async ({ page }) => {
    const victim = await holderOf(world.cluster, 'ORDERS', 'RETURNS');
    await page.getByRole('button', { name: 'Table', exact: true }).click();
    await expect(serverRow(page, victim).getByTestId('rate')).toHaveAttribute('data-value', /\d/, settled);
    await world.cluster.kill(victim);
    await expect(page.getByTestId('overview-sentence')).toHaveText('Outage', settled);
    await expect(layer(page, 'unavailable', 'unavailable')).toHaveAttribute('data-value', /^[1-9]/, settled);
    await expect(layer(page, 'unavailable', 'under-replicated')).toHaveAttribute('data-value', /^[1-9]/, settled);
    await expect(serverRow(page, victim).getByTestId('rate')).toHaveText('—');
    await expectCleanInBothThemes(page);

    await page
      .getByTestId('chart-marker')
      .filter({ hasText: `${victim} not responding` })
      .click();
    await expect(page.getByTestId('server-title')).toHaveText(victim);
    await expect(layer(page, 'cpu', 'of one core')).toContainText('—');
    await world.cluster.start(victim);
    await expect(layer(page, 'cpu', 'of one core')).toContainText('%', settled);
    await expect(page.locator(`[data-testid="chart-marker"][title*="${victim} restarted"]`)).toBeVisible(settled);
    const gap = page.locator('[data-lane="cpu"] [data-testid="chart-gap"]').last();
    await expect(gap).not.toHaveAttribute('style', /left: 0%/);
  },
);
