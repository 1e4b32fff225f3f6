import { readFile, truncate, writeFile } from 'node:fs/promises';
import { createHash, randomBytes } from 'node:crypto';
import { headers } from 'nats.ws';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
  const outside = await connectAs(world.cluster, 'app');
  const keys = await askUntilAnswered('the bucket is created', () =>
    outside.jetstream().views.kv('settings', { history: 5, replicas: 3 }),
  );
  for (let number = 0; number < 300; number += 1) {
    await askUntilAnswered(`key.${number} is stored`, () => keys.put(`key.${number}`, `value ${number}`));
  }
  await outside.close();
  const subjects = ['$O.files.C.>', '$O.files.M.>'];
  await createStream(world.cluster, {
    name: 'OBJ_files',
    subjects,
    num_replicas: 3,
    discard: 'new',
    allow_rollup_hdrs: true,
    allow_direct: true,
  });
});
test.afterAll(() => world.dispose());

test('keys are found, written and purged, and writes by other clients appear', async ({ page }) => {
  await openDemo(page, world);
  await goTo(page, 'streams/APP/KV_settings');
  await page.getByRole('link', { name: 'Keys', exact: true }).click();
  await addConnection(page, 'APP', world.cluster.logins.app);
  await goTo(page, 'kv/APP/settings');
  const state = page.getByTestId('keys-state');
  await expect(state).toHaveAttribute('data-complete', 'true', { timeout: 15_000 });
  await expect(state).toHaveAttribute('data-count', '300');
  await page.keyboard.press('/');
  await page.keyboard.type('key.123');
  const row = page.getByTestId('key-row');
  await expect(row).toHaveCount(1);
  await expect(row).toContainText('value 123');
  await row.click();
  await expect(page.getByTestId('key-body')).toContainText('value 123');
  await expectCleanAtRest(page);

  // Another client writes first. The input is kept.
  await page.getByRole('button', { name: 'Write value…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Value (text)').fill('from here');
  const outside = await connectAs(world.cluster, 'app');
  const keys = await outside.jetstream().views.kv('settings');
  await keys.put('key.123', 'from elsewhere');
  await expect(page.getByTestId('key-body')).toContainText('from elsewhere');
  await dialog.getByRole('button', { name: 'Write', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('Another client has written this key first', {
    timeout: 15_000,
  });
  await expect(dialog.getByRole('table')).toContainText(/from elsewhere.*from here/);
  await expect(dialog.getByRole('button', { name: 'Edit theirs' })).toBeFocused();
  await expect(dialog.getByLabel('Value (text)')).toHaveValue('from here');
  await expectCleanAtRest(page);
  // Only the value that was shown is overwritten.
  await keys.put('key.123', 'and again');
  await dialog.getByRole('button', { name: 'Overwrite theirs' }).click();
  await expect(dialog.getByRole('table')).toContainText('and again', { timeout: 15_000 });
  await dialog.getByRole('button', { name: 'Overwrite theirs' }).click();
  await expect(dialog).toHaveCount(0, { timeout: 15_000 });
  await expect(page.getByTestId('key-body')).toContainText('from here');
  await expect(page.getByTestId('key-revision')).toHaveCount(4);
  // A follower may answer before it has applied the change.
  await expect.poll(async () => (await keys.get('key.123'))?.string()).toBe('from here');

  await page.getByTestId('key-revision').last().click();
  await expect(page.getByTestId('key-body')).toContainText(/value 123.*from here/);
  await expectCleanAtRest(page);
  await page.getByRole('button', { name: 'Restore…' }).click();
  await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
  await expect(page.getByTestId('key-revision')).toHaveCount(5, { timeout: 15_000 });
  await expect(row).toContainText('value 123');

  await page.getByRole('button', { name: 'Purge…' }).click();
  await dialog.getByLabel('Confirmation').fill('key.123');
  await dialog.getByRole('button', { name: 'Purge key' }).click();
  await expect(dialog).toHaveCount(0, { timeout: 15_000 });
  await expect(state).toHaveAttribute('data-count', '299');
  await expect.poll(async () => (await keys.get('key.123'))?.operation).toBe('PURGE');

  // The name of a removed key is free.
  await page.getByRole('button', { name: 'New key…' }).click();
  await dialog.getByLabel('Key', { exact: true }).fill('key.123');
  await dialog.getByRole('button', { name: 'Write', exact: true }).click();
  await expect(state).toHaveAttribute('data-count', '300', { timeout: 15_000 });

  // Keys that expire leave no marker.
  await createStream(world.cluster, { name: 'KV_leases', subjects: ['$KV.leases.>'], allow_msg_ttl: true });
  await goTo(page, 'kv/APP/leases');
  await expect(page.getByText('No keys')).toBeVisible({ timeout: 15_000 });
  for (const [key, ttl] of Object.entries({ short: '1s', long: '1h' })) {
    const own = headers();
    own.set('Nats-TTL', ttl);
    await outside.jetstream().publish(`$KV.leases.${key}`, 'held', { ...retryingPublishOptions, headers: own });
  }
  await expect(row).toHaveText([/^longheld.*(59 min|1 h)/], { timeout: 15_000 });

  // Nor does a purge of one subject.
  await outside.jetstream().publish('$KV.leases.purged', 'x');
  await expect(row).toHaveCount(2);
  await (await outside.jetstreamManager()).streams.purge('KV_leases', { filter: '$KV.leases.purged' });
  await expect(row).toHaveText([/^long/], { timeout: 60_000 });
  await outside.close();
});

test('a file is uploaded and downloaded unchanged', async ({ page }, info) => {
  const file = info.outputPath('random.bin');
  const content = randomBytes(5_000_000);
  await writeFile(file, content);
  await openDemo(page, world);
  await goTo(page, 'objects/APP/files');
  await addConnection(page, 'APP', world.cluster.logins.app);
  await page.getByRole('button', { name: 'Upload file…' }).click();
  const dialog = page.getByRole('dialog');
  // A sparse file that is never read.
  const huge = info.outputPath('huge.bin');
  await writeFile(huge, '');
  await truncate(huge, 512 * 1024 * 1024 + 1);
  await dialog.getByLabel('File').setInputFiles(huge);
  await expect(dialog.getByRole('alert')).toContainText('too large to download here');
  await dialog.getByLabel('File').setInputFiles(file);
  await expect(dialog.getByRole('alert')).toHaveCount(0);
  await expectCleanAtRest(page);
  await dialog.getByRole('button', { name: 'Upload', exact: true }).click();
  await expect(page.getByTestId('upload-state')).toHaveAttribute('data-state', 'done', { timeout: 60_000 });
  const row = page.getByTestId('object-row');
  await expect(row).toHaveAttribute('data-size', String(content.length), { timeout: 15_000 });
  await row.click();
  await expectCleanAtRest(page);
  const downloading = page.waitForEvent('download', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Download', exact: true }).click();
  const saved = await (await downloading).path();
  const digest = (bytes: Uint8Array) => createHash('sha256').update(bytes).digest('hex');
  expect(digest(await readFile(saved))).toBe(digest(content));
  await expect(page.getByTestId('download-state')).toHaveAttribute('data-state', 'done');
  await page.getByRole('button', { name: 'Delete…' }).click();
  await dialog.getByLabel('Confirmation').fill('random.bin');
  await dialog.getByRole('button', { name: 'Delete object' }).click();
  await expect(row).toHaveCount(0, { timeout: 15_000 });
});

test('hostile data in an object store or bucket is shown as harmless text', async ({ page }) => {
  const outside = await connectAs(world.cluster, 'app');
  const send = (subject: string, body: unknown) =>
    outside
      .jetstream()
      .publish(subject, typeof body === 'string' ? body : JSON.stringify(body), retryingPublishOptions);
  const entry = (name: string) =>
    Buffer.from(name)
      .toString('base64url')
      .padEnd(4 * Math.ceil(name.length / 3), '=');
  const name = '<img src=x onerror=alert(1)>';
  const metadata = {
    '<b>owner</b>': '\u202egnp.exe',
    ...Object.fromEntries(Array.from({ length: 300 }, (_, at) => [`k${at}`, 'v'])),
  };
  await send(`$O.files.M.${entry(name)}`, { name, nuid: 'n1', size: 9e15, chunks: 1, digest: 'SHA-256=x', metadata });
  await send('$O.files.M.broken', '{"name":');
  await send(`$O.files.M.${entry('least')}`, { name: 'least', nuid: 'n2', size: -1 });
  await send(`$O.files.M.${entry('all')}`, { name: 'all', nuid: '>', size: 1 });
  await send('$KV.settings.hostile.<script>alert(1)</script>', 'x');
  await send(`$KV.settings.hostile.${'k'.repeat(3500)}`, 'x');

  page.on('dialog', () => expect(false, 'no injected script runs').toBe(true));
  await openDemo(page, world);
  await goTo(page, 'objects/APP/files');
  await addConnection(page, 'APP', world.cluster.logins.app);
  await expect(page.getByTestId('objects-unreadable')).toHaveAttribute('data-count', '3', { timeout: 15_000 });
  const row = page.getByTestId('object-row');
  await expect(row).toHaveCount(1);
  await expect(row).toContainText(name);
  await row.click();
  const panel = page.getByTestId('object-panel');
  await expect(panel).toContainText('<b>owner</b>');
  await expect(panel).toContainText('\\u202egnp.exe');
  await expect(panel).toContainText('201 more metadata and header entries');
  await expectCleanAtRest(page);
  await page.getByRole('button', { name: 'Download', exact: true }).click();
  await expect(page.getByTestId('download-state')).toHaveAttribute('data-state', 'failed', { timeout: 30_000 });

  await goTo(page, 'kv/APP/settings?watch=hostile.%3E');
  await expect(page.getByTestId('keys-state')).toHaveAttribute('data-count', '2', { timeout: 15_000 });
  const key = page.getByTestId('key-row').filter({ hasText: '<script>alert(1)</script>' });
  await key.click();
  await expect(page.getByRole('heading', { name: 'hostile.<script>alert(1)</script>' })).toBeVisible();
  // Nothing is wider than the window.
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByTestId('key-panel').getByRole('button', { name: 'Close' }).click();
  await page.getByTestId('key-row').filter({ hasText: 'kkkk' }).click();
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(width).toBeLessThanOrEqual(390);
  await outside.close();
});
