import { request } from '#scripts/cluster/request.ts';
import { chooseAction } from './support/action-menu.ts';
import { goTo } from './support/console.ts';
import { logIn } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld } from './support/world.ts';

test('an ordinary user sees and manages its account', async ({ page }) => {
  const world = await startWorld({ names: ['n1', 'n2', 'n3'], fill: false });
  try {
    const { cluster } = world;
    const { app } = cluster.logins;
    const { clientPort } = cluster.server('n1');
    await cluster.waitUntilHealthy();
    await request(clientPort, app, '$JS.API.STREAM.CREATE.S', { name: 'S', num_replicas: 3 });
    await logIn(page, world, { kind: 'password', ...app });
    await expect(page.getByTestId('coverage')).toContainText('Covers the account APP only');
    await goTo(page, 'streams/APP/S');
    await chooseAction(page, 'Step down leader…');
    const dialog = page.getByRole('dialog');
    await expect(dialog).toContainText('These checks rest on the leader’s report.');
    await dialog.getByRole('button', { name: /^Step down n\d/ }).click();
    await expect(dialog.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
    await page.keyboard.press('Escape');
    await goTo(page, 'meta');
    await page.getByRole('link', { name: 'Get more access' }).click();
    await expect(page.getByRole('heading', { name: 'More access' })).toBeVisible();
  } finally {
    await world.dispose();
  }
});
