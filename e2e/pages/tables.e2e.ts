import type { Page } from '@playwright/test';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { openHealthy, serverRow } from '#e2e/support/console.ts';
import { exportFile, exportJson } from '#e2e/support/export.ts';
import { expect, test } from './test.ts';

const header = (page: Page, name: string) => page.getByRole('columnheader', { name, exact: true });
const checkbox = (page: Page, name: string) => page.getByRole('checkbox', { name, exact: true });
const columnsButton = (page: Page) => page.getByRole('button', { name: 'Columns' });

test(
  'columns are chosen with the keyboard, kept for the next visit, and reset',
  { tag: '@verify' },
  async ({ page, context, start }) => {
    const world = await start();
    await openHealthy(page, world, 'servers');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Servers');
    await expect(header(page, 'Version')).toBeVisible();
    await columnsButton(page).press('Enter');
    await expect(checkbox(page, 'Server')).toBeDisabled();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await expect(header(page, 'Cluster')).toBeVisible();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Space');
    await expect(header(page, 'Version')).toHaveCount(0);
    await expectCleanInBothThemes(page);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(columnsButton(page)).toBeFocused();
    await page.close();

    const next = await context.newPage();
    await openHealthy(next, world, 'servers');
    await expect(header(next, 'Cluster')).toBeVisible();
    await expect(header(next, 'Version')).toHaveCount(0);
    await columnsButton(next).click();
    await next.getByRole('button', { name: 'Reset to default' }).click();
    await expect(header(next, 'Version')).toBeVisible();
    await expect(header(next, 'Cluster')).toHaveCount(0);
  },
);

test('a column is not cut beside an empty one', async ({ page, start }) => {
  const { server, ...world } = await start(demoCluster());
  await page.setViewportSize({ width: 1366, height: 768 });
  await openHealthy(page, world, 'failed');
  await expect(page.getByTestId('failed-count')).toBeVisible();
  const reason = 'no such customer';
  server.publish({
    subject: 'ORDERS.$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.ORDERS.billing',
    json: {
      type: 'io.nats.jetstream.advisory.v1.terminated',
      id: '1',
      stream: 'ORDERS',
      consumer: 'billing',
      stream_seq: 1,
      reason,
    },
  });
  const cell = page.getByRole('gridcell', { name: reason });
  await expect(cell).toBeVisible();
  await expect.poll(() => cell.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

test('an export has all filtered rows in their order, not only those on screen', async ({ page, start }) => {
  const cluster = generateCluster({ servers: 5, streams: 600, accounts: ['APP', 'SHOP'], imports: ['APP', 'SHOP'] });
  await openHealthy(page, await start(cluster), 'streams?filter=SHOP&sort=-stream');
  await expect(page.getByRole('grid', { name: 'Streams' })).toContainText('SHOP');
  const names = [...cluster.streams.values()].filter(({ account }) => account === 'SHOP').map(({ name }) => name);
  const { rows, partial, stale } = await exportJson(page);
  expect(rows.map((row) => row['stream'])).toEqual(
    names.toSorted(new Intl.Collator('en', { numeric: true }).compare).reverse(),
  );
  expect({ partial, stale }).toEqual({ partial: false, stale: false });
  const { name, text } = await exportFile(page, 'CSV');
  expect(name).toMatch(/^streams-C1-\d{8}T\d{6}Z\.csv$/u);
  expect(text.trimEnd().split('\r\n')).toHaveLength(names.length + 1);
});

test('totals and exports say when a server is missing, and when the connection is', async ({ page, start }) => {
  const { server, ...world } = await start(demoCluster());
  await openHealthy(page, world, 'servers');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Servers');
  server.shutDown('n3');
  await expect(page.getByTestId('totals-row')).toContainText('Total (4 of 5 servers)');
  await expect(page.getByTestId('partial')).toBeVisible();
  const partial = await exportJson(page);
  expect(partial).toMatchObject({ partial: true, stale: false });
  expect(partial.rows[2]).toMatchObject({ server: 'n3', state: 'not_responding', connections: null });

  server.freeze(0);
  server.drop(0);
  await expect(serverRow(page, 'n1')).toHaveAttribute('data-presence', 'unknown');
  await expect(page.getByTestId('totals-row')).not.toContainText(/\d/u);
  const stale = await exportJson(page);
  expect(stale.stale).toBe(true);
  expect(stale.rows[0]).toMatchObject({ server: 'n1', state: 'unknown', healthy: null });
});

test(
  'popovers and tooltips stay inside the window, in each of its corners',
  { tag: '@verify' },
  async ({ page, start }) => {
    await openHealthy(page, await start(), 'servers');
    await page.setViewportSize({ width: 1100, height: 300 });
    const overlays = [
      { anchor: columnsButton(page).locator('..'), overlay: page.getByRole('dialog') },
      {
        anchor: page.locator('[aria-describedby]', { has: page.getByTestId('answered') }),
        overlay: page.getByRole('tooltip'),
      },
    ];
    for (const { anchor, overlay } of overlays) {
      for (const inset of ['0 auto auto 0', '0 0 auto auto', 'auto 0 0 auto', 'auto auto 0 0']) {
        await anchor.evaluate(
          ({ style }, to) => void Object.assign(style, { position: 'fixed', zIndex: 99, inset: to }),
          inset,
        );
        await anchor.click();
        await expect(overlay).toBeInViewport({ ratio: 0.999 });
        await page.keyboard.press('Escape');
        await expect(overlay).toBeHidden();
      }
      await anchor.evaluate((element) => element.removeAttribute('style'));
    }
  },
);
