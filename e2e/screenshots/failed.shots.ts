/** The way from the incident about failed messages to their processing, on a cluster that is not the demo. */
import { expect, test, type Page } from '@playwright/test';
import type { NatsConnection } from 'nats.ws';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { chooseAction } from '#e2e/support/action-menu.ts';
import { goTo } from '#e2e/support/console.ts';
import { verdictOf } from '#e2e/support/demo.ts';
import { messagesMenuItem } from '#e2e/support/messages.ts';
import { afterServices, clientUrl, startService, stopServices } from '#e2e/support/service.ts';
import { saveInBothThemes } from './save.ts';

const patient = { timeout: 90_000 };

test.use({
  viewport: { width: 1366, height: 768 },
  contextOptions: { reducedMotion: 'reduce' },
  actionTimeout: 30_000,
});
test.describe.configure({ timeout: 600_000 });
test.afterEach(stopServices);

async function save(page: Page, name: string) {
  await page.mouse.move(0, 0);
  await saveInBothThemes(page, name);
}

/** Starts a worker that rejects the Swiss invoices until it is mended, and notes what it has processed. */
async function startWorker(client: NatsConnection, stream: string, name: string, isMended: boolean) {
  const worker = { isMended, processed: [] as string[] };
  const messages = await (
    await client.jetstream().consumers.get(stream, name)
  ).consume({
    max_messages: 50,
    expires: 2000,
    callback: (message) => {
      if (!worker.isMended && message.string().includes('CHF')) message.nak();
      else {
        worker.processed.push(message.string());
        message.ack();
      }
    },
  });
  afterServices(() => messages.stop());
  return worker;
}

const invoices = (count: number, currency: (at: number) => string) =>
  Array.from({ length: count }, (_, at) =>
    JSON.stringify({ invoice: 40_000 + at, currency: currency(at), cents: 990 + 35 * at }),
  );

test('failed messages are kept, sent again and replayed', async ({ page }) => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['zrh-1', 'zrh-2', 'zrh-3'] });
  afterServices(() => cluster.dispose());
  const consumers = { INVOICES: ['ledger', 'archive'], REMINDERS: ['mailer'] };
  await createStream(cluster, { name: 'INVOICES', subjects: ['invoices.>'], num_replicas: 3 });
  await createStream(cluster, { name: 'REMINDERS', subjects: ['reminders.>'], num_replicas: 3, retention: 'interest' });
  for (const [stream, names] of Object.entries(consumers))
    for (const name of names) {
      const config = { durable_name: name, ack_policy: 'explicit', max_deliver: 3 };
      await askApp(cluster, `CONSUMER.DURABLE.CREATE.${stream}.${name}`, { stream_name: stream, config });
    }
  const { admin: login, app } = cluster.logins;
  await page.goto((await startService({ urls: cluster.servers.map(clientUrl), login, accounts: [app] })).address);
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
  const client = await connectAs(cluster, 'app', undefined, 'billing');
  afterServices(() => client.close());
  const ledger = await startWorker(client, 'INVOICES', 'ledger', false);
  const archive = await startWorker(client, 'INVOICES', 'archive', true);
  const mailer = await startWorker(client, 'REMINDERS', 'mailer', false);
  const dialog = page.locator('dialog[open]');

  await goTo(page, 'streams/APP/REMINDERS/consumers/mailer');
  await expect(page.getByTestId('keep-advice')).toBeVisible(patient);
  await save(page, 'keep-advice');
  await goTo(page, 'streams/APP/REMINDERS');
  await chooseAction(page, 'Keep failed messages…');
  await expect(dialog.getByRole('button', { name: 'Start keeping' })).toBeVisible();
  await save(page, 'keep');
  await dialog.getByRole('button', { name: 'Start keeping' }).click();
  await expect(page.getByTestId('keep')).toHaveAttribute('data-state', 'kept', patient);
  await page.keyboard.press('Escape');

  await publishAsApp(cluster, 'reminders.due', ...invoices(12, () => 'CHF'));
  await publishAsApp(cluster, 'invoices.issued', ...invoices(1200, (at) => (at % 10 === 0 ? 'CHF' : 'EUR')));
  await goTo(page, 'failed');
  await expect(page.getByTestId('failed-count')).toHaveAttribute('data-count', '132', patient);
  await expect(page.getByTestId('failed-message').first()).toContainText('CHF');
  await save(page, 'failed-all');
  await page.getByLabel('Grouping').selectOption('By subject');
  await expect(page.getByTestId('failure-group')).toHaveCount(2);
  await save(page, 'failed-groups');

  // From the incident to the outcome, in five clicks.
  await goTo(page, 'overview');
  await page
    .locator('[data-testid="finding"][data-code="consumerMaxDeliver"]', { hasText: 'ledger' })
    .getByRole('link')
    .first()
    .click(patient);
  await expect(page.getByTestId('incident-guide')).toBeVisible();
  await save(page, 'failed-incident');
  await page.getByRole('link', { name: 'Failed messages: ledger' }).click();
  await expect(page.getByTestId('failed-message').first()).toContainText('CHF');
  await save(page, 'failed');
  ledger.isMended = true;
  await page.getByRole('button', { name: 'Send 120 messages again…' }).click();
  await expect(dialog).toContainText('archive gets 120 messages a second time');
  await expect(dialog.getByRole('radio', { name: /directly/ })).toBeEnabled(patient);
  await save(page, 'send-again');
  await dialog.getByRole('radio', { name: /directly/ }).check();
  await expect(dialog).toContainText('120 messages are delivered directly');
  await dialog.getByRole('button', { name: 'Send 120 messages' }).click();
  await expect(dialog).toContainText('All 120 messages were processed', patient);
  await save(page, 'sent-again');
  expect([ledger.processed.length, new Set(ledger.processed).size, archive.processed.length]).toEqual([
    1200, 1200, 1200,
  ]);
  await page.keyboard.press('Escape');

  await goTo(page, 'streams/APP/REMINDERS/consumers/mailer');
  await page.getByRole('button', { name: 'Read message 12' }).click();
  await expect(dialog).toContainText('40011');
  await save(page, 'failed-message');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Send 12 messages again…' }).click();
  await expect(dialog).toContainText('The consumer mailer gets 12 messages');
  await save(page, 'send-kept');
  await dialog.getByRole('button', { name: 'Send 12 messages' }).click();
  await expect(page.getByTestId('resend-outcome')).toContainText('Failed again: 12', patient);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('failed-message').first()).toHaveAttribute('data-state', 'failedAgain');
  await save(page, 'failed-again');
  mailer.isMended = true;
  await page.getByRole('button', { name: 'Send 12 messages again…' }).click();
  await dialog.getByRole('button', { name: 'Send 12 messages' }).click();
  await expect(dialog).toContainText('All 12 messages were processed', patient);
  await page.keyboard.press('Escape');
  expect(mailer.processed).toHaveLength(12);

  await goTo(page, 'streams/APP/INVOICES/messages');
  await (await messagesMenuItem(page, 'Replay range…')).click();
  await dialog.getByRole('radio', { name: 'Another subject' }).check();
  await dialog.getByRole('textbox', { name: 'Subject' }).fill('reminders.due');
  await expect(dialog).toContainText('published to the stream REMINDERS');
  await save(page, 'replay');
  await dialog.getByRole('button', { name: 'Replay 1,200 messages' }).click();
  await dialog.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByTestId('resend-run')).toHaveAttribute('data-state', 'paused');
  await page.keyboard.press('Escape');
  await page.getByTestId('runs').click();
  await expect(page.getByTestId('run').first()).toContainText('Paused');
  await save(page, 'replay-runs');
  await dialog.getByRole('button', { name: 'Resume…' }).click();
  await dialog.getByRole('button', { name: /^Replay .* messages$/ }).click();
  await expect(dialog).toContainText('All 1,200 messages were stored', patient);
  await dialog.getByRole('link', { name: 'Show the outcome of each message' }).click();
  await expect(page.getByTestId('failed-message').first()).toContainText('Published as');
  await save(page, 'replayed');
  await expect.poll(() => mailer.processed.length).toBe(1212);
  await goTo(page, 'overview');
  await expect(verdictOf(page)).toHaveText('Healthy', patient);
  await goTo(page, 'failed');
  await page.setViewportSize({ width: 390, height: 800 });
  await expect(page.getByTestId('failed-message').first()).toBeVisible();
  await save(page, 'failed-phone');
});
