import { expect, type Page } from '@playwright/test';
import type { Credentials } from '#domain/session/access/credentials.ts';
import { waitForOverview } from './console.ts';
import type { World } from './world.ts';

/** Narrows credentials to a user and password, or throws. */
export function passwordOf(login: Credentials) {
  if (login.kind !== 'password') throw new Error('this world has passwords');
  return login;
}

interface LogInOptions {
  /** Defaults to those of all servers. */
  readonly urls?: readonly string[];
  /** The content of the installation's `config.json`. */
  readonly config?: object;
}

/** Signs in as a system account user on the connect page. */
export async function logIn(page: Page, world: World, login: Credentials, { urls, config }: LogInOptions = {}) {
  const { user, password } = passwordOf(login);
  if (config !== undefined) await page.route('**/config.json', (route) => route.fulfill({ json: config }));
  await page.goto(world.url);
  await page.getByLabel('Servers').fill((urls ?? world.cluster.servers.map(({ wsUrl }) => wsUrl)).join('\n'));
  await page.getByLabel('User', { exact: true }).fill(user);
  await page.getByLabel('Password').fill(password);
  await page.getByRole('button', { name: 'Connect' }).click();
  await waitForOverview(page);
}

/** Signs in to an account wherever the page offers it. */
export async function addConnection(
  page: Page,
  account: string,
  { user, password }: { readonly user: string; readonly password: string },
) {
  await page.getByRole('button', { name: `Sign in to ${account}…` }).click();
  const form = page.getByRole('form', { name: `Sign in to ${account}` });
  await form.getByLabel('User', { exact: true }).fill(user);
  await form.getByLabel('Password').fill(password);
  await form.getByRole('button', { name: 'Connect' }).click();
  await expect(form).toHaveCount(0);
}
