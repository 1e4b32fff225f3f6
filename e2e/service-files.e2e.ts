import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { connect, createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serveCluster, type ClusterService } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { tarOf } from '#testing/backups.ts';
import { chooseAction } from './support/action-menu.ts';
import { goTo } from './support/console.ts';
import { afterServices, startService } from './support/service.ts';
import { ask } from './support/service-client.ts';
import { expect, test } from './support/test.ts';

let cluster: Cluster;
let service: ClusterService;
const content = randomBytes(3_000_000);
const downloadsFolder = () => join(cluster.dir, 'service', 'state', 'downloads');

test.beforeAll(async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], websocket: false });
  await cluster.waitUntilHealthy();
  service = await serveCluster({
    folder: join(cluster.dir, 'service'),
    urls: cluster.servers.map(({ clientPort }) => `nats://127.0.0.1:${String(clientPort)}`),
    login: cluster.logins.admin,
    accounts: [cluster.logins.app],
    pages: demoBuild.directory,
  });
});
test.afterAll(async () => {
  await service.stop();
  await cluster.dispose();
});

function createBucket(bucket: string) {
  const subjects = [`$O.${bucket}.C.>`, `$O.${bucket}.M.>`];
  return createStream(cluster, { name: `OBJ_${bucket}`, subjects, allow_rollup_hdrs: true });
}

/** Creates an object store and chooses a file to upload to it. Returns the file's path. */
async function chooseUpload(page: Page, bucket: string): Promise<string> {
  await createBucket(bucket);
  const path = test.info().outputPath('a file.bin');
  await writeFile(path, content);
  await page.goto(service.address);
  await page.getByTestId('overview-sentence').waitFor();
  await goTo(page, `objects/APP/${bucket}`);
  await page.getByRole('button', { name: 'Upload file…' }).click();
  await page.getByRole('dialog').getByLabel('File').setInputFiles(path);
  return path;
}

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function saveWith(page: Page, button: string) {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return download;
}

async function stateOf(stream: string) {
  const { state } = await askApp(cluster, `STREAM.INFO.${stream}`);
  return state as { readonly messages: number };
}

test('closing the page stops its upload, which leaves nothing behind', async ({ page }) => {
  await chooseUpload(page, 'closed');
  // The service gets its first read, in four ranges, and waits for the rest. Later ranges can be large enough for all of it.
  // They are held in the page, because a request that a route holds may still go out as the page closes.
  await page.evaluate(() => {
    const send = fetch;
    let sent = 0;
    window.fetch = (url, request) =>
      request?.method === 'PUT' && ++sent > 4 ? new Promise(() => undefined) : send(url, request);
  });
  await press(page, 'Upload');
  await expect.poll(async () => (await stateOf('OBJ_closed')).messages, { timeout: 30_000 }).toBeGreaterThan(0);
  await page.close();
  // Less than the minute after which a job or a read expires anyway.
  await expect.poll(async () => (await stateOf('OBJ_closed')).messages, { timeout: 45_000 }).toBe(0);
});

test('an upload fails if its file has been deleted', async ({ page }) => {
  await rm(await chooseUpload(page, 'deleted'));
  await press(page, 'Upload');
  await expect(page.getByTestId('upload-state')).toContainText('the file can no longer be read', { timeout: 45_000 });
});

/** Leads to a server. A connection that has received two thirds of the content gets the rest only after `goOn`. */
async function startPausingRelay() {
  const { promise: released, resolve: goOn } = Promise.withResolvers<null>();
  const relay = createServer((near) => {
    const far = connect(cluster.server('n1').clientPort, '127.0.0.1');
    near.pipe(far);
    for (const end of [near, far]) end.on('error', () => undefined);
    near.on('close', () => far.destroy());
    far.on('data', (bytes) => {
      if (far.bytesRead < (content.length * 2) / 3) near.write(bytes);
      else void released.then(() => near.write(bytes));
    });
  });
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  afterServices(() => relay.close());
  return { url: `nats://127.0.0.1:${String((relay.address() as AddressInfo).port)}`, goOn };
}

for (const digest of ['right', 'wrong']) {
  test(`a download begins before its digest is known, and ends as it must if that is ${digest}`, async ({ page }) => {
    await createBucket(digest);
    const chunks = Array.from({ length: 30 }, (_, at) => content.toString('hex', at * 50_000, (at + 1) * 50_000));
    const hash = createHash('sha256').update(digest === 'right' ? chunks.join('') : 'other');
    const entry = { name: 'abc', nuid: 'id', size: content.length, digest: `SHA-256=${hash.digest('hex')}` };
    await publishAsApp(cluster, `$O.${digest}.C.id`, ...chunks);
    await publishAsApp(cluster, `$O.${digest}.M.${btoa('abc')}`, JSON.stringify(entry));
    const relay = await startPausingRelay();
    const own = await startService({ urls: [relay.url], login: cluster.logins.admin, accounts: [cluster.logins.app] });
    const downloads: unknown[] = [];
    page.on('download', (download) => downloads.push(download));
    await page.goto(own.address);
    await page.getByTestId('overview-sentence').waitFor();
    await goTo(page, `objects/APP/${digest}`);
    await page.getByTestId('object-row').click();
    const download = await saveWith(page, 'Download');
    const state = page.getByTestId('download-state');
    await expect(state).toHaveAttribute('data-state', 'running');
    relay.goOn(null);
    if (digest === 'right') {
      expect((await readFile(await download.path(), 'latin1')) === chunks.join('')).toBe(true);
      await expect(state).toContainText('Digest verified');
    } else {
      expect(await download.failure()).not.toBeNull();
      await expect(state).toContainText('does not match its digest');
    }
    expect(downloads).toHaveLength(1);
  });
}

test('a file is uploaded, backed up, restored and downloaded unchanged', async ({ page, request }) => {
  await chooseUpload(page, 'files');
  await press(page, 'Upload');
  await expect(page.getByTestId('upload-state')).toHaveAttribute('data-state', 'done', { timeout: 60_000 });

  await goTo(page, 'streams/APP/OBJ_files');
  await chooseAction(page, 'Back up…');
  const backup = await saveWith(page, 'Back up');
  expect(backup.suggestedFilename()).toMatch(/^OBJ_files-\d{8}T\d{6}Z\.tar$/);
  const tar = new Uint8Array(await readFile(await backup.path()));

  // What the browser sends to the other ports of this machine opens nothing.
  const elsewhere = (await page.context().cookies('http://127.0.0.1:1/')).map(({ name, value }) => `${name}=${value}`);
  expect(elsewhere).toHaveLength(1);
  expect((await ask(service, 'GET', '/session', { origin: service.url, cookie: elsewhere.join() })).status).toBe(401);

  // Knowing the address is not enough.
  const own = { 'Sec-Fetch-Site': 'same-origin' };
  const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
  const statusOf = async (method: string, headers: Record<string, string>) =>
    (await request.fetch(backup.url(), { method, headers })).status();
  expect(await statusOf('GET', { ...own, cookie })).toBe(200);
  expect(await statusOf('GET', own)).toBe(401);
  expect(await statusOf('GET', { 'Sec-Fetch-Site': 'same-site', cookie })).toBe(403);
  expect(await statusOf('PUT', { Origin: service.url })).toBe(401);
  expect(await statusOf('PUT', { Origin: 'https://elsewhere.example', cookie })).toBe(403);

  for (const name of await readdir(downloadsFolder())) await rm(join(downloadsFolder(), name));
  await press(page, 'Save file again');
  await expect(page.getByTestId('backup-state')).toContainText('This backup can no longer be saved');

  await page.getByRole('link', { name: 'Restore a backup…' }).click();
  await askApp(cluster, 'STREAM.DELETE.OBJ_files');
  // The page gets parts of this file back from the service, and offers one of them again.
  const buffer = Buffer.from(tarOf({ 'one.tar': new Uint8Array(700), 'two.tar': tar }));
  await page.getByLabel('Backup files').setInputFiles({ name: 'both.tar', mimeType: 'application/x-tar', buffer });
  await page.getByLabel('Stream to restore').selectOption('two.tar');
  // Enabled only once the servers have been up for a while, which is why this test comes last.
  await page.getByRole('button', { name: 'Restore OBJ_files' }).click({ timeout: 90_000 });
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 60_000 });

  await goTo(page, 'objects/APP/files');
  await page.getByTestId('object-row').click();
  const object = await saveWith(page, 'Download');
  expect(object.suggestedFilename()).toBe('a file.bin');
  expect(content.equals(await readFile(await object.path()))).toBe(true);
});
