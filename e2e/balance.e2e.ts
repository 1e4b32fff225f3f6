import { second, workClient, type WorkClient } from '#testing/findings/work-client.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const polled = { timeout: 60_000 };

let world: World;
let app: WorkClient;

test.beforeEach(async () => {
  world = await startWorld();
  app = await workClient(world.cluster, 3);
});
test.afterEach(async () => {
  await app.close();
  await world.dispose();
});

test('both pages account for a work queue that loses jobs in three ways', { tag: '@verify' }, async ({ page }) => {
  test.setTimeout(240_000);
  const line = (name: string) => page.getByTestId(`balance-${name}`);
  await app.stream('CHORES', { subjects: ['chores.>'], retention: 'workqueue', max_msgs_per_subject: 20 });
  await app.consumer('CHORES', { filter_subject: 'chores.a', ack_wait: second });
  await app.publish('chores.b', 7);
  await app.publish('chores.a', 20);
  await openHealthy(page, world);
  await goTo(page, 'streams/APP/CHORES');
  await expect(line('unreachable')).toHaveText('7', polled);

  await app.publish('chores.a', 20);
  // On a replica, the seven might have been acknowledged ones that it removed late.
  await expect(line('discarded')).toHaveText('13 to 20', polled);
  app.pull('CHORES', 20, () => undefined);
  await expect(line('unheld')).toHaveText('20', polled);
  await expectCleanInBothThemes(page, 'balance-stream');

  await page.getByRole('link', { name: 'worker' }).first().click();
  await expect(page.getByTestId('consumer-title')).toBeVisible();
  await app.publish('chores.a', 5);
  await expect(line('failed')).toHaveText(/^5/, polled);
  await expectCleanInBothThemes(page, 'balance-consumer');

  await goTo(page, 'overview');
  await expect(page.getByText('has lost messages to a stream limit').first()).toBeVisible(polled);
  await expectCleanInBothThemes(page, 'balance-finding');
});
