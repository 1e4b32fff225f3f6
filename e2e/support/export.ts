import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';

export interface ExportedTable {
  readonly partial: boolean;
  readonly stale: boolean;
  readonly rows: readonly Readonly<Record<string, string | number | boolean | null>>[];
}

/** Saves the one table of the page, or of the panel `within`. */
export async function exportFile(page: Page, format: 'CSV' | 'JSON', within: Locator | Page = page) {
  await within.getByRole('button', { name: 'Export', exact: true }).click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: `Save as ${format}` }).click(),
  ]);
  return { name: download.suggestedFilename(), text: await readFile(await download.path(), 'utf8') };
}

export async function exportJson(page: Page, within?: Locator): Promise<ExportedTable> {
  return JSON.parse((await exportFile(page, 'JSON', within)).text) as ExportedTable;
}
