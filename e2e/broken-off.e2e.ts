import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { waitFor } from '../scripts/cluster/wait.mjs';
import { connectAs } from '../scripts/demo/client.mjs';
import { retryingPublishOptions } from '../src/testing/new-stream';
import { askApp, createStream } from './support/account';
import { goTo, openDemo } from './support/console';
import { startRelay, type Relay } from './support/relay';
import { expect, test } from './support/test';
import { startWorld, type World } from './support/world';

let world: World;
let relay: Relay;
/** Together 10 MB, which no compression makes small. */
const count = 100;
/** Bytes, as clients cut a file into pieces. */
const pieceSize = 128 * 1024;
const full = { tag: '@full' };

test.beforeAll(async () => {
  relay = await startRelay();
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'], wsOrigins: [relay.url] });
  relay.leadTo(world.cluster.servers.map(({ wsUrl }) => Number(new URL(wsUrl).port)));
  await world.cluster.waitUntilHealthy();
  await createStream(world.cluster, { name: 'BIG', subjects: ['BIG.>'], num_replicas: 3 });
  const outside = await connectAs(world.cluster, 'app');
  for (let sent = 0; sent < count; sent += 1)
    await outside.jetstream().publish('BIG.a', randomBytes(100_000), retryingPublishOptions);
  await outside.close();
  await createStream(world.cluster, {
    name: 'OBJ_files',
    subjects: ['$O.files.C.>', '$O.files.M.>'],
    num_replicas: 3,
    discard: 'new',
    allow_rollup_hdrs: true,
    allow_direct: true,
  });
});
test.afterAll(async () => {
  await world.dispose();
  await relay.close();
});

/** A connection of the account APP, which a test can hold at a known point. */
async function connectApp(page: Page) {
  const { user, password } = world.cluster.logins.app;
  await goTo(page, 'access?account=APP');
  await page.getByRole('button', { name: 'Add a connection for APP…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('User', { exact: true }).fill(user);
  await dialog.getByLabel('Password').fill(password);
  await dialog.getByText('Advanced').click();
  await dialog.getByLabel('Servers').fill(relay.url);
  await dialog.getByRole('button', { name: 'Connect' }).click();
  await expect(dialog).toHaveCount(0, { timeout: 15_000 });
}

/** By the servers' own word, whatever the page says; `null`: there is no such stream. */
async function messagesOf(name: string): Promise<number | null> {
  const outside = await connectAs(world.cluster, 'app');
  const ask = async () => {
    try {
      return { messages: (await (await outside.jetstreamManager()).streams.info(name)).state.messages };
    } catch (error) {
      // Whatever else it is may pass, as after the death of a server.
      if (String(error).includes('stream not found')) return { messages: null };
      throw error;
    }
  };
  const { messages } = await waitFor(ask, { what: `word of ${name}` });
  await outside.close();
  return messages;
}

async function upload(page: Page, path: string, upTo: number) {
  await goTo(page, 'objects/APP/files');
  await page.getByRole('button', { name: 'Upload a file…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('File').setInputFiles(path);
  const held = relay.holdAfter(upTo);
  await dialog.getByRole('button', { name: 'Upload', exact: true }).click();
  return held;
}

async function backUp(page: Page, path: string): Promise<string> {
  await goTo(page, 'streams/APP/BIG');
  await page.getByRole('button', { name: 'Backup…' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'Back up', exact: true }).click();
  await (await download).saveAs(path);
  return path;
}

/** Sends a backup, and resolves when so many bytes of it have passed. */
async function startRestore(page: Page, path: string, upTo: number) {
  const restore = page.getByTestId('restore');
  await restore.getByLabel(/The \.tar that this console makes/).setInputFiles(path);
  const send = restore.getByRole('button', { name: 'Restore BIG' });
  // Not before the servers have run for a while: they would delete the consumers of a restore.
  await expect(send).not.toHaveAttribute('aria-disabled', 'true', { timeout: 60_000 });
  const held = relay.holdAfter(upTo);
  await send.click();
  return upTo < Infinity ? held : 0;
}

/** The server that a transfer went to. */
function nameAt(port: number): string {
  const server = world.cluster.servers.find(({ wsUrl }) => wsUrl.endsWith(`:${String(port)}`));
  if (server === undefined) throw new Error('no server listens there');
  return server.name;
}

test('a page is not closed or logged out of in the middle of an upload without a question', async ({ page }, info) => {
  const file = info.outputPath('large.bin');
  await writeFile(file, randomBytes(12_000_000));
  await openDemo(page, world);
  await connectApp(page);
  await upload(page, file, 5_000_000);
  // A newer build is installed meanwhile: the files of this one are gone.
  await page.route('**/assets/**', (route) => route.fulfill({ status: 404 }));
  await page.getByRole('button', { name: 'Disconnect' }).click();
  const question = page.getByRole('dialog');
  await expect(question).toContainText('The upload of large.bin. The pieces that have arrived stay in the store.');
  await question.getByRole('button', { name: 'Keep it running' }).click();
  await expect(page.getByTestId('upload-state')).toHaveAttribute('data-state', 'running');
  const asked = page.waitForEvent('dialog');
  const closed = page.waitForEvent('close');
  await page.close({ runBeforeUnload: true });
  const dialog = await asked;
  expect(dialog.type()).toBe('beforeunload');
  await dialog.accept();
  await closed;

  // What arrived is told of, also in another tab. It may still be an upload: nobody can remove it yet.
  const next = await page.context().newPage();
  await openDemo(next, world);
  await connectApp(next);
  await goTo(next, 'objects/APP/files');
  const pieces = next.getByTestId('ownerless-pieces');
  await expect(pieces).toHaveAttribute('data-old', '0');
  const held = await messagesOf('OBJ_files');
  expect(held).toBeGreaterThan(20);
  await expect(pieces).toHaveAttribute('data-young', String(Number(held) * pieceSize));
  await askApp(world.cluster, 'STREAM.PURGE.OBJ_files');
});

test('a restore whose page is closed is told of after the next login, removed, and made again', async ({
  page,
}, info) => {
  test.setTimeout(200_000);
  await openDemo(page, world);
  await connectApp(page);
  const path = await backUp(page, info.outputPath('big.tar'));
  await askApp(world.cluster, 'STREAM.DELETE.BIG');

  await goTo(page, 'restore?account=APP');
  await startRestore(page, path, 4_000_000);
  await page.close();

  const next = await page.context().newPage();
  await openDemo(next, world);
  const notice = next.getByTestId('unfinished-restore');
  await expect(notice).toHaveAttribute('data-state', 'part', { timeout: 60_000 });
  // By the servers' word; which of its copies leads may change while they give it up.
  await expect(async () => {
    const held = await messagesOf('BIG');
    expect(held).toBeLessThan(count);
    await expect(notice).toContainText(`BIG holds ${held} of the ${count} messages of its backup`, { timeout: 1000 });
  }).toPass({ timeout: 60_000 });
  await notice.getByRole('link', { name: 'Look at the stream' }).click();
  await expect(next.getByTestId('stream-title')).toContainText('BIG');
  await notice.getByRole('link', { name: 'Restore again…' }).click();
  await notice.getByRole('button', { name: 'Remove the stream…' }).click();
  const dialog = next.getByRole('dialog');
  await dialog.getByRole('textbox').fill('BIG');
  await dialog.getByRole('button', { name: 'Delete' }).click();
  await expect(dialog.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 30_000 });
  expect(await messagesOf('BIG')).toBeNull();
  await dialog.getByRole('button', { name: 'Close' }).last().click();

  await connectApp(next);
  await next.goBack();
  await startRestore(next, path, Infinity);
  await expect(next.getByTestId('restore-state').getByTestId('outcome')).toHaveAttribute('data-state', 'verified', {
    timeout: 60_000,
  });
  expect(await messagesOf('BIG')).toBe(count);
  await goTo(next, 'streams/APP/BIG');
  await expect(next.getByTestId('stream-title')).toContainText('BIG');
  await expect(notice).toHaveCount(0);
});

test('an upload whose server is killed says what arrived, and its pieces are removed', async ({ page }, info) => {
  const file = info.outputPath('large.bin');
  await writeFile(file, randomBytes(12_000_000));
  await openDemo(page, world);
  await connectApp(page);
  const port = await upload(page, file, 5_000_000);
  await expect.poll(() => messagesOf('OBJ_files')).toBeGreaterThan(20);
  const killed = nameAt(port);
  await world.cluster.kill(killed);
  const state = page.getByTestId('upload-state');
  await expect(state).toHaveAttribute('data-state', 'failed', { timeout: 60_000 });
  await expect(state).toContainText('large.bin was not stored.');
  await expect(state.locator('[data-left]')).toHaveAttribute('data-left', 'removed');
  expect(await messagesOf('OBJ_files')).toBe(0);
  await world.cluster.start(killed);
});

test(
  'a restore whose server is killed: what the page says of it is what the servers hold',
  full,
  async ({ page }, info) => {
    test.setTimeout(200_000);
    await openDemo(page, world);
    await connectApp(page);
    const path = await backUp(page, info.outputPath('big.tar'));
    await askApp(world.cluster, 'STREAM.DELETE.BIG');
    await goTo(page, 'restore?account=APP');
    const port = await startRestore(page, path, 4_000_000);
    const killed = nameAt(port);
    await world.cluster.kill(killed);
    const state = page.getByTestId('restore-state');
    await expect(state.locator('[data-left]')).toBeVisible({ timeout: 60_000 });
    await world.cluster.start(killed);
    await goTo(page, 'overview');
    const notice = page.getByTestId('unfinished-restore');
    await expect(async () => {
      const held = await messagesOf('BIG');
      if (held === null) await expect(notice).toHaveCount(0, { timeout: 1000 });
      else await expect(notice).toContainText(`BIG holds ${held} of the ${count} messages`, { timeout: 1000 });
    }).toPass({ timeout: 60_000 });
  },
);
