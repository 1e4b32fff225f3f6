/** Ten everyday tasks, each from the overview. Here every click, every key and every typed value is a step. */
import type { Locator, Page } from '@playwright/test';
import { AckPolicy, type NatsConnection } from 'nats.ws';
import { startApplications } from '#scripts/demo/applications.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { pricing } from '#scripts/demo/shop/prices.ts';
import { askForStock, stockService } from '#scripts/demo/shop/stock.ts';
import { createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { goTo, openDemo, serverRow } from '#e2e/support/console.ts';
import { addConnection } from '#e2e/support/login.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { navLink, patient } from './tally.ts';

let world: World;
let client: NatsConnection;
let applications: Awaited<ReturnType<typeof startApplications>>;

test.use({ actionTimeout: 30_000 });
test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  for (const name of ['PRICES', 'TASKS'])
    await createStream(world.cluster, { name, subjects: [`${name.toLowerCase()}.>`], num_replicas: 3 }, 'app');
  const visitor = { name: 'visitor', account: 'app', jobs: [{ rate: 5, run: askForStock }] } as const;
  applications = await startApplications(world.cluster, [pricing, stockService, visitor]);
  client = await connectAs(world.cluster, 'app', undefined, 'mailer-service');
});
test.afterAll(async () => {
  await Promise.all([applications.stop(), client.close()]);
  await world.dispose();
});
test.beforeEach(async ({ page }) => {
  await openDemo(page, world);
  await goTo(page, 'access?account=APP');
  await addConnection(page, 'APP', world.cluster.logins.app);
  await navLink(page, 'Overview').click();
});

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });

function startCounting(page: Page) {
  let steps = 0;
  const step = async (action: Promise<void>) => {
    await action;
    steps += 1;
  };
  return {
    click: (target: Locator) => step(target.click()),
    async type(field: Locator, text: string) {
      await expect(field).toBeFocused();
      await step(field.fill(text));
    },
    async jump(query: string, first: RegExp) {
      await step(page.keyboard.press('Control+k'));
      await step(page.keyboard.type(query));
      await expect(page.getByRole('dialog').getByRole('option').first()).toHaveText(first);
      await step(page.keyboard.press('Enter'));
    },
    /** Counts from zero again afterwards. */
    async reach(task: string, maxSteps: number, outcome: Locator, text: string | RegExp) {
      await expect(outcome.first()).toContainText(text, patient);
      console.log(`${task}: ${String(steps)} steps`);
      expect(steps, task).toBeLessThanOrEqual(maxSteps);
      steps = 0;
    },
  };
}

test('find a stream, and read its Protobuf messages', async ({ page }) => {
  await goTo(page, 'accounts/APP');
  await button(page, 'Protobuf schemas…').click();
  const choosing = page.waitForEvent('filechooser');
  await button(page, 'Add files…').click();
  await (await choosing).setFiles('scripts/demo/shop/prices.proto');
  await expect(page.getByTestId('schema-file')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await navLink(page, 'Overview').click();

  const user = startCounting(page);
  await user.jump('prices', /^PRICES/);
  await user.reach('find a stream', 3, page.getByRole('heading', { level: 1 }), 'PRICES');
  await user.click(page.getByRole('link', { name: 'Messages', exact: true }));
  await user.reach('read its last messages', 1, page.getByTestId('message-row'), 'prices.changed');
  await user.click(page.getByTestId('message-row').first());
  await user.reach('read a Protobuf body', 1, page.getByTestId('reader'), 'changedAt');
});

test('watch a core subject', async ({ page }, { title }) => {
  const user = startCounting(page);
  await user.jump('watch stock.*', /^Watch stock/);
  await user.click(button(page, 'Start watching'));
  await user.reach(title, 4, page.getByTestId('message-row'), 'stock.SKU');
});

for (const [task, body, maxSteps] of [
  ['send a request', '', 4],
  ['send a request with a body', '{}', 5],
] as const)
  test(task, async ({ page }) => {
    const user = startCounting(page);
    await user.jump('request stock.SKU-1000', /^Send a request to/);
    if (body !== '') await user.type(page.getByLabel('Body', { exact: true }), body);
    await user.click(button(page, 'Send request'));
    await user.reach(task, maxSteps, page.getByTestId('request-result'), 'available');
  });

test('edit a key, and see its history', async ({ page }, { title }) => {
  await (await client.jetstream().views.kv('settings', { history: 5 })).put('currency', 'EUR');
  const user = startCounting(page);
  await user.click(navLink(page, 'KV buckets'));
  await user.click(page.getByRole('main').getByRole('link', { name: 'settings' }));
  await user.click(page.getByTestId('key-row'));
  await user.click(button(page, 'Write value…'));
  await user.click(page.getByLabel('Value (text)'));
  await user.type(page.getByLabel('Value (text)'), 'CHF');
  await user.click(button(page, 'Write'));
  await expect(page.getByTestId('key-revision')).toHaveCount(2);
  await user.reach(title, 7, page.getByTestId('key-body'), 'CHF');
});

async function addConsumer(name: string, settings: object) {
  const config = { durable_name: name, ack_policy: AckPolicy.Explicit, filter_subject: `tasks.${name}`, ...settings };
  await (await client.jetstreamManager()).consumers.add('TASKS', config);
  for (const body of ['first', 'second'])
    await client.jetstream().publish(`tasks.${name}`, body, retryingPublishOptions);
  return client.jetstream().consumers.get('TASKS', name);
}

test('see why a consumer is behind', async ({ page }, { title }) => {
  const metadata = { 'io.nats.monitor.stalled-after': '5s' };
  const consumer = await addConsumer('mailer', { max_ack_pending: 1, ack_wait: 2e9, metadata });
  await consumer.consume({ callback: () => undefined });
  const user = startCounting(page);
  await user.click(navLink(page, 'Consumers'));
  await user.click(page.getByTestId('consumer-row').getByRole('link', { name: 'mailer' }));
  await user.reach(title, 2, page.getByTestId('hold-up'), /Blocked at message.*mailer-service/);
});

test('send failed messages again', async ({ page }, { title }) => {
  const consumer = await addConsumer('printer', {});
  await consumer.consume({
    callback: (message) => (message.info.deliverySequence <= 2 ? message.term() : message.ack()),
  });
  const user = startCounting(page);
  await user.click(navLink(page, 'Consumers'));
  await user.click(page.getByRole('link', { name: 'Failed messages' }));
  await user.click(button(page, 'Send 2 messages again…'));
  await user.click(page.getByRole('dialog').getByRole('button', { name: /^Send 2/ }));
  await user.reach(title, 4, page.getByRole('dialog'), 'All 2 messages were processed');
});

test('step down a leader', async ({ page }, { title }) => {
  const user = startCounting(page);
  await user.jump('step down prices', /Step down.*PRICES/);
  await user.click(button(page, /^Step down (n\d|PRICES)/));
  await user.reach(title, 4, page.locator('[data-testid="outcome"][data-state="verified"]'), /n\d/);
});

test('see that a server has died', async ({ page }, { title }) => {
  await world.cluster.kill('n3');
  await startCounting(page).reach(title, 0, serverRow(page, 'n3'), /not responding/i);
});
