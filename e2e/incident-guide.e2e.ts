import type { Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const settled = { timeout: 60_000 };

let world: World;
test.beforeEach(async () => {
  world = await startWorld();
});
test.afterEach(() => world.dispose());

async function openGuide(page: Page, path: string) {
  await goTo(page, path);
  await page.getByTestId('incident-banner').getByRole('link', { name: 'Open guide' }).first().click(settled);
  return page.getByTestId('incident-guide');
}

test('a repair from the guide is followed by whether it helped', { tag: '@verify' }, async ({ page }) => {
  const app = await connectAs(world.cluster, 'app');
  const api = async (call: string, body: object) =>
    expect((await app.request(`$JS.API.${call}`, JSON.stringify(body))).json()).not.toHaveProperty('error');
  await api('STREAM.CREATE.HELD', { name: 'HELD', subjects: ['held'] });
  await api('CONSUMER.CREATE.HELD.worker', {
    stream_name: 'HELD',
    config: {
      durable_name: 'worker',
      ack_policy: 'explicit',
      pause_until: new Date(Date.now() + 3_600_000).toISOString(),
      metadata: { 'io.nats.monitor.paused-after': '1s' },
    },
  });
  await app.request('held', 'job');
  await app.close();
  await openHealthy(page, world);
  const guide = await openGuide(page, 'streams/APP/HELD/consumers/worker');
  await guide.getByRole('button', { name: /^Resume/ }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: /^Resume/ }).click();
  await expect(guide.getByTestId('repair-effect')).toHaveAttribute('data-state', 'helped', settled);
});
