import { waitFor } from '#scripts/cluster/wait.ts';
import { createStream } from '#testing/account-api.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { chooseAction } from './support/action-menu.ts';
import { goTo, openHealthy, streamRow } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

test.describe('deleting a stream', () => {
  let world: World;
  test.beforeAll(async () => {
    world = await startWorld({ fill: false });
    for (const name of ['PLAIN', 'GONE'])
      await createStream(world.cluster, { name, subjects: [`${name}.>`], num_replicas: 1 });
  });
  test.afterAll(() => world.dispose());

  test('requires typing its name, and is verified even if the only replica is on a failed server', async ({ page }) => {
    test.setTimeout(180_000);
    await openHealthy(page, world);
    const remove = async (name: string) => {
      await goTo(page, `streams/APP/${name}`);
      await chooseAction(page, 'Delete…');
      const dialog = page.getByRole('dialog');
      const confirm = dialog.getByRole('button', { name: `Delete ${name}` });
      await expect(confirm).toHaveAttribute('aria-disabled', 'true');
      await dialog.getByLabel('Confirmation').fill(name);
      await confirm.click();
      await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
      await page.keyboard.press('Escape');
    };
    await remove('PLAIN');
    const holder = [...(await sampleServers(world.cluster)).streams.get('APP/GONE')!.copies.keys()][0]!;
    await world.cluster.kill(holder);
    await goTo(page, 'streams');
    await expect(streamRow(page, 'APP', 'GONE')).toHaveAttribute('data-health', 'unreachable', { timeout: 30_000 });
    // The killed server may have been the meta leader.
    await world.cluster.waitForMetaLeader();
    await remove('GONE');
    await goTo(page, 'streams');
    await expect(streamRow(page, 'APP', 'GONE')).toHaveCount(0, { timeout: 30_000 });
    // The stream does not reappear when its server returns.
    await world.cluster.start(holder);
    await world.cluster.waitUntilHealthy();
    const streams = async () => [...(await sampleServers(world.cluster)).streams.keys()];
    await waitFor(async () => (await streams()).length === 0, { what: 'no stream' });
    await expect(streamRow(page, 'APP', 'GONE')).toHaveCount(0);
  });
});
