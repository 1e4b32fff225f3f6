import type { Page } from '@playwright/test';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
});
test.afterAll(() => world.dispose());

const shapes = {
  PLAIN: { name: 'PLAIN', subjects: ['plain.>', 'plain'] },
  KV_keys: { name: 'KV_keys', subjects: ['$KV.keys.>'], max_msgs_per_subject: 1 },
  OBJ_files: { name: 'OBJ_files', subjects: ['$O.files.C.>', '$O.files.M.>'] },
};
type Name = keyof typeof shapes;

const make = (name: Name) =>
  createStream(world.cluster, { ...shapes[name], num_replicas: 3, allow_direct: true, allow_rollup_hdrs: true });
const remove = (name: Name) => askApp(world.cluster, `STREAM.DELETE.${name}`);
const publish = (subject: string, ...bodies: readonly string[]) => publishAsApp(world.cluster, subject, ...bodies);

const gone = (page: Page) => page.getByTestId('stream-gone');

/** Deletes the stream while one of its pages is open, runs a check, then re-creates the stream. */
async function deletedWhileOpen(page: Page, name: Name, meanwhile: () => Promise<void>, then: () => Promise<void>) {
  await expect(gone(page)).toHaveCount(0, { timeout: 20_000 });
  await remove(name);
  // Conclave waits for any server that missed a poll, because it may still have the stream.
  await expect(gone(page)).toBeVisible({ timeout: 60_000 });
  await meanwhile();
  await make(name);
  await then();
  await expect(gone(page)).toHaveCount(0, { timeout: 20_000 });
}

test(
  'a stream deleted while one of its pages is open is reported as not found, and the input is kept',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(360_000);
    for (const name of ['PLAIN', 'KV_keys', 'OBJ_files'] as const) await make(name);
    await publish('plain', 'one', 'two', 'three');
    await publish('$KV.keys.a', '1');
    await openDemo(page, world);
    await goTo(page, 'streams/APP/PLAIN/publish');
    await addConnection(page, 'APP', world.cluster.logins.app);

    await goTo(page, 'streams/APP/PLAIN/messages');
    const messages = page.getByTestId('message-row');
    await expect(messages).toHaveCount(3, { timeout: 15_000 });
    await deletedWhileOpen(
      page,
      'PLAIN',
      () => expect(messages).toHaveCount(3),
      () => publish('plain', 'of another stream'),
    );
    // The list now belongs to the new stream. It may have loaded before the publish, so refresh it.
    await expect(messages).not.toHaveCount(3, { timeout: 20_000 });
    await page.getByRole('button', { name: 'Refresh' }).click();
    await expect(messages).toHaveCount(1, { timeout: 20_000 });

    await goTo(page, 'streams/APP/PLAIN/subjects');
    const subjects = page.getByTestId('subject-row');
    await expect(subjects).toHaveCount(1, { timeout: 15_000 });
    await deletedWhileOpen(
      page,
      'PLAIN',
      () => expect(subjects).toHaveCount(1),
      () => publish('plain.b', 'x'),
    );
    await page.getByRole('button', { name: 'Refresh' }).click();
    await expect(subjects).toHaveCount(1, { timeout: 20_000 });

    await goTo(page, 'streams/APP/PLAIN/publish');
    const body = page.getByLabel('Body', { exact: true });
    const answer = page.getByTestId('publish-answer').first();
    await page.getByLabel('Subject', { exact: true }).fill('plain.draft');
    await body.fill('typed before it was gone');
    await deletedWhileOpen(
      page,
      'PLAIN',
      async () => {
        await page.getByTestId('publish-send').click();
        await expect(answer).toHaveAttribute('data-state', 'failed', { timeout: 15_000 });
      },
      () => Promise.resolve(),
    );
    await expect(body).toHaveValue('typed before it was gone');
    await page.getByTestId('publish-send').click();
    await expect(answer).toContainText('Stored in PLAIN as sequence 1', { timeout: 15_000 });

    await goTo(page, 'kv/APP/keys');
    const keys = page.getByTestId('keys-state');
    await expect(keys).toHaveAttribute('data-count', '1', { timeout: 15_000 });
    await page.getByRole('button', { name: 'New key…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Key', { exact: true }).fill('b');
    await dialog.getByLabel('Value (text)').fill('typed before it was gone');
    await deletedWhileOpen(
      page,
      'KV_keys',
      async () => {
        await dialog.getByRole('button', { name: 'Write', exact: true }).click();
        await expect(dialog.getByRole('alert')).toBeVisible({ timeout: 15_000 });
        await expect(dialog.getByLabel('Value (text)')).toHaveValue('typed before it was gone');
      },
      () => Promise.resolve(),
    );
    await dialog.getByRole('button', { name: 'Write', exact: true }).click();
    await expect(dialog).toHaveCount(0, { timeout: 15_000 });
    await expect(keys).toHaveAttribute('data-count', '1', { timeout: 20_000 });
    await expect(page.getByTestId('key-row')).toHaveAttribute('data-key', 'b');

    await goTo(page, 'objects/APP/files');
    const upload = page.getByRole('button', { name: 'Upload file…' });
    await upload.click();
    await dialog
      .getByLabel('File')
      .setInputFiles({ name: '漢字.txt', mimeType: 'text/plain', buffer: Buffer.from('x') });
    await deletedWhileOpen(
      page,
      'OBJ_files',
      () => expect(dialog.getByLabel('Name')).toHaveValue('漢字.txt'),
      () => Promise.resolve(),
    );
    await dialog.getByRole('button', { name: 'Upload', exact: true }).click();
    await expect(page.getByTestId('upload-state')).toHaveAttribute('data-state', 'done', { timeout: 30_000 });
    await expect(page.getByTestId('object-row')).toContainText('漢字.txt', { timeout: 15_000 });
  },
);
