import { existsSync, writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';

/** Saves to `.cache/screenshots`, for review, and renews the documentation's picture of that name if it has one. */
export async function saveScreenshot(page: Page, name: string) {
  await page.evaluate(() => document.fonts.ready);
  await expect(page.locator('[data-fitting], [data-measuring]')).toHaveCount(0);
  await page.waitForFunction(() =>
    [...document.querySelectorAll('[data-testid="chart-plot"]')].every((plot) => {
      const { top, bottom } = plot.getBoundingClientRect();
      // Only those in view are drawn.
      return top > innerHeight - 80 || bottom < 120 || plot.querySelector('[data-drawn="true"]') !== null;
    }),
  );
  const picture = await page.screenshot({ path: `.cache/screenshots/${name}.png` });
  if (existsSync(`docs/screenshots/${name}.png`)) writeFileSync(`docs/screenshots/${name}.png`, picture);
}

export async function saveInBothThemes(page: Page, name: string) {
  for (const theme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await saveScreenshot(page, `${name}-${theme}`);
  }
}
