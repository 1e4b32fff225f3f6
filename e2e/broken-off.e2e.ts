import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { chooseAction } from './support/action-menu.ts';
import { goTo, leaveBy, openDemo } from './support/console.ts';
import { startRelay, type Relay } from './support/relay.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
let relay: Relay;
/** 10 MB of incompressible data in total. */
const count = 100;
/** The chunk size that clients use, in bytes. */
const pieceSize = 128 * 1024;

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

/** Signs in to account APP through the relay, so that a test can pause a transfer at a known point. */
async function connectApp(page: Page) {
  const { user, password } = world.cluster.logins.app;
  await goTo(page, 'access?account=APP');
  await page.getByRole('button', { name: 'Sign in to APP…' }).click();
  const form = page.getByRole('form', { name: 'Sign in to APP' });
  await form.getByLabel('User', { exact: true }).fill(user);
  await form.getByLabel('Password').fill(password);
  await form.getByText('Advanced').click();
  await form.getByLabel('Servers').fill(relay.url);
  await form.getByRole('button', { name: 'Connect' }).click();
  await expect(form).toHaveCount(0, { timeout: 15_000 });
}

/** The message count that the servers report, independent of the page; `null` if the stream does not exist. */
async function messagesOf(name: string): Promise<number | null> {
  const outside = await connectAs(world.cluster, 'app');
  const ask = async () => {
    try {
      return { messages: (await (await outside.jetstreamManager()).streams.info(name)).state.messages };
    } catch (error) {
      // Other errors may be temporary, for example after a server is killed.
      if (String(error).includes('stream not found')) return { messages: null };
      throw error;
    }
  };
  const { messages } = await waitFor(ask, { what: `a response about ${name}` });
  await outside.close();
  return messages;
}

async function upload(page: Page, path: string, upTo: number, bytesPerSecond?: number) {
  await goTo(page, 'objects/APP/files');
  await page.getByRole('button', { name: 'Upload file…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('File').setInputFiles(path);
  const held = relay.holdAfter(upTo, bytesPerSecond);
  await dialog.getByRole('button', { name: 'Upload', exact: true }).click();
  return held;
}

async function backUp(page: Page, path: string): Promise<string> {
  await goTo(page, 'streams/APP/BIG');
  await chooseAction(page, 'Back up…');
  const download = page.waitForEvent('download');
  await page.getByRole('dialog').getByRole('button', { name: 'Back up', exact: true }).click();
  await (await download).saveAs(path);
  return path;
}

/** Starts a restore and resolves once the given number of bytes has been sent. */
async function startRestore(page: Page, path: string, upTo: number) {
  const restore = page.getByTestId('restore');
  await restore.getByLabel('Backup files').setInputFiles(path);
  const send = restore.getByRole('button', { name: 'Restore BIG' });
  // Enabled only once the servers have been up for a while: until then they would delete the restored consumers.
  await expect(send).not.toHaveAttribute('aria-disabled', 'true', { timeout: 60_000 });
  const held = relay.holdAfter(upTo);
  await send.click();
  return upTo < Infinity ? held : 0;
}

/** The server that received a transfer. */
function nameAt(port: number): string {
  const server = world.cluster.servers.find(({ wsUrl }) => wsUrl.endsWith(`:${String(port)}`));
  if (server === undefined) throw new Error('no server listens there');
  return server.name;
}

test(
  'closing the page or disconnecting during an upload asks for confirmation',
  { tag: '@verify' },
  async ({ page }, info) => {
    const file = info.outputPath('large.bin');
    await writeFile(file, randomBytes(12_000_000));
    await openDemo(page, world);
    await connectApp(page);
    // Slow enough to last most of a minute, and fast enough for the connection to stay alive.
    await upload(page, file, 5_000_000, 150_000);
    // A newer build is deployed in the meantime, so this build's files no longer exist.
    await page.route('**/assets/**', (route) => route.fulfill({ status: 404 }));
    await leaveBy(page, 'Disconnect');
    const question = page.getByRole('dialog');
    await expect(question).toContainText('Upload of large.bin: chunks already uploaded will remain in the store.');
    await question.getByRole('button', { name: 'Keep running' }).click();
    await expect(page.getByTestId('upload-state')).toHaveAttribute('data-state', 'running');
    const asked = page.waitForEvent('dialog');
    const closed = page.waitForEvent('close');
    await page.close({ runBeforeUnload: true });
    const dialog = await asked;
    expect(dialog.type()).toBe('beforeunload');
    await dialog.accept();
    await closed;

    // Another tab reports the uploaded chunks. They cannot be removed yet, because the upload may still be running.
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
  },
);

test(
  'a restore interrupted by closing the page is reported at the next sign-in, deleted and repeated',
  { tag: '@verify' },
  async ({ page }, info) => {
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
    // Compare with what the servers report. The leader may change while they abandon the restore.
    await expect(async () => {
      const held = await messagesOf('BIG');
      expect(held).toBeLessThan(count);
      await expect(notice).toContainText(`BIG has ${held} of ${count} messages from its backup`, { timeout: 1000 });
    }).toPass({ timeout: 60_000 });
    await notice.getByRole('link', { name: 'Open stream' }).click();
    await expect(next.getByTestId('stream-title')).toContainText('BIG');
    await notice.getByRole('link', { name: 'Restore again…' }).click();
    await notice.getByRole('button', { name: 'Delete stream…' }).click();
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
  },
);

test(
  'an upload whose server is killed is reported as failed, and its chunks are removed',
  { tag: '@verify' },
  async ({ page }, info) => {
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
  },
);
