import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ fill: false });
  await createStream(world.cluster, { name: 'LIVE', subjects: ['live'], num_replicas: 3 });
  await createStream(world.cluster, { name: 'STANDBY', mirror: { name: 'LIVE' } });
});
test.afterAll(() => world.dispose());

test('a purge whose count rises says so, and can then be confirmed while messages keep arriving', async ({ page }) => {
  const publish = () => publishAsApp(world.cluster, 'live', 'one', 'two', 'three');
  await publish();
  await openHealthy(page, world);
  await goTo(page, 'streams/APP/LIVE?action=purge');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Messages to purge').selectOption('keep');
  await expect(dialog).toContainText('Deletes 2 messages out of 3');
  await expect(dialog).toContainText('keep what they have: STANDBY');
  await expect(dialog).not.toContainText('The count is rising');

  await publish();
  await expect(dialog).toContainText('The count is rising');
  await dialog.getByLabel('Confirmation').fill('LIVE');
  await publish();
  await dialog.getByRole('button', { name: 'Purge LIVE' }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  expect(await askApp(world.cluster, 'STREAM.INFO.LIVE')).toMatchObject({ state: { messages: 1, first_seq: 9 } });
});
