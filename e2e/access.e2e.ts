import { createStream } from '#testing/account-api.ts';
import { configuredAccounts } from '#testing/account-worlds.ts';
import { holderOf } from '#testing/monitoring.ts';
import { chooseAction } from './support/action-menu.ts';
import { expectClean } from './support/axe.ts';
import { goTo, pressEnter } from './support/console.ts';
import { logIn } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
const { accounts, system, of } = configuredAccounts();

test.beforeAll(async () => {
  world = await startWorld({ build: 'production', fill: false, accounts, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
  await createStream(world.cluster, { name: 'THREE', subjects: ['three.>'], num_replicas: 3 }, 'orders');
});
test.afterAll(() => world.dispose());

test('signing in to an account by keyboard, from an action that lacks access, makes the action work', async ({
  page,
}) => {
  if (of.ORDERS.kind !== 'password') throw new Error('this world has passwords');
  await logIn(page, world, system);
  await goTo(page, 'streams/ORDERS/THREE');
  await chooseAction(page, 'Step down leader…');
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('cannot reach the JetStream API of this account', { timeout: 15_000 });
  await expect(dialog.getByRole('link', { name: 'Import its API instead' })).toBeVisible();

  await pressEnter(page.getByRole('button', { name: 'Sign in to ORDERS…' }));
  await expect(dialog.getByLabel('User', { exact: true })).toBeFocused();
  await expectClean(page);
  await page.keyboard.type(of.ORDERS.user);
  await page.keyboard.press('Tab');
  await page.keyboard.type(`not ${of.ORDERS.password}`);
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('Authentication failed', { timeout: 15_000 });
  await dialog.getByLabel('Password').fill('');
  await page.keyboard.type(of.ORDERS.password);
  await page.keyboard.press('Enter');

  const before = await holderOf(world.cluster, 'ORDERS', 'THREE');
  await expect(dialog).toContainText('over the connection of account ORDERS');
  await pressEnter(dialog.getByRole('button', { name: `Step down ${before}` }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 15_000 });
  expect(await holderOf(world.cluster, 'ORDERS', 'THREE')).not.toBe(before);
  const kept = await page.evaluate(() =>
    JSON.stringify([Object.entries(localStorage), Object.entries(sessionStorage), location.href]),
  );
  expect(kept).not.toContain(of.ORDERS.password);

  await page.keyboard.press('Escape');
  await goTo(page, 'access?account=ORDERS');
  await expect(page.getByTestId('account-access')).toHaveAttribute('data-route', 'connection');
  await expect(page.locator('[data-testid="access-row"][data-account="ORDERS"]')).toHaveAttribute(
    'data-route',
    'connection',
  );
  await expectClean(page);
});

test('a user of another account is rejected, and the input is kept for correction', async ({ page }) => {
  if (of.IMPORTED.kind !== 'password') throw new Error('this world has passwords');
  await logIn(page, world, system);
  await goTo(page, 'access?account=ORDERS');
  const panel = page.getByTestId('account-access');
  await expect(panel).toContainText('ORDERS.$JS.API.INFO');
  await expect(panel).toContainText('to: "ORDERS.$JS.API.>"');
  await expectClean(page);
  await page.getByRole('button', { name: 'Sign in to ORDERS…' }).click();
  await panel.getByLabel('User', { exact: true }).fill(of.IMPORTED.user);
  await panel.getByLabel('Password').fill(of.IMPORTED.password);
  await panel.getByRole('button', { name: 'Connect' }).click();
  await expect(panel.getByRole('alert')).toContainText('belongs to account IMPORTED', { timeout: 15_000 });
  await expect(panel.getByLabel('User', { exact: true })).toHaveValue(of.IMPORTED.user);
  await panel.getByRole('button', { name: 'Cancel sign-in' }).click();
  await expect(page.getByTestId('account-access')).toHaveAttribute('data-route', 'none');
});
