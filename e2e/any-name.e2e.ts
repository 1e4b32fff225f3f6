import type { Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { chooseAction } from './support/action-menu.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const long = 'PROD_COMMERCE_ORDER_FULFILLMENT_EVENTS_V2_SHARD_00_EU_CENTRAL_1';
const stream = `${long}\u3000订单%#`;
const shown = `${long}\\u3000订单%#`;
const key = `conf:${long}+%#?`;
let world: World;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
  await createStream(world.cluster, { name: stream, subjects: ['orders'] });
  await createStream(world.cluster, { name: `KV_${long}`, subjects: [`$KV.${long}.>`], allow_rollup_hdrs: true });
  const outside = await connectAs(world.cluster, 'app');
  for (const name of [key, 'отчёт.txt']) {
    await outside.jetstream().publish(`$KV.${long}.${name}`, 'stored', retryingPublishOptions);
  }
  await outside.close();
});
test.afterAll(() => world.dispose());

/** The name is on the screen in full, and no text that contains it is wider than its box or the window. */
async function expectInFull(page: Page, within: 'main' | 'dialog', name: string): Promise<void> {
  const texts = page.getByRole(within).getByText(name);
  await expect(texts.first()).toBeVisible();
  const cut = await texts.evaluateAll((all) =>
    all
      .filter((one) => one.closest('pre, .fitted') === null)
      .filter((one) => one.scrollWidth > one.clientWidth + 1 || one.getBoundingClientRect().right > innerWidth)
      .map((one) => one.outerHTML),
  );
  expect.soft(cut).toEqual([]);
}

test(
  'unusual names are read, saved, shown in full and typed as shown on a phone',
  { tag: '@verify' },
  async ({ page }) => {
    const press = (name: string) => page.getByRole('button', { name }).first().click();
    await openDemo(page, world);
    await goTo(page, `kv/APP/${long}`);
    await addConnection(page, 'APP', world.cluster.logins.app);
    await page.setViewportSize({ width: 390, height: 800 });

    await page.getByTestId('key-row').filter({ hasText: 'отчёт' }).click();
    const download = page.waitForEvent('download');
    await page.getByTestId('key-value').getByRole('button', { name: 'Save as file' }).click();
    expect.soft((await download).suggestedFilename()).toBe('отчёт.txt');

    await page.getByTestId('key-row').filter({ hasText: key }).click();
    await expect(page.getByTestId('key-body')).toContainText('stored');
    await expectInFull(page, 'main', long);
    for (const action of ['Write value…', 'Purge…']) {
      await press(action);
      await expectInFull(page, 'dialog', key);
      await press('Cancel');
    }

    const path = `streams/APP/${encodeURIComponent(stream)}`;
    for (const screen of ['edit', 'create/consumer', 'publish']) {
      await goTo(page, `${path}/${screen}`);
      await expect(page.getByRole('main').getByRole('textbox').first()).toBeVisible();
      await expectInFull(page, 'main', shown);
    }
    await goTo(page, path);
    await chooseAction(page, 'Back up…');
    const backup = page.waitForEvent('download');
    await page.getByRole('dialog').getByRole('button', { name: 'Back up', exact: true }).click();
    await expect(page.getByRole('dialog')).toContainText(`tar xf '${(await backup).suggestedFilename()}'`);
    await expectInFull(page, 'dialog', long);
    await page.keyboard.press('Escape');

    await chooseAction(page, 'Delete…');
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Confirmation').fill(shown);
    await dialog.getByRole('button', { name: /^Delete/ }).click();
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
  },
);
