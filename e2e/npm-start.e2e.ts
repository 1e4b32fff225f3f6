import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { askDemo } from '#scripts/demo/control.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo } from './support/console.ts';
import { addressAfter, openDemo, openPanel, test, verdictOf } from './support/demo.ts';
import { expect } from './support/test.ts';

const expectLiveWall = (page: Page) => expect(page.getByTestId('wall')).toHaveAttribute('data-liveness', 'live');

/** Keys and objects can be read only as a user of their account. */
async function expectAccountScreens(page: Page) {
  await goTo(page, 'kv/APP/settings');
  await page.getByTestId('key-row').filter({ hasText: 'checkout.currency' }).waitFor();
  await goTo(page, 'objects/APP/reports');
  await page.getByTestId('object-row').filter({ hasText: 'price-list.csv' }).waitFor();
  await goTo(page, 'streams/ORDERS/ORDERS/publish');
  await page.getByLabel('Subject', { exact: true }).fill('orders.placed.de');
  await expect(page.getByTestId('publish-send')).not.toHaveAttribute('aria-disabled', 'true');
}

/** The panel and `npm run cluster` act on the same servers. */
async function expectPanelShowsRealState(page: Page, demos: string) {
  await askDemo(1, { action: 'kill', server: 'n2' }, demos);
  await expect(page.getByTestId('demo-button')).toHaveAccessibleName('Demo: 1 active fault');
  const panel = await openPanel(page, 'Faults');
  const card = panel.getByRole('region', { name: 'Kill a server' });
  await expect(card.getByRole('status')).toHaveText('Active');
  await expectCleanInBothThemes(page, 'the demo’s panel');
  await card.getByRole('button', { name: 'Start n2' }).press('Enter');
  await expect(card.getByRole('status')).toHaveText('Not active', { timeout: 60_000 });
  expect((await askDemo(1, { action: 'status' }, demos)).text).toMatch(/^n2 +C1 +running/m);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('demo-button')).toBeFocused();
}

test('the addresses open the console and the wall, and a killed demo leaves no service', async ({ demo, page }) => {
  const output = await demo.start('--quiet-cluster');
  expect(output.match(/^.*http:/gm)).toEqual(['Conclave is ready: http:', 'Wall: http:', 'Service: http:']);
  await openDemo(page, output);
  await expectAccountScreens(page);

  const service = addressAfter('Service', output);
  await page.goto(service);
  await verdictOf(page).waitFor();
  await expectAccountScreens(page);

  await page.goto(addressAfter('Wall', output));
  await expectLiveWall(page);

  await openDemo(page, output);
  await expectPanelShowsRealState(page, demo.folder);

  await demo.stop('SIGKILL');
  const isGone = () =>
    fetch(service).then(
      () => false,
      () => true,
    );
  await expect.poll(isGone).toBe(true);
  // The service releases its state last.
  await expect.poll(() => existsSync(join(demo.folder, '1/cluster-service/state/conclave.lock'))).toBe(false);
});

test(
  'the service’s addresses stay valid after a reset, for open pages and new browsers',
  { tag: '@verify' },
  async ({ demo, page, browser }) => {
    const output = await demo.start('--quiet-cluster');
    const [service, wall] = [addressAfter('Service', output), addressAfter('Wall', output)];
    const kiosk = await browser.newPage();
    await kiosk.goto(wall);
    await expectLiveWall(kiosk);
    await page.goto(service);
    await verdictOf(page).waitFor();
    const { text } = await askDemo(1, { action: 'reset' }, demo.folder);
    expect(addressAfter('Service', text)).toBe(service);
    expect(addressAfter('Wall', text)).toBe(wall);
    await expectAccountScreens(page);
    await expectLiveWall(kiosk);
    await kiosk.close();

    const other = await browser.newPage();
    await other.goto(wall);
    await expectLiveWall(other);
    await other.goto(service);
    await verdictOf(other).waitFor();
    await other.close();
  },
);

test('the demo runs without a service that cannot start, and says why', { tag: '@verify' }, async ({ demo, page }) => {
  mkdirSync(join(demo.folder, '1/cluster-service'), { recursive: true });
  writeFileSync(join(demo.folder, '1/cluster-service/state'), 'not a folder');
  const output = await demo.start('--quiet-cluster');
  expect(output).toMatch(/^The demo runs without the service\.[^]*cluster-service\/state/m);
  expect(output).not.toContain('Service: ');
  await openDemo(page, output);
});
