import { expectClean } from './support/axe.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
test.beforeEach(async () => {
  world = await startWorld();
});
test.afterEach(() => world.dispose());

test('mirrors and sources are shown at both ends and link to each other', { tag: '@verify' }, async ({ page }) => {
  await openHealthy(page, world, 'streams/ORDERS/ORDERS_ALL');
  const feeds = page.getByTestId('feed-row');
  await expect(feeds).toHaveCount(3);
  await expect(page.locator('[data-testid="feed-row"][data-way="into"][data-state="even"]')).toHaveCount(3, {
    timeout: 20_000,
  });
  await expect(page.getByRole('img', { name: /mirrors and sources: 3 upstream/ })).toBeVisible();
  await expectClean(page);
  await feeds.filter({ hasText: 'ORDERS_1' }).click();
  await expect(page).toHaveURL(/streams\/ORDERS\/ORDERS_1/);
  await expect(feeds).toHaveCount(1);
  await expect(feeds).toHaveAttribute('data-way', 'outOf');
  await expect(feeds).toContainText('ORDERS_ALL');
  await goTo(page, 'streams/ORDERS/ORDERS');
  await expect(feeds).toContainText('ORDERS_MIRROR');
});
