import { chooseAction } from '#e2e/support/action-menu.ts';
import { exportFile, exportJson } from '#e2e/support/export.ts';
import { expect } from '#e2e/support/test.ts';
import type { Visit } from './visit.ts';
import { marked } from './witness.ts';

/** A spreadsheet would run a cell that starts with `=` or `@`, also after a semicolon, so these get an apostrophe. */
const inCsv = (text: string) => text.replace(/(?<=^|;)(?=[=@])/g, "'").replaceAll('"', '""');

const inShell = (word: string) => `'${word.replaceAll("'", "'\\''")}'`;

/** Takes the texts out of the page: into files, and in a command on the clipboard. */
export async function showCopies({ page, witness, texts, main, go }: Visit) {
  await go(['streams']);
  await expect(main.getByTestId('stream-row')).toHaveCount(3 * texts.length + 1);
  const stream = (text: string) => marked(text, 'stream');
  const { rows } = await exportJson(page);
  await witness.readsAll(texts, 'jsonExport', () => rows.flatMap((row) => Object.values(row)), stream);
  const csv = await exportFile(page, 'CSV');
  await witness.readsAll(
    texts,
    'csvExport',
    () => csv.text,
    (text) => inCsv(stream(text)),
  );

  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  for (const text of texts) {
    await go(['streams', marked(text, 'account'), stream(text)]);
    await expect(main.getByTestId('stream-title')).toContainText(stream(text));
    await chooseAction(main, 'Back up…');
    await page.getByRole('dialog').getByRole('button', { name: 'Copy' }).first().click();
    await witness.reads(text, 'clipboard', clipboard, ` ${inShell(stream(text))} `);
    await page.keyboard.press('Escape');
  }
}
