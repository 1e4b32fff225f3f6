import { addConnection } from './support/login.ts';
import { readFile } from 'node:fs/promises';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { chooseAction, offeredActions } from './support/action-menu.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
/** More than 20 MB of incompressible data in total. */
const [count, size] = [50, 500_000];

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
  await createStream(world.cluster, { name: 'SHELF', subjects: ['SHELF.>'], num_replicas: 3 });
  const outside = await connectAs(world.cluster, 'app');
  const body = () => {
    const bytes = new Uint8Array(size);
    for (let at = 0; at < size; at += 65_536) crypto.getRandomValues(bytes.subarray(at, at + 65_536));
    return bytes;
  };
  for (let sent = 0; sent < count; sent += 1) {
    await outside.jetstream().publish(`SHELF.${String(sent % 3)}`, body(), retryingPublishOptions);
  }
  const manager = await outside.jetstreamManager();
  await manager.streams.deleteMessage('SHELF', 7);
  await askApp(world.cluster, 'CONSUMER.CREATE.SHELF.reader', {
    stream_name: 'SHELF',
    config: { name: 'reader', durable_name: 'reader', ack_policy: 'explicit' },
  });
  await outside.close();
});
test.afterAll(() => world.dispose());

test('a stream is backed up to a file and restored; stopping either leaves nothing behind', async ({ page }, info) => {
  test.setTimeout(240_000);
  await openDemo(page, world);
  await goTo(page, 'streams/APP/SHELF');
  await chooseAction(page, 'Back up…');
  const dialog = page.getByRole('dialog');
  // Without an account connection, the dialog shows the nats CLI commands.
  await expect(dialog).toContainText('backup stream SHELF');
  await expectCleanAtRest(page);
  await addConnection(page, 'APP', world.cluster.logins.app);

  await expect(dialog).toContainText('49 messages', { timeout: 15_000 });
  await expectCleanAtRest(page);

  // Throttle the browser so that the transfer can be observed and stopped.
  const throttled = await page.context().newCDPSession(page);
  const slow = { offline: false, latency: 0, downloadThroughput: 3_000_000, uploadThroughput: 3_000_000 };
  await throttled.send('Network.enable');
  await throttled.send('Network.emulateNetworkConditions', slow);
  const state = dialog.getByTestId('backup-state');
  await dialog.getByRole('button', { name: 'Back up', exact: true }).click();
  await dialog.getByRole('button', { name: 'Stop' }).click();
  await expect(state).toHaveAttribute('data-state', 'stopped', { timeout: 30_000 });
  await expect(dialog.getByRole('alert')).toContainText('Nothing was saved');

  const download = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Back up again' }).click();
  await expect(state).toContainText('of about 23', { timeout: 30_000 });
  const file = await download;
  await expect(state).toHaveAttribute('data-state', 'done', { timeout: 60_000 });
  await expect(state).toContainText('49 messages · 1 consumer');
  expect(file.suggestedFilename()).toMatch(/^SHELF-\d{8}T\d{6}Z\.tar$/);
  const path = info.outputPath('shelf.tar');
  await file.saveAs(path);
  expect((await readFile(path)).byteLength).toBeGreaterThan(20_000_000);
  await expectCleanAtRest(page);

  const outside = await connectAs(world.cluster, 'app');
  const manager = await outside.jetstreamManager();
  const before = (await manager.streams.info('SHELF')).state;

  await dialog.getByRole('link', { name: 'Restore a backup…' }).click();
  const restore = page.getByTestId('restore');
  await restore.getByLabel('Backup files').setInputFiles(path);
  await expect(restore.getByTestId('restore-holds')).toContainText('49');
  // An existing stream is never overwritten.
  const send = restore.getByRole('button', { name: 'Restore SHELF' });
  await expect(restore.getByTestId('plan-answer')).toHaveAttribute('data-state', 'refused');
  await expect(send).toHaveCount(0);
  await expectCleanAtRest(page);

  await manager.streams.delete('SHELF');
  // Offered only once the servers have been up for a while: until then they would delete the restored consumers.
  await expect(send).toBeEnabled({ timeout: 60_000 });
  await send.click();
  const progress = page.getByTestId('restore-state');
  await expect(progress).toContainText('Sending…', { timeout: 30_000 });
  await progress.getByRole('button', { name: 'Stop' }).click();
  await expect(progress).toHaveAttribute('data-state', 'stopped', { timeout: 60_000 });
  await expect(progress.locator('[data-left]')).toHaveAttribute('data-left', /^(nothing|removed)$/);
  await expect(manager.streams.info('SHELF')).rejects.toThrow('stream not found');
  await expectCleanAtRest(page);

  await progress.getByRole('button', { name: 'Try again' }).click();
  await expect(send).not.toHaveAttribute('aria-disabled', 'true', { timeout: 30_000 });
  await send.click();
  await expect(progress).toHaveAttribute('data-state', 'done', { timeout: 90_000 });
  await expect(progress.getByTestId('outcome')).toHaveAttribute('data-state', 'verified');
  await expect(progress.getByRole('table')).toContainText('Messages4949');
  await expectCleanAtRest(page);
  const after = (await manager.streams.info('SHELF')).state;
  expect(after).toMatchObject({ messages: before.messages, first_seq: before.first_seq, last_seq: before.last_seq });
  await outside.close();
  await progress.getByRole('link', { name: 'Open stream' }).click();
  await expect(page.getByTestId('stream-title')).toContainText('SHELF');
});

test('a backup is not offered as that of a later stream of the same name', async ({ page }) => {
  const create = () => createStream(world.cluster, { name: 'AGAIN', subjects: ['AGAIN'], num_replicas: 1 });
  await create();
  await openDemo(page, world);
  await goTo(page, 'streams/APP/AGAIN');
  await chooseAction(page, 'Back up…');
  const dialog = page.getByRole('dialog');
  await addConnection(page, 'APP', world.cluster.logins.app);
  await dialog.getByRole('button', { name: 'Back up', exact: true }).click();
  await expect(dialog.getByTestId('backup-state')).toHaveAttribute('data-state', 'done', { timeout: 30_000 });
  await page.keyboard.press('Escape');
  expect(await offeredActions(page)).toContain('Backup ready…');

  await askApp(world.cluster, 'STREAM.DELETE.AGAIN');
  await expect(page.getByText('Stream not found')).toBeVisible({ timeout: 30_000 });
  await create();
  await chooseAction(page, 'Back up…', { timeout: 30_000 });
  await expect(dialog).toContainText('The backup below is of an earlier stream with this name.');
});
