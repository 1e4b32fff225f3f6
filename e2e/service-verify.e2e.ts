import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { request } from '#scripts/cluster/request.ts';
import { ReplicaLab } from '#testing/findings/replica-lab.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, waitForOverview } from './support/console.ts';
import { startFrameService } from './support/frame-tokens.ts';
import { addressFor } from './support/people.ts';
import { clientUrl } from './support/service.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const patient = { timeout: 60_000 };

let world: World;
test.beforeEach(async () => {
  world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false, websocket: false });
});
test.afterEach(() => world.dispose());

/** The leader of ORDERS has a changed byte in message 7. */
async function prepare({ cluster }: World) {
  const lab = new ReplicaLab(cluster);
  await lab.create('ORDERS', 3);
  await lab.create('JOBS', 3, null, { retention: 'workqueue' });
  await lab.create('EVENTS', 3);
  for (let order = 1; order <= 9; order += 1)
    await request(cluster.server('n1').clientPort, cluster.logins.app, 'ORDERS.new', { order });
  await cluster.stop('n3');
  const block = join(lab.blocks('n3', 'ORDERS'), '1.blk');
  writeFileSync(block, readFileSync(block, 'latin1').replace('"order":7', '"order":0'), 'latin1');
  await cluster.start('n3');
  await cluster.waitUntilHealthy();
  await lab.lead('ORDERS', 'n3');
  return startFrameService({ urls: [clientUrl(cluster.server('n1'))], login: cluster.logins.admin });
}

test('a damaged leader is found, replaced, rebuilt and verified again', { tag: '@verify' }, async ({ page }) => {
  test.setTimeout(240_000);
  const dialog = page.getByRole('dialog');
  const press = (name: string | RegExp) => dialog.getByRole('button', { name }).click(patient);
  await page.goto(await addressFor(await prepare(world), 'operator', 'ann'));
  await waitForOverview(page);
  await goTo(page, 'streams');
  await expect(page.getByTestId('stream-row')).toHaveCount(3, patient);
  await page.getByRole('checkbox', { name: 'Select all matching rows' }).press('Space');
  await chooseAction(page, 'Verify replicas…');
  await press('Verify 3 streams');
  await expect(dialog).toContainText('1 equal, 1 different, 1 not verifiable', patient);
  await expect(dialog).toContainText('n3 lacks or cannot read 1 message: sequence 7.');
  await expect(dialog.getByRole('button', { name: 'Repair…' })).toHaveCount(0);
  await expectCleanInBothThemes(page);
  await page.keyboard.press('Escape');

  await goTo(page, 'streams/APP/ORDERS');
  await expect(page.getByTestId('verification')).toContainText('Last verified');
  await expect(page.getByText('The replica on n3 lacks messages.')).toBeVisible();
  await chooseAction(page, 'Scale…');
  await dialog.getByRole('combobox').selectOption('1');
  await expect(dialog).toContainText('The leader’s replica was not found intact.');
  await expect(dialog).toContainText('Make an intact replica the leader first.');
  await expectCleanInBothThemes(page, 'damaged-leader');
  await press(/^Make n[12] the leader…/);
  await press(/^Step down n3/);
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);
  await page.keyboard.press('Escape');
  await press('Repair…');
  await expect(dialog).toContainText('The replica on n3 is damaged');
  await press('Scale to R2');
  // The servers choose which follower stays.
  const lastResort = dialog.getByRole('button', { name: 'Scale to R1' });
  await expect(lastResort.or(dialog.getByText('The replicas have been replaced.'))).toBeVisible(patient);
  if (await lastResort.isVisible()) {
    await dialog.getByLabel('Confirmation').fill('ORDERS');
    await press('Scale to R1');
  }
  await expect(dialog).toContainText('The replicas have been replaced.', patient);
  await press('Verify replicas…');
  await press('Verify 1 stream');
  await expect(dialog).toContainText(/Replicas equal.*9 messages were compared/, patient);
});
