import type { Locator, Page } from '@playwright/test';
import { exportJson } from '#e2e/support/export.ts';

/** What a row or a page shows, by column id or by label. */
export type Shown = Readonly<Record<string, string>>;

/**
 * Runs in the browser. Reads each cell or labelled value as an operator would: the text, or the exact value on hover
 * where the text is rounded or an age.
 */
function read(roots: readonly Element[]): Shown[] {
  const exact = (element: Element) => {
    const hover = element.querySelector('[title]')?.getAttribute('title')?.split('\n')[0] ?? '';
    const text = /^[\d,]+( B)?$|^\d{4}-\d\d-\d\d /.test(hover) ? hover : element.textContent;
    // A count may be followed by its unit or its limit.
    return text
      .replaceAll(/\s+/g, ' ')
      .trim()
      .replace(/^([\d,]+)( B| of [\d,]+)?$/, (_, digits: string) => digits.replaceAll(',', ''));
  };
  const parts = (label: string, value: Element): [string, string][] => {
    const figure = value.cloneNode(true) as Element;
    const note = figure.querySelector('small');
    note?.remove();
    return [[label, exact(figure)], ...(note === null ? [] : [[`${label} note`, exact(note)] as [string, string]])];
  };
  return roots.map((root) =>
    Object.fromEntries<string>([
      ...[...root.querySelectorAll<HTMLElement>('[data-column]')].map(
        (cell) => [cell.dataset['column']!, exact(cell)] as const,
      ),
      ...[...root.querySelectorAll('dt')].flatMap((label) => parts(label.textContent, label.nextElementSibling!)),
      ['href', root.querySelector('a')?.getAttribute('href') ?? ''],
    ]),
  );
}

/** The rows of a list, by the address that each links to, from its account or server on. */
export async function shownRows(page: Page, testId: string): Promise<Readonly<Record<string, Shown>>> {
  const rows = await page.getByTestId(testId).evaluateAll(read);
  return Object.fromEntries(rows.map((row) => [row['href']!.split('/').slice(4).join('/'), row]));
}

/** The labelled values in some parts of a page. The first of a label counts. */
export async function shownValues(parts: Locator): Promise<Shown> {
  return Object.assign({}, ...(await parts.evaluateAll(read)).toReversed()) as Shown;
}

/** Chooses all columns of the page's table. */
export async function showAllColumns(page: Page): Promise<void> {
  const button = page.getByRole('button', { name: 'Columns' });
  await button.click();
  const boxes = page.getByRole('dialog').getByRole('checkbox');
  await boxes.first().waitFor();
  for (const box of await boxes.all()) await box.check();
  await page.keyboard.press('Escape');
}

/** The wanted rows of the table's JSON export. A row is named by the fields in `key`, joined by a slash. */
export async function exportedRows(page: Page, key: readonly string[], wanted: readonly string[]) {
  const named = (await exportJson(page)).rows.map((row): [string, Shown] => [
    key.map((field) => row[field]).join('/'),
    Object.fromEntries(Object.entries(row).map(([field, value]) => [field, String(value)])),
  ]);
  return Object.fromEntries(named.filter(([name]) => wanted.includes(name)));
}
