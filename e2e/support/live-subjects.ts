import { expect, type Page } from '@playwright/test';

/** Opens the palette, types a query, and takes the entry with this text. */
export async function openFromPalette(page: Page, query: string, entry: string) {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(query);
  await page.getByRole('dialog').getByRole('option', { name: entry }).first().click();
}

export async function startWatching(page: Page) {
  await page.getByRole('button', { name: 'Start watching' }).click();
  await expect(page.getByTestId('watch-status')).toHaveAttribute('data-state', 'running');
}

/** The figures above a watch's list, read at one moment. Those that are not shown are 0. */
export async function watchCounts(page: Page) {
  const figures = await page
    .locator('[data-testid="watch-counts"] [data-count]')
    .evaluateAll((items) => items.map(({ dataset }) => [dataset['count']!, Number(dataset['value'])] as const));
  return { received: 0, shown: 0, filtered: 0, dropped: 0, displaced: 0, withheld: 0, ...Object.fromEntries(figures) };
}
