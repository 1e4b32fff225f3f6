import { expect, type Page } from '@playwright/test';
import { goTo } from '#e2e/support/console.ts';
import { screens } from '#e2e/support/screens.ts';

/** Collects uncaught errors, console errors and violations of the Content Security Policy. */
export async function collectErrors(page: Page): Promise<readonly string[]> {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(`${message.text()} (${message.location().url})`);
  });
  await page.addInitScript(() => {
    document.addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) => {
      reportError(new Error(`${violatedDirective} forbids ${blockedURI}`));
    });
  });
  return errors;
}

/** Visits every route of the console, which must be signed in to ORDERS and APP. */
export async function visitEveryScreen(page: Page): Promise<void> {
  for (const [path, selector] of screens) {
    // Screens share selectors, so the previous one must be gone first.
    await goTo(page, 'no-such-screen');
    await expect(page.locator(selector)).toHaveCount(0);
    await goTo(page, path);
    await expect(page.locator(selector).first(), path).toBeVisible();
  }
}
