import type { Page } from '@playwright/test';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { WebhookMessage } from '#service/webhook/message.ts';
import { publishAsApp } from '#testing/account-api.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { expectClean } from '#e2e/support/axe.ts';
import { openDemo, saveExpected } from '#e2e/support/console.ts';
import { afterServices, clientUrl, startService } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';

test.describe.configure({ timeout: 420_000 });

const streams = ['00', '01', '02'].map((shard) => `PROD_COMMERCE_ORDER_FULFILLMENT_EVENTS_V2_SHARD_${shard}`);
const passwords = { admin: 'admin', app: 'app' };
/** No account's API is imported under this prefix, so only the servers' own reports tell what is missing. */
const withoutAccess = { accountPrefix: 'none.{account}.API' };
const slowly = { timeout: 100_000 };

const api = ({ servers, logins }: Cluster, what: string, body?: object) =>
  waitFor(
    async () => {
      const reply = (await request(servers[0]!.clientPort, logins.app, `$JS.API.${what}`, body)) as object;
      return !('error' in reply);
    },
    { what },
  );

async function createStreams(cluster: Cluster, messages: number) {
  for (const name of streams) {
    await api(cluster, `STREAM.CREATE.${name}`, { name, num_replicas: cluster.servers.length });
    await publishAsApp(cluster, name, ...Array<string>(messages).fill('order'));
  }
}

/** Kills all servers, changes their stores, and starts them again. */
async function restartAll(cluster: Cluster, change: (name: string, store: string) => void) {
  const names = cluster.servers.map(({ name }) => name);
  await Promise.all(names.map((name) => cluster.kill(name)));
  for (const name of names) change(name, join(cluster.dir, name, 'jetstream'));
  await Promise.all(names.map((name) => cluster.start(name)));
}

const wipeAll = (cluster: Cluster) =>
  restartAll(cluster, (name, store) => {
    cpSync(store, `${store}.old`, { recursive: true });
    cluster.wipe(name);
  });

const go = (page: Page, place: string) =>
  page.evaluate((to) => (location.hash = location.hash.replace(/^(#\/c\/[^/]+).*/, `$1/${to}`)), place);
const expectHealthy = (page: Page) =>
  expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'ok', slowly);
const lossRow = (page: Page) => page.locator('[data-testid="finding"][data-code="streamsDropped"][data-phase="open"]');
const question = (page: Page) => page.getByRole('button', { name: 'Rebuilt, or another cluster?' });

/** 600 messages and a consumer, watched by a service with a webhook and a saved list. */
async function watched(page: Page, size: number, settings?: object) {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const names = size === 1 ? ['hub'] : [0, 1, 2].map((index) => `nats-production-eu-central-1-${index}`);
  const cluster = await startCluster({ binary, names, passwords, topology: size === 1 ? 'single' : 'one' });
  const receiver = await startReceiver();
  afterServices(() => Promise.all([cluster.dispose(), receiver.close()]));
  await createStreams(cluster, 200);
  const config = { durable_name: 'billing', ack_policy: 'explicit' };
  await api(cluster, `CONSUMER.CREATE.${streams[0]}.billing`, { stream_name: streams[0], config });
  writeFileSync(test.info().outputPath('url'), receiver.url);
  const args = ['--webhook-file', test.info().outputPath('url')];
  const service = await startService({
    urls: cluster.servers.map(clientUrl),
    login: cluster.logins.admin,
    args,
    config: settings,
  });
  await page.goto(service.address);
  await expectHealthy(page);
  await go(page, 'expected');
  await saveExpected(page);
  await go(page, 'overview');
  return { cluster, binary, service, sent: receiver.accepted };
}

/** Waits for a P1 that names a stream and what it held. */
async function expectAlert(sent: () => WebhookMessage[], wipedAt: number, code = 'streamsDropped') {
  const find = () =>
    sent()
      .flatMap(({ findings }) => findings)
      .find(({ name }) => name === code);
  await waitFor(find, { what: 'the webhook', timeoutMs: wipedAt + 90_000 - Date.now() });
  expect(find()).toMatchObject({ severity: 'P1', evidence: expect.stringMatching(/SHARD_0\d \(200\)/) });
}

async function answerRebuilt(page: Page) {
  await question(page).click(slowly);
  await page.getByRole('radio', { name: 'The same cluster, rebuilt' }).check();
  await page.getByRole('button', { name: 'Confirm' }).click();
  await expect(question(page)).toBeHidden(slowly);
}

async function createAgain(page: Page, row: string, name: string) {
  const entry = page.getByTestId('expected-row').filter({ has: page.getByText(row, { exact: true }) });
  await entry.getByRole('link', { name: 'Create again…' }).click(slowly);
  await page.getByRole('dialog').getByRole('button', { name: 'Create again…' }).click();
  await page.getByRole('button', { name: new RegExp(`^Create .*${name.slice(-7)}$`) }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', slowly);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('expected-details')).toHaveAttribute('data-state', 'matching', slowly);
  await page.keyboard.press('Escape');
}

const cases = [
  { size: 3, state: 'running', fate: 'gone' },
  { size: 1, state: 'stopped', fate: 'created again' },
];

for (const { size, state, fate } of cases)
  test(`${size} wiped, service ${state}, streams ${fate}`, async ({ page }) => {
    const { cluster, service, sent } = await watched(page, size);
    if (state === 'stopped') await service.stop();
    await wipeAll(cluster);
    const wipedAt = Date.now();
    if (fate === 'created again') await createStreams(cluster, 250);
    if (state === 'stopped') await service.start();

    await expectAlert(sent, wipedAt);
    await expect(lossRow(page)).toContainText('3 streams were lost in a restart', slowly);

    await service.stop('SIGKILL');
    await service.start();
    await page.reload();
    await lossRow(page).getByRole('link').first().click(slowly);
    await expect(page.getByTestId('incident-guide')).toContainText('Messages lost: at least 600.');
    await answerRebuilt(page);

    await go(page, 'expected');
    if (fate === 'gone') for (const name of streams) await createAgain(page, name, name);
    await createAgain(page, `${streams[0]} / billing`, 'billing');
    await go(page, 'overview');
    await lossRow(page).getByRole('link').first().click();
    const ends = () => sent().filter(({ status }) => status === 'resolved');
    expect(ends()).toEqual([]);

    await page.getByRole('button', { name: 'Close incident…' }).click();
    await page.getByLabel('Reason').fill('No backup');
    await page.getByRole('button', { name: 'Close incident', exact: true }).click();
    await expect.poll(() => ends().length, slowly).toBeGreaterThan(0);
    await expect(lossRow(page)).toBeHidden();
    await go(page, 'activity');
    for (const entry of ['Save expected', 'Confirm rebuilt cluster', 'No backup'])
      await expect(page.getByTestId('change-row').filter({ hasText: entry })).toHaveCount(1);
  });

test('without access to the account; the old disks end both the loss and the question', async ({ page }) => {
  const { cluster, sent } = await watched(page, 3, withoutAccess);
  await wipeAll(cluster);
  await expectAlert(sent, Date.now());
  await lossRow(page).getByRole('link').first().click(slowly);
  await question(page).click(slowly);
  await expectClean(page);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'What was lost…' }).click();
  await expect(
    page
      .getByRole('dialog')
      .getByRole('row')
      .filter({ hasText: /SHARD_0\d.*200.*200/ }),
  ).toHaveCount(3);
  await expectClean(page);
  await page.keyboard.press('Escape');

  expect(sent().filter(({ status }) => status === 'resolved')).toEqual([]);
  await restartAll(cluster, (name, store) => {
    cluster.wipe(name);
    cpSync(`${store}.old`, store, { recursive: true });
  });
  await publishAsApp(cluster, streams[0]!, 'order');
  await expect(page.getByTestId('incident-guide')).toHaveAttribute('data-phase', 'resolved', slowly);
  await expect.poll(() => sent().at(-1)?.status, slowly).toBe('resolved');
});

test('a server that returns empty under a new name, as a container does', async ({ page }) => {
  const { cluster, binary, sent } = await watched(page, 1, withoutAccess);
  const ports = { client: cluster.servers[0]!.clientPort };
  await cluster.dispose();
  const rebuilt = await startCluster({ binary, names: ['renamed'], topology: 'single', passwords, ports });
  afterServices(() => rebuilt.dispose());
  await expectAlert(sent, Date.now(), 'clusterUnrecognised');
  await go(page, 'overview?incident=clusterUnrecognised');
  await answerRebuilt(page);
  await expect(lossRow(page)).toContainText('3 streams were lost in a restart', slowly);
  await expect(page.getByTestId('answered')).toContainText('1/1');
  await go(page, 'expected');
  await expect(page.getByRole('link', { name: 'Create again…' })).not.toHaveCount(0, slowly);
});

test('without the service, a page tells of the loss that it watched, also after a reload', async ({ page }) => {
  const world = await startWorld({ line: newestLine, names: ['n1', 'n2', 'n3'], fill: false });
  afterServices(() => world.dispose());
  await createStreams(world.cluster, 200);
  await openDemo(page, world);
  await expectHealthy(page);
  await go(page, 'expected');
  await saveExpected(page);
  await wipeAll(world.cluster);
  // The browser now takes it for another cluster.
  await expect(page.getByTestId('expected-none')).toBeVisible(slowly);
  await go(page, 'overview');
  await page.reload();
  await expect(lossRow(page)).toContainText('Messages lost: at least 600.', slowly);
});
