import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { chooseAction } from './support/action-menu.ts';
import { bearer, startFrameService } from './support/frame-tokens.ts';
import { embed, startHost, type EmbedOptions, type Host } from './support/host.ts';
import { clientUrl } from './support/service.ts';
import { ask } from './support/service-client.ts';
import { expect, test } from './support/test.ts';

const patient = { timeout: 60_000 };
const scopes = ['read', 'messages', 'publish', 'stream-create'] as const;

let cluster: Cluster;
let host: Host;

test.beforeAll(async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], websocket: false });
  await cluster.waitUntilHealthy();
  await createStream(cluster, {
    name: 'OBJ_files',
    subjects: ['$O.files.C.>', '$O.files.M.>'],
    allow_rollup_hdrs: true,
  });
  host = await startHost();
});
test.afterAll(async () => {
  await host.close();
  await cluster.dispose();
});

async function openFrame(page: Page, route: string, more: Partial<EmbedOptions> = {}) {
  const { admin, app } = cluster.logins;
  const options = { urls: cluster.servers.map(clientUrl), login: admin, accounts: [app] };
  const service = await startFrameService(options, host.origins);
  const getToken = () => service.issue({ account: 'APP', scopes });
  return { service, ...(await embed(page, host, { src: service.url, route, scopes, getToken, ...more })) };
}

test('a frame uploads and downloads with neither a cookie nor a token in a URL', async ({ page, context }) => {
  const urls: string[] = [];
  context.on('request', (request) => urls.push(request.url()));
  page.on('websocket', (socket) => urls.push(socket.url()));
  const { service, frame } = await openFrame(page, '/objects/APP/files');
  const buffer = randomBytes(1_000_000);
  await frame.getByRole('button', { name: 'Upload file…' }).click(patient);
  await frame.getByRole('dialog').getByLabel('File').setInputFiles({ name: 'a.bin', mimeType: 'text/plain', buffer });
  await frame.getByRole('button', { name: 'Upload', exact: true }).click();
  await expect(frame.getByTestId('upload-state')).toHaveAttribute('data-state', 'done', patient);

  await frame.getByTestId('object-row').click();
  const saved = page.waitForEvent('download');
  await frame.getByRole('button', { name: 'Download', exact: true }).click();
  const download = await saved;
  expect(download.suggestedFilename()).toBe('a.bin');
  expect(buffer.equals(await readFile(await download.path()))).toBe(true);
  expect(await context.cookies()).toEqual([]);
  expect(urls.some((url) => url.includes('conclave-frame_'))).toBe(false);

  const { pathname } = new URL(urls.findLast((url) => url.includes('/blobs/'))!);
  const statusFor = async (account: string | null) =>
    (await ask(service, 'GET', `${pathname}?check`, bearer((await service.issue({ account })).value))).status;
  // All three are called alice.
  expect([await statusFor('APP'), await statusFor('ORDERS'), await statusFor(null)]).toEqual([200, 404, 404]);
});

test('a frame backs up and restores, and the host gets the audit copies', async ({ page }, info) => {
  await createStream(cluster, { name: 'SHELF', subjects: ['shelf'] });
  await publishAsApp(cluster, 'shelf', 'one');
  const { frame, audits } = await openFrame(page, '/streams/APP/SHELF', { confirmAction: () => true });
  await chooseAction(frame, 'Back up…', patient);
  const saved = page.waitForEvent('download');
  await frame.getByRole('button', { name: 'Back up', exact: true }).click();
  const path = info.outputPath('shelf.tar');
  await (await saved).saveAs(path);

  await frame.getByRole('link', { name: 'Restore a backup…' }).click();
  await askApp(cluster, 'STREAM.DELETE.SHELF');
  await frame.getByLabel('Backup files').setInputFiles(path);
  await frame.getByRole('button', { name: 'Restore SHELF' }).click(patient);
  const action = { actor: 'alice', action: 'streamRestore', target: 'APP/SHELF' };
  await expect
    .poll(() => audits, patient)
    .toMatchObject([
      { ...action, phase: 'intent' },
      { ...action, phase: 'result', outcome: 'verified' },
    ]);
});

test(
  'a frame says that the service is away, and comes back by itself with a new token',
  { tag: '@verify' },
  async ({ page }) => {
    const { service, frame, state, requests } = await openFrame(page, '/objects');
    const bucket = frame.getByRole('link', { name: 'files', exact: true });
    await expect(bucket).toBeVisible(patient);
    await expect.poll(state, patient).toBe('live');
    await service.stop('SIGKILL');
    await expect.poll(state, patient).toBe('offline');
    await service.start();
    await expect.poll(state, patient).toBe('live');
    expect(requests.map(({ reason }) => reason)).toEqual(['start', 'refused']);
    await expect(bucket).toBeVisible(patient);
  },
);
