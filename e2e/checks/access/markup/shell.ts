import type { Visit } from './visit.ts';
import { marked, textsOf } from './witness.ts';

/** Shows the texts in what the console has around its pages. */
export async function showShell({ page, witness, texts, main, go }: Visit) {
  for (const text of texts) {
    const node = marked(text, 'node');
    await go(['servers', node]);
    await witness.reads(text, 'documentTitle', () => page.title(), node);
    await witness.reads(text, 'breadcrumb', textsOf(page.getByRole('navigation', { name: 'Breadcrumb' })), node);
  }
  await go(['meta']);
  await witness.readsAll(texts, 'domain', textsOf(main.locator('header bdi')), (text) => text);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill(marked('', 'stream'));
  const options = textsOf(page.getByRole('dialog').getByRole('option'));
  await witness.readsAll(texts, 'paletteStream', options, (text) => marked(text, 'stream'));
  await witness.readsAll(texts, 'paletteAccount', options, (text) => marked(text, 'account'));
  await page.keyboard.press('Escape');
}
