import { dirname, join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { serveCluster, type ClusterService } from '#scripts/service/for-cluster.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo } from './support/console.ts';
import { writeNextBuild } from './support/next-build.ts';
import { clientUrl, startService } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
let upgraded: ClusterService | undefined;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const client = await connectAs(world.cluster, 'app');
  const keys = await askUntilAnswered('the bucket is created', () => client.jetstream().views.kv('settings'));
  await askUntilAnswered('the key is stored', () => keys.put('colour', 'red'));
  await client.close();
});
test.afterEach(() => upgraded?.stop('SIGKILL'));
test.afterAll(() => world.dispose());

/** For waits that include the pauses between attempts to connect. */
const reconnected = { timeout: 60_000 };
const field = (page: Page, label: string) => page.getByLabel(label, { exact: true });

/** Clicks Reload once, and expects the same address to be live again. */
async function reload(page: Page, within: Page | Locator = page) {
  const address = page.url();
  await Promise.all([
    page.waitForEvent('load', reconnected),
    within.getByRole('button', { name: 'Reload' }).click(reconnected),
  ]);
  await expect(page.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live');
  await expect(page).toHaveURL(address);
  expect(await page.evaluate(() => sessionStorage.getItem('conclave.input'))).toBeNull();
}

test(
  'after an upgrade, one click on Reload brings back the place and the input',
  { tag: '@verify' },
  async ({ context }) => {
    const { servers, logins } = world.cluster;
    const options = { urls: servers.map(clientUrl), login: logins.admin, accounts: [logins.app] };
    const service = await startService(options);
    const openAt = async (path: string) => {
      const page = await context.newPage();
      await page.goto(service.address);
      await expect(page).toHaveURL(/overview$/);
      await goTo(page, path);
      return page;
    };

    const wizard = await openAt('create/stream?account=APP&step=essentials');
    await field(wizard, 'Name').fill('HALF-TYPED');

    const keys = await openAt('kv/APP/settings?key=colour');
    await keys.getByRole('button', { name: 'Write value…' }).click();
    await field(keys, 'Value (text)').fill('green');

    const publish = await openAt('streams/APP/KV_settings/publish');
    await field(publish, 'Subject').fill('$KV.settings.size');
    await publish.locator('input[type=file]').setInputFiles({ name: 'a.bin', mimeType: '', buffer: Buffer.of(1) });
    await expect(publish.getByText(/^a\.bin, /)).toBeVisible();

    await service.stop();
    const folder = dirname(service.stateFolder);
    const port = Number(new URL(service.url).port);
    upgraded = await serveCluster({ ...options, ...writeNextBuild(join(folder, 'next')), folder, port });

    await test.step('a wizard, also when the palette can no longer be loaded', async () => {
      await expect(wizard.getByRole('alert')).toHaveText('A new version is available', reconnected);
      await expectCleanAtRest(wizard);
      await wizard.getByRole('button', { name: 'Jump to' }).click();
      await expect(wizard.getByRole('dialog')).toContainText('could not be loaded');
      await wizard.keyboard.press('Escape');
      await reload(wizard);
      await expect(field(wizard, 'Name')).toHaveValue('HALF-TYPED');
    });

    await test.step('a dialog, with the revision that its input is based on', async () => {
      const client = await connectAs(world.cluster, 'app');
      await (await client.jetstream().views.kv('settings')).put('colour', 'blue');
      await client.close();
      await reload(keys, keys.getByRole('dialog'));
      await expect(keys.getByTestId('key-body')).toContainText('blue');
      await expect(field(keys, 'Value (text)')).toHaveValue('green');
      await keys.getByRole('button', { name: 'Write', exact: true }).click();
      await expect(keys.getByTestId('key-conflict')).toContainText(/blue.*green/);
    });

    await test.step('a form that was left for a page that can no longer be loaded', async () => {
      await goTo(publish, 'topology');
      await expect(publish.getByText('This page could not be loaded')).toBeVisible();
      await reload(publish, publish.getByRole('main'));
      await publish.goBack();
      await expect(field(publish, 'Subject')).toHaveValue('$KV.settings.size');
      await expect(publish.getByText('a.bin cannot be read')).toBeVisible();
      await expect(publish.getByTestId('publish-send')).toBeDisabled();
    });
  },
);
