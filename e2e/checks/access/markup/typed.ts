import { recordedBackup } from '#testing/backups.ts';
import { saveExpected } from '#e2e/support/console.ts';
import { createWall } from '#e2e/support/walls.ts';
import type { Visit } from './visit.ts';
import { attributesOf, marked, textsOf } from './witness.ts';

/** Shows the texts in what users type, paste, save or open, and then see again. */
export async function showTyped(visit: Visit) {
  await showKept(visit);
  await showImported(visit);
}

async function showKept({ witness, texts, service, main, go }: Visit) {
  await go(['expected']);
  await saveExpected(main);
  const saved = textsOf(main.getByTestId('expected-row'));
  await witness.readsAll(texts, 'expectedAsset', saved, (text) => marked(text, 'stream'));

  for (const text of texts) await createWall(service, { name: marked(text, 'wallName') });
  await go(['walls']);
  const walls = main.getByTestId('wall-row');
  await witness.readsAll(texts, 'wallName', textsOf(walls));
  const labels = attributesOf(walls.getByRole('group'), 'aria-label');
  await witness.readsAll(texts, 'ariaLabel', labels, (text) => marked(text, 'wallName'));
}

async function showImported({ witness, texts, main, go }: Visit) {
  await go(['create', 'stream'], { account: 'APP', step: 'start' });
  const paste = main.getByTestId('wizard-paste');
  for (const text of texts) {
    const config = { name: marked(text, 'pastedName'), subjects: ['pasted'], [text]: 1 };
    await paste.getByLabel('JSON', { exact: true }).fill(JSON.stringify(config));
    await witness.sees(text, paste, 'pastedName');
    await witness.reads(text, 'pastedField', textsOf(paste.locator('p')), `: ${text}`);
  }

  await go(['restore'], { account: 'APP' });
  const { reply, data } = recordedBackup('2.10.27');
  const { config, state } = reply as { config: object; state: object };
  const file = (name: string, content: string | Uint8Array) => ({ name, mimeType: '', buffer: Buffer.from(content) });
  const files = main.getByTestId('restore-file');
  for (const text of texts) {
    await files.locator('input').setInputFiles(file(marked(text, 'fileName'), 'none'));
    await witness.sees(text, files, 'fileName');
    const named = { ...config, name: marked(text, 'backupName'), subjects: [marked(text, 'backupSubject')] };
    await files
      .locator('input')
      .setInputFiles([file('backup.json', JSON.stringify({ config: named, state })), file('stream.tar.s2', data)]);
    await witness.sees(text, main.getByTestId('restore-holds'), 'backupName', 'backupSubject');
  }
}
