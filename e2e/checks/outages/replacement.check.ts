import { expect, test, type Locator, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { realisticName } from '#scripts/demo/realistic.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { goTo } from '#e2e/support/console.ts';
import { replacement } from '#e2e/support/maintenance.ts';
import { startCountedTraffic } from '#testing/traffic.ts';
import { afterServices, startService, stopServices } from '#e2e/support/service.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';

const patient = { timeout: 120_000 };

interface Scene {
  readonly page: Page;
  readonly cluster: Cluster;
  readonly server: string;
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const click = (target: Locator) => target.click(patient);
const reach = (page: Page, state: string) => expect(replacement(page)).toHaveAttribute('data-state', state, patient);

async function remove({ page }: Scene) {
  await click(button(page, 'Connect to $G without credentials'));
  await expect(page.getByLabel('Accounts whose streams')).toHaveCount(0, patient);
  await expect(page.getByTestId('lost-streams')).toContainText('ONLY_HERE');
  await expect(page.getByTestId('lost-streams')).not.toContainText(/SHARD|COUNTED|KV_|_ALL/, patient);
  const hint = await page.getByText(/^Type .* to confirm$|^To confirm, type /).innerText();
  await click(page.getByLabel('Confirmation'));
  await page.keyboard.type(hint.replace(/^Type | to confirm$|^.*will be lost: /g, ''));
  await click(button(page, /^Remove /));
}

const fates: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  'empty under its name': async ({ page, cluster, server }) => {
    cluster.wipe(server);
    await cluster.start(server);
    await expect(page.getByTestId('cluster-state')).toContainText('ONLY_HERE', patient);
    await reach(page, 'done');
    await click(page.getByTestId('cluster-state').getByRole('button'));
    await click(page.getByRole('dialog').getByRole('textbox'));
    await page.keyboard.type('The disk has failed');
    await click(page.getByRole('dialog').locator('[type="submit"]'));
  },
  'under a new name': async (scene) => {
    await scene.cluster.add(`${realisticName}-3`);
    await reach(scene.page, 'away');
    await remove(scene);
  },
  never: async (scene) => {
    const { page } = scene;
    await click(button(page, 'Remove it without a new server…'));
    await remove(scene);
    await expect(page.getByTestId('add-server')).toContainText('41 streams', patient);
    await click(button(page, 'Scale to R2…'));
    await click(button(page, 'Scale 41 streams'));
    await expect(page.getByText(/^(Finished|Stopped): /)).toHaveText('Finished: 41 of 41 done.', { timeout: 300_000 });
    await click(page.getByRole('dialog').getByText('Close', { exact: true }));
  },
};

test.afterEach(() => stopServices());

for (const [fate, act] of Object.entries(fates)) {
  const line = fate === 'under a new name' ? '2.10' : '2.15';
  test(`on ${line}, a server returns ${fate}`, async ({ page }) => {
    const world = await startWorld({ isRealistic: true, traffic: true, line });
    afterServices(() => world.dispose());
    const { cluster } = world;
    const server = await serverWithOnlyReplica(cluster);
    const expectEachOnce = await startCountedTraffic(cluster, { COUNTED: 3 });
    await page.goto((await startService(world.serviceOptions('admin'))).address);
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', patient);
    await cluster.kill(server);
    await page.getByTestId('finding').filter({ hasText: 'not responding' }).getByRole('link').first().click(patient);

    await click(page.getByTestId('incident-guide').getByRole('link', { name: /^Replace / }));
    await reach(page, 'needsServer');
    await expect(replacement(page)).toContainText('ONLY_HERE', patient);
    await expectClean(page);
    await act({ page, cluster, server });
    await reach(page, 'done');
    await expect(page.getByTestId('cluster-state')).toContainText('Healthy', patient);

    await goTo(page, 'overview');
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy', patient);
    await expectEachOnce();
  });
}

async function serverWithOnlyReplica(cluster: Cluster): Promise<string> {
  await createStream(cluster, { name: 'ONLY_HERE', subjects: ['only'], num_replicas: 1 });
  const connection = await connectAs(cluster, 'app');
  await connection.jetstream().publish('only', 'body');
  await connection.close();
  return ((await askApp(cluster, 'STREAM.INFO.ONLY_HERE')) as { cluster: { leader: string } }).cluster.leader;
}
