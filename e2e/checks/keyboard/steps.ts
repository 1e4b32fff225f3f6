import { expect, type Locator, type Page } from '@playwright/test';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { actionsButton } from '#e2e/support/action-menu.ts';
import type { World } from '#e2e/support/world.ts';
import { patient } from './journey.ts';
import type { Keys } from './keys.ts';

export const button = (scope: Page | Locator, name: string | RegExp) =>
  scope.getByRole('button', { name, exact: true });
export const link = (scope: Page | Locator, name: string | RegExp) => scope.getByRole('link', { name, exact: true });
export const field = (scope: Page | Locator, label: string) => scope.getByLabel(label, { exact: true });
export const dialog = (page: Page) => page.getByRole('dialog');

/** Creates an R3 stream in account APP, whose subject is its name. */
export async function givenStream({ cluster }: World, name: string, ...bodies: readonly string[]) {
  await createStream(cluster, { name, subjects: [name], num_replicas: 3 });
  await publishAsApp(cluster, name, ...bodies);
}

export const streamInfo = ({ cluster }: World, name: string) => askApp(cluster, `STREAM.INFO.${name}`);

export async function openStream(page: Page, keys: Keys, name: string) {
  await keys.jump(name, new RegExp(`^${name}stream`));
  await expect(page.getByTestId('stream-title')).toContainText(name);
}

export async function openTab(page: Page, keys: Keys, name: string) {
  const tab = page.getByRole('navigation', { name: 'Stream', exact: true }).getByRole('link', { name });
  await keys.activate(tab);
  await expect(tab).toHaveAttribute('aria-current', 'page');
}

export async function chooseFromMenu(page: Page, keys: Keys, name: string) {
  await keys.activate(actionsButton(page));
  const items = page.getByRole('menuitem');
  await expect(items.first()).toBeFocused();
  if ((await items.last().textContent()) === name) await keys.press('End');
  await keys.activate(items.filter({ hasText: name }));
}

export const expectVerified = (page: Page) =>
  expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);

/** Sends the command of the open action panel, and closes the panel once the outcome is verified. */
export async function confirm(page: Page, keys: Keys, name: string | RegExp, typed?: string) {
  if (typed !== undefined) await keys.fill(field(dialog(page), 'Confirmation'), typed);
  await keys.activate(button(dialog(page), name));
  await expectVerified(page);
  await keys.press('Escape');
  await expect(dialog(page)).toBeHidden();
}

/** Publishing, fetching and keys need a user of the account. */
export async function signInToApp(page: Page, keys: Keys, { cluster }: World) {
  await keys.activate(button(page, 'Sign in to APP…'));
  await keys.fill(field(page, 'User'), cluster.logins.app.user);
  await keys.fill(field(page, 'Password'), cluster.logins.app.password);
  await keys.press('Enter');
  await expect(page.getByTestId('needs-connection')).toHaveCount(0);
}
