import { test, type Page } from '@playwright/test';
import { expectCleanIn } from '#e2e/support/axe.ts';

/** Checks a page in both themes, and leaves its pictures among the test's results. */
export async function look(page: Page, name: string): Promise<void> {
  for (const theme of ['dark', 'light'] as const) {
    await expectCleanIn(theme, page, name);
    await page.screenshot({ path: test.info().outputPath(`${name}-${theme}.png`) });
  }
}
