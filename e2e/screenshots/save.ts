import { expect, type Page } from '@playwright/test';

/** Both go to `.cache/screenshots`, for review. The documentation keeps those whose name matches `documented`. */
export async function saveInBothThemes(page: Page, name: string, documented: RegExp) {
  for (const theme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await page.evaluate(() => document.fonts.ready);
    const file = `${name}-${theme}`;
    await page.screenshot({ path: `.cache/screenshots/${file}.png` });
    if (documented.test(file)) await page.screenshot({ path: `docs/screenshots/${file}.png` });
  }
}
