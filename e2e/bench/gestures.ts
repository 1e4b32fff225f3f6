import type { Page } from '@playwright/test';

/** Not `expect`, whose own searches of the page would be the longest tasks. */
export const shows = (page: Page, selector: string) =>
  page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, {
    polling: 100,
    timeout: 90_000,
  });

export async function sortBy(page: Page, ...headers: readonly string[]) {
  for (const name of headers) {
    const header = page.locator('[role="columnheader"]').filter({ hasText: new RegExp(`^${name}$`) });
    await header.locator('button').click({ timeout: 15_000 });
    await shows(page, `[role="columnheader"]:nth-child(${await header.evaluate(placeOf)})[aria-sort$="scending"]`);
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  }
}

const placeOf = (element: Element) => [...element.parentElement!.children].indexOf(element) + 1;

export async function scroll(page: Page) {
  await page.locator('[role="grid"]').first().hover();
  for (let turn = 0; turn < 20; turn += 1) {
    await page.mouse.wheel(0, 300);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
}
