/** A conversion, and the way from the incident about a site to its mirror and back, on two sites that are not the demo. */
import { expect, test, type Page } from '@playwright/test';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { goTo } from '#e2e/support/console.ts';
import { verdictOf } from '#e2e/support/demo.ts';
import { afterServices, clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { saveInBothThemes } from './save.ts';

const patient = { timeout: 120_000 };
const east = ['leaf1a', 'leaf1b', 'leaf1c'];

test.use({
  viewport: { width: 1366, height: 900 },
  contextOptions: { reducedMotion: 'reduce' },
  actionTimeout: 30_000,
});
test.describe.configure({ timeout: 600_000 });
test.afterEach(stopServices);

async function save(page: Page, name: string) {
  await page.mouse.move(0, 0);
  await saveInBothThemes(page, name);
}

const numbered = (count: number) => Array.from({ length: count }, (_, at) => JSON.stringify({ number: 40_000 + at }));

test('a stream is converted, and a mirror takes over from a site that fails', async ({ page }) => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({
    binary,
    topology: 'edge',
    names: ['n1', 'n2', 'n3', ...east],
    hubDomain: 'hub',
  });
  afterServices(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  await createStream(cluster, {
    name: 'INVOICES',
    subjects: ['invoices.>'],
    num_replicas: 3,
    storage: 'memory',
    max_bytes: 50e6,
  });
  await askApp(cluster, 'CONSUMER.CREATE.INVOICES.ledger', {
    stream_name: 'INVOICES',
    config: { durable_name: 'ledger', ack_policy: 'explicit' },
  });
  await publishAsApp(cluster, 'invoices.issued', ...numbered(1200));
  const billing = await connectAs(cluster, 'app', [cluster.server('n1')], 'billing');
  const inEast = await connectAs(cluster, 'app', [cluster.server('leaf1a')], 'tills');
  afterServices(() => Promise.all([billing.close(), inEast.close()]));
  await (
    await billing.jetstream().consumers.get('INVOICES', 'ledger')
  ).consume({ callback: (message) => message.ack() });
  const manager = await inEast.jetstreamManager();
  await manager.streams.add({ name: 'SALES', subjects: ['sales.>'], num_replicas: 3 });
  await manager.consumers.add('SALES', { durable_name: 'stock', ack_policy: 'explicit' as never });
  const sell = async (count: number) => {
    for (const body of numbered(count)) await inEast.jetstream().publish('sales.till', body);
  };
  await sell(500);
  await createStream(cluster, {
    name: 'SALES_STANDBY',
    num_replicas: 3,
    mirror: { name: 'SALES', external: { api: '$JS.edge1.API' } },
  });
  const { admin: login, app, orders } = cluster.logins;
  await page.goto(
    (await startService({ urls: cluster.servers.slice(0, 3).map(clientUrl), login, accounts: [app, orders] })).address,
  );
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
  const dialog = page.locator('dialog[open]');
  const plan = page.getByTestId('handover-plan');
  const finished = () => expect(page.getByTestId('handover')).toHaveAttribute('data-state', 'done', patient);

  await goTo(page, 'streams/APP/INVOICES', 'central');
  await page.getByRole('link', { name: 'Edit' }).click();
  await expect(page.getByRole('link', { name: 'Convert…' }).first()).toBeVisible();
  await save(page, 'convert-editor');
  await page.getByRole('link', { name: 'Convert…' }).first().click();
  await expect(dialog).toContainText('Choose another name');
  await dialog.getByLabel('Storage').selectOption('File');
  await expect(plan).toHaveAttribute('data-state', 'ready');
  await expect(plan).toContainText('ledger');
  await save(page, 'convert');
  await dialog.getByLabel('Confirmation').fill('INVOICES');
  await dialog.getByRole('button', { name: 'Convert', exact: true }).click();
  await finished();
  await save(page, 'converted');
  await page.keyboard.press('Escape');
  await goTo(page, 'streams/APP/INVOICES_CONVERTING', 'central');
  await expect(page.getByText('This is the previous copy of INVOICES.')).toBeVisible(patient);
  await save(page, 'previous-copy');
  await askApp(cluster, 'STREAM.PURGE.INVOICES', { seq: 13 });
  await page.getByRole('button', { name: 'Delete the previous copy…' }).click();
  await expect(dialog).toContainText('12 messages are only in this previous copy.');
  await save(page, 'previous-copy-deletion');
  await page.keyboard.press('Escape');

  await goTo(page, 'streams/APP/SALES_STANDBY', 'central');
  await expect(page.getByTestId('failover-loss')).toContainText('The mirror is copying', patient);
  await save(page, 'mirror');
  await goTo(page, 'overview', 'central');
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
  for (const name of east) cluster.uplinks!.hold(name);
  await sell(40);
  // The links are cut first, because a relay passes on what it holds when its connection ends.
  for (const name of east) cluster.uplinks!.cut(name);
  for (const name of east) await cluster.kill(name);

  // From the incident to the failover, in four steps.
  await page
    .getByTestId('finding')
    .filter({ hasText: /leaf1|edge1/ })
    .getByRole('link')
    .first()
    .click(patient);
  await page.getByRole('button', { name: 'Fail over to SALES_STANDBY…' }).scrollIntoViewIfNeeded(patient);
  await save(page, 'failover-incident');
  await page.getByRole('button', { name: 'Fail over to SALES_STANDBY…' }).click();
  await expect(plan).toHaveAttribute('data-state', 'ready', patient);
  await save(page, 'failover');
  await dialog.getByLabel('Confirmation').fill('SALES_STANDBY');
  await dialog.getByRole('button', { name: 'Fail over', exact: true }).click();
  await finished();
  await save(page, 'failed-over');
  await page.keyboard.press('Escape');

  for (const name of east) cluster.uplinks!.join(name);
  await Promise.all(east.map((name) => cluster.start(name)));
  await goTo(page, 'overview', 'central');
  await page.locator('[data-testid="finding"][data-code="twoOrigins"]').getByRole('link').first().click(patient);
  await save(page, 'two-origins');
  await page.getByRole('button', { name: 'Bring back the old origin…' }).click();
  await expect(plan).toHaveAttribute('data-state', 'ready', patient);
  await save(page, 'come-back');
  await dialog.getByRole('button', { name: 'Close and recover' }).click();
  await finished();
  await expect(dialog).toContainText('Messages that were recovered: 40');
  expect(await askApp(cluster, 'STREAM.INFO.SALES_STANDBY')).toMatchObject({ state: { messages: 540 } });
  await save(page, 'recovered');
  await page.keyboard.press('Escape');
  await goTo(page, 'streams/APP/SALES_STANDBY', 'central');
  await expect(page.getByText('is closed to publishers, and is not a mirror')).toBeVisible(patient);
  await save(page, 'took-over');
  await page.setViewportSize({ width: 390, height: 800 });
  await page.getByRole('button', { name: 'Bring back the old origin…' }).click();
  await dialog.getByRole('radio', { name: /make it a mirror/ }).check();
  await dialog.getByLabel('Confirmation').fill('SALES_STANDBY');
  await expect(plan).toHaveAttribute('data-state', 'ready', patient);
  await save(page, 'come-back-phone');
  await dialog.getByRole('button', { name: 'Recover and make it a mirror' }).click();
  await finished();
  await page.keyboard.press('Escape');
  await page.setViewportSize({ width: 1366, height: 900 });
  await goTo(page, 'overview', 'central');
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
});
