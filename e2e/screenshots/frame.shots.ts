import { expect, test } from '@playwright/test';
import { startHost as startReferenceHost } from '#examples/embed/server.ts';
import { serviceTokens } from '#examples/embed/service-tokens.ts';
import { choosePort } from '#scripts/cluster/ports.ts';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { accountUsersOf } from '#scripts/demo/users.ts';
import { scopes } from '#domain/session/access/scopes.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { startFrameService } from '#e2e/support/frame-tokens.ts';
import { embed, startHost } from '#e2e/support/host.ts';
import { stopServices } from '#e2e/support/service.ts';
import { startWorld } from '#e2e/support/world.ts';
import { saveScreenshot } from './save.ts';

/** A tenant of the demo's real cluster, in the reference host and in a bare one that asks for navigation. */
test('the frame', async ({ page, context }) => {
  test.setTimeout(10 * 60_000);
  const [world, bare, port] = await Promise.all([startWorld(), startHost(), choosePort(undefined)]);
  const traffic = await startTraffic(world.cluster, { varies: true });
  const options = { ...world.serviceOptions('admin'), accounts: accountUsersOf(world.cluster) };
  const service = await startFrameService(options, [`http://localhost:${String(port)}`, ...bare.origins]);
  const host = await startReferenceHost({
    port,
    conclave: service.url,
    tokens: serviceTokens({ service: service.url, adminToken: service.adminToken }),
    person: { name: 'ada', project: 'Orders', role: 'operator', account: 'ORDERS', scopes: [...scopes] },
  });
  const frame = page.frameLocator('conclave-console iframe');
  const inBothThemes = async (name: string) => {
    for (const theme of ['light', 'dark']) {
      await expect(frame.locator('html')).toHaveAttribute('data-theme', theme);
      await saveScreenshot(page, `frame-${name}-${theme}`);
      await page.getByRole('button', { name: 'Dark' }).evaluate((button: HTMLElement) => button.click());
    }
  };
  try {
    const other = await context.newPage();
    const getToken = () => service.issue({ account: 'ORDERS' });
    const own = await embed(other, bare, { src: service.url, getToken, scopes, chrome: 'full', autoHeight: true });
    for (const [name, route, shown] of [
      ['streams', '/streams', 'stream-row'],
      ['stream', '/streams/ORDERS/ORDERS', 'consumer-row'],
      ['placement', '/placement', 'placement-matrix'],
    ] as const) {
      await own.call('navigate', route);
      await expect(own.frame.getByTestId(shown).first()).toBeVisible();
      for (const [width, mode] of [
        [1100, 'light'],
        [390, 'dark'],
      ] as const) {
        await other.setViewportSize({ width, height: 1500 });
        await own.call('setTheme', { mode, accent: '#0f766e', density: width < 500 ? 'compact' : 'comfortable' });
        await expect(own.frame.locator('html')).toHaveAttribute('data-theme', mode);
        const heightOf = async (box: Promise<{ height: number } | null>) => Math.ceil((await box)!.height);
        const boxes = () =>
          [other.locator('iframe'), own.frame.locator('#root')].map((one) => heightOf(one.boundingBox()));
        await expect.poll(async () => new Set(await Promise.all(boxes())).size).toBe(1);
        await saveScreenshot(other, `frame-tabs-${name}-${String(width)}`);
      }
    }
    await other.close();

    await page.goto(host.address);
    await expect(frame.getByTestId('recording-since').first()).toContainText('since');
    const since = Number(await frame.getByTestId('recording-since').first().getAttribute('data-since'));
    await expect.poll(() => Date.now() - since, { timeout: 0, intervals: [1000] }).toBeGreaterThan(90_000);
    await inBothThemes('overview');
    await page.getByRole('link', { name: 'Streams' }).click();
    await frame.getByRole('link', { name: 'ORDERS', exact: true }).click();
    await expect(frame.getByTestId('stream-title')).toBeVisible();
    await expect(frame.getByTestId('recording-since').first()).toContainText('since');
    await inBothThemes('stream');
    await chooseAction(frame, 'Delete…');
    await expect(frame.getByRole('dialog').getByRole('textbox')).toBeVisible();
    await inBothThemes('delete');
    await page.keyboard.press('Escape');

    await page.getByRole('link', { name: 'Overview' }).click();
    await world.cluster.kill('n3');
    await frame.getByTestId('finding').first().getByRole('link').first().click();
    await expect(frame.getByTestId('incident-guide')).toBeVisible();
    await inBothThemes('incident');
    await service.stop();
    await expect(page.getByRole('status')).not.toHaveAttribute('data-state', 'live');
    await inBothThemes('offline');
  } finally {
    await stopServices();
    await traffic.stop();
    host.close();
    await Promise.all([world.dispose(), bare.close()]);
  }
});
