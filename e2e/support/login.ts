import { expect, type Page } from '@playwright/test';
import type { Credentials } from '../../src/domain/session/access/credentials';
import type { World } from './world';

/** Narrows credentials to a user and password, or throws. */
export function passwordOf(login: Credentials) {
  if (login.kind !== 'password') throw new Error('this world has passwords');
  return login;
}

/** Signs in on the connect page as a system account user, optionally with other server URLs. */
export async function logIn(
  page: Page,
  world: Pick<World, 'url' | 'cluster'>,
  login: Credentials,
  urls = world.cluster.servers.map(({ wsUrl }) => wsUrl),
) {
  const { user, password } = passwordOf(login);
  await page.goto(world.url);
  await page.getByLabel('Servers').fill(urls.join('\n'));
  await page.getByLabel('User', { exact: true }).fill(user);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Connect' }).click();
  await expect(page.getByTestId('overview-sentence')).toBeVisible({ timeout: 20_000 });
}

/** Signs in to an account on the Account access page. */
export async function addConnection(
  page: Page,
  account: string,
  { user, password }: { readonly user: string; readonly password: string },
) {
  await page.getByRole('button', { name: `Sign in to ${account}…` }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('User', { exact: true }).fill(user);
  await dialog.getByLabel('Password').fill(password);
  await dialog.getByRole('button', { name: 'Connect' }).click();
  await expect(page.getByTestId('account-access')).toHaveAttribute('data-route', 'connection', { timeout: 15_000 });
}
