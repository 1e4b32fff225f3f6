import { workClient, type WorkClient } from '#testing/findings/work-client.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { openHealthy } from './support/console.ts';
import { actorName } from './support/mode.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const settled = { timeout: 90_000 };

let world: World;
let app: WorkClient;
test.beforeAll(async () => {
  world = await startWorld();
  app = await workClient(world.cluster, 1);
});
test.afterAll(async () => {
  await app.connection.close();
  await world.dispose();
});

test(
  'a semaphore is marked as intended, which holds when it is full again',
  { tag: '@verify' },
  async ({ page, context }) => {
    test.setTimeout(300_000);
    const fill = () => Promise.all([1, 2, 3].map(() => app.request('LOCKS', '')));
    await app.stream('LOCKS', { max_msgs: 3, discard: 'new' });
    await fill();
    await openHealthy(page, world);
    await page.getByTestId('finding').getByRole('link', { name: /LOCKS/ }).click(settled);
    const guide = page.getByTestId('incident-guide');
    await guide.getByRole('button', { name: 'This is intended' }).click();
    await expect(guide).toContainText(new RegExp(`Marked as intended .* by ${actorName()}`));
    await app.api('STREAM.PURGE.LOCKS');
    await expect(guide).toHaveAttribute('data-phase', 'resolved', settled);
    await fill();
    await expect(guide).toHaveAttribute('data-phase', 'open', settled);
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy');
    await page.getByText('Intended (1)').click();
    await expectCleanInBothThemes(page);

    const other = await context.newPage();
    await openHealthy(other, world);
    await other.getByText('Intended (1)').click();
    await other.getByTestId('intent').getByRole('button', { name: 'No longer intended' }).click();
    await expect(other.getByTestId('finding')).toHaveText([/LOCKS/], settled);
  },
);
