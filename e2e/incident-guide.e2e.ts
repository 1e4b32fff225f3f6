import type { Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const settled = { timeout: 60_000 };

let world: World;
test.beforeEach(async () => {
  world = await startWorld({ separateRoutes: true });
});
test.afterEach(() => world.dispose());

async function openGuide(page: Page, path: string) {
  await goTo(page, path);
  await page.getByTestId('incident-banner').getByRole('link', { name: 'Open guide' }).first().click(settled);
  return page.getByTestId('incident-guide');
}

/** Signs in, and names the server that Conclave is connected to and one that is neither that nor the meta leader. */
async function openAndChoose(page: Page) {
  await openHealthy(page, world);
  const names = world.cluster.servers.map(({ name }) => name);
  const leader = await world.cluster.waitForMetaLeader();
  const hasConclave = async (name: string) =>
    JSON.stringify(await world.cluster.monitor(name, '/connz?auth=true')).includes(world.cluster.logins.admin.user);
  const found = await Promise.all(names.map(hasConclave));
  const via = names.filter((_, index) => found[index]);
  return { via, other: names.find((name) => name !== leader && !via.includes(name))! };
}

test('the guide tells a frozen server from one that has died since', { tag: '@matrix' }, async ({ page }) => {
  const { other } = await openAndChoose(page);
  await world.cluster.freeze(other);
  const cause = (await openGuide(page, `servers/${other}`)).getByTestId('likely-cause');
  await expect(cause).toContainText(/The process is frozen.*still have open routes/, settled);
  await world.cluster.kill(other);
  await expect(cause).toContainText('stayed open at first', settled);
});

test('the guide knows a clean stop, and copies its summary', { tag: '@matrix' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { other } = await openAndChoose(page);
  await world.cluster.stop(other);
  const guide = await openGuide(page, `servers/${other}`);
  await expect(guide.getByTestId('likely-cause')).toContainText('It was shut down cleanly', settled);
  await expectCleanInBothThemes(page);
  await guide.getByRole('button', { name: 'Copy summary' }).click();
  await expect
    .poll(() => page.evaluate(() => navigator.clipboard.readText()))
    .toMatch(new RegExp(`^\\*\\*${other} is stopped\\*\\*.*/overview\\?incident=serverDown%3A${other}>$`, 's'));
});

test('the guide knows a server that is cut off', { tag: '@matrix' }, async ({ page }) => {
  const { via, other } = await openAndChoose(page);
  for (const name of via) world.cluster.cutRoute(name, other);
  await goTo(page, `overview?incident=serverDown:${other}&finding=serverDown:${other}`);
  await expect(page.getByTestId('likely-cause')).toContainText('It is cut off from part of the cluster', settled);
});

test('a repair from the guide is followed by whether it helped', { tag: '@matrix' }, async ({ page }) => {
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
