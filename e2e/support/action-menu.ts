import { expect, type FrameLocator, type Locator, type Page } from '@playwright/test';

type Scope = Page | FrameLocator | Locator;

export const actionsButton = (scope: Scope): Locator => scope.getByRole('button', { name: 'Actions', exact: true });

/** Chooses from the Actions menu of the stream or consumer on screen, by keyboard. Waits until it is offered. */
export async function chooseAction(scope: Scope, name: string, options: { readonly timeout?: number } = {}) {
  await actionsButton(scope).press('Enter', options);
  await expect(scope.getByRole('menu').locator(':focus')).toHaveCount(1);
  await scope.getByRole('menuitem', { name }).press('Enter', options);
}

/** The labels of the actions in the page's header: the visible ones, then those in the menu. */
export async function offeredActions(scope: Scope): Promise<readonly string[]> {
  const header = scope.getByRole('main').locator('header').first();
  const visible = await header.locator('a, button').filter({ hasText: /…$/ }).allTextContents();
  if ((await actionsButton(header).count()) === 0) return visible;
  await actionsButton(header).press('Enter');
  const focused = header.getByRole('menu').locator(':focus');
  await expect(focused).toHaveCount(1);
  const inMenu = await header.getByRole('menuitem').allTextContents();
  await focused.press('Escape');
  return [...visible, ...inMenu];
}

export async function openStreamTab(scope: Scope, name: string) {
  await scope.getByRole('navigation', { name: 'Stream', exact: true }).getByRole('link', { name }).click();
}

/** Chooses from the menu of the open incident guide. */
export async function chooseTriage(within: Scope, name: string) {
  await within.getByRole('button', { name: 'Triage' }).click();
  await within.getByRole('menuitem', { name }).click();
}
