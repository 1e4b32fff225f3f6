import { expect, type FrameLocator, type Page } from '@playwright/test';

type Scope = Page | FrameLocator;

export const searchBar = (scope: Scope) => scope.getByRole('combobox', { name: 'Search messages' });

/** Types into the search bar of the messages, and returns the option with that meaning. */
export async function offerFilter(scope: Scope, meaning: string, text: string) {
  await searchBar(scope).fill(text);
  return scope
    .getByRole('listbox')
    .getByRole('option')
    .filter({ has: scope.getByText(meaning, { exact: true }) });
}

export async function addFilter(scope: Scope, meaning: string, text: string): Promise<void> {
  await (await offerFilter(scope, meaning, text)).click();
  await expect(scope.getByRole('button', { name: `Remove ${meaning}` })).toBeVisible();
}

/** Opens the menu beside the search bar, and returns one of its items. */
export async function messagesMenuItem(scope: Scope, name: string | RegExp) {
  await scope.getByRole('button', { name: 'Save, replay or purge' }).click();
  return scope.getByRole('menuitem', { name });
}
