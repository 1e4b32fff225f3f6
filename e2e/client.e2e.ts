import { connectAs } from '#scripts/demo/client.ts';
import { askAs, createStream } from '#testing/account-api.ts';
import { configuredAccounts } from '#testing/account-worlds.ts';
import { sampleServers } from '#testing/monitoring.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo } from './support/console.ts';
import { addConnection, logIn, passwordOf } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
const { accounts, system, of } = configuredAccounts();

test.beforeAll(async () => {
  world = await startWorld({ build: 'production', fill: false, accounts, names: ['n1', 'n2', 'n3'] });
  await world.cluster.waitUntilHealthy();
  const { cluster } = world;
  await createStream(cluster, { name: 'THREE', subjects: ['three', 'three.>'], num_replicas: 3 }, 'orders');
  const reader = { stream_name: 'THREE', config: { durable_name: 'reader', ack_policy: 'explicit' } };
  await askAs(cluster, 'orders', 'CONSUMER.DURABLE.CREATE.THREE.reader', reader);
});
test.afterAll(() => world.dispose());

const messages = async () => (await sampleServers(world.cluster)).streams.get('ORDERS/THREE')?.messages;

test(
  'messages are published singly and in bulk, then fetched and acknowledged manually',
  { tag: '@verify' },
  async ({ page }) => {
    await logIn(page, world, system);
    await goTo(page, 'streams/ORDERS/THREE');
    await page.getByRole('link', { name: 'Publish…' }).click();
    await expect(page.getByLabel('Subject', { exact: true })).toHaveValue('three');
    await page.getByLabel('Body', { exact: true }).fill('typed before the connection');
    // Without an account connection, the page says so and links to the sign-in.
    await expect(page.getByTestId('publish-send')).toHaveAttribute('aria-disabled', 'true');
    await addConnection(page, 'ORDERS', passwordOf(of.ORDERS));
    await expect(page.getByLabel('Body', { exact: true })).toHaveValue('typed before the connection');
    await expect(page.getByTestId('needs-connection')).toHaveCount(0);

    await page.getByRole('button', { name: 'Add header' }).click();
    await page.getByLabel('Name of header 1').fill('X-Trace');
    await page.getByLabel('Value of header 1').fill('abc');
    await page.getByTestId('publish-send').click();
    const answer = page.getByTestId('publish-answer');
    await expect(answer.first()).toHaveAttribute('data-state', 'stored', { timeout: 15_000 });
    await expect(answer.first()).toContainText('Stored in THREE as sequence 1');
    await expectCleanAtRest(page);
    await page.getByText('Server-side checks').click();
    await page.getByLabel('Expected last sequence', { exact: true }).fill('7');
    await page.getByTestId('publish-send').click();
    await expect(answer).toHaveCount(2);
    await expect(answer.first()).toContainText('error 10071');
    expect(await messages()).toBe(1);

    await page.getByRole('button', { name: 'Many messages' }).click();
    await page.getByLabel('Body', { exact: true }).fill('publication #{{n}} @ {{time}}');
    await page.getByLabel('Count', { exact: true }).fill('20');
    await page.getByLabel('Interval (ms)').fill('10');
    await page.getByTestId('publish-send').click();
    const progress = page.getByTestId('publish-progress');
    await expect(progress).toHaveAttribute('data-state', 'done', { timeout: 15_000 });
    await expect(progress).toHaveAttribute('data-stored', '20');
    expect(await messages()).toBe(21);
    await expectCleanAtRest(page);

    // A bulk publish keeps running after leaving the page and returning.
    await page.getByLabel('Count', { exact: true }).fill('5000');
    await page.getByTestId('publish-send').click();
    await expect(progress).toHaveAttribute('data-state', 'running');
    await goTo(page, 'streams/ORDERS/THREE');
    await expect(page.locator('[data-testid="consumer-row"]')).toHaveCount(1);
    await goTo(page, 'streams/ORDERS/THREE/publish');
    await expect(progress).toHaveAttribute('data-state', 'running');
    await page.getByTestId('publish-stop').click();
    await expect(progress).toHaveAttribute('data-state', 'stopped');
    const stored = Number(await progress.getAttribute('data-stored'));
    expect(stored).toBeGreaterThan(0);
    expect(stored).toBeLessThan(5000);
    await expect.poll(messages).toBe(21 + stored);

    await goTo(page, 'streams/ORDERS/THREE/consumers');
    await page.getByRole('link', { name: 'Fetch…' }).click();
    await page.getByLabel('Batch size').fill('3');
    await page.getByTestId('fetch').click();
    const delivery = page.getByTestId('delivery');
    await expect(delivery).toHaveCount(3);
    await expect(delivery.last()).toContainText('typed before the connection');
    await expect(delivery.last()).toContainText('X-Trace');
    await expectCleanAtRest(page);
    await delivery.last().getByRole('button', { name: 'Acknowledge' }).click();
    await expect(delivery.last()).toHaveAttribute('data-state', 'acknowledge');
    await delivery.nth(1).getByRole('button', { name: 'Nak', exact: true }).click();
    await expect(delivery.nth(1)).toHaveAttribute('data-state', 'negative');
    await page.getByLabel('Batch size').fill('1');
    await page.getByTestId('fetch').click();
    await expect(delivery).toHaveCount(4);
    await expect(delivery.first()).toHaveAttribute('data-sequence', '2');
    await expect(delivery.first()).toContainText('delivered 2 times');
    await page.getByTestId('acknowledge-all').click();
    await expect(page.locator('[data-testid="delivery"][data-state="acknowledge"]')).toHaveCount(3);
  },
);

test('a rollup is confirmed as a purge, and the audit log shows it', async ({ page }) => {
  const name = 'LEDGER_OF_ALL_PAYMENTS_IN_THE_EUROPEAN_REGION_2026';
  const subject = 'ledger.payments.europe.customer-0123456789-0123456789-0123456789-0123456789.balance';
  await createStream(world.cluster, { name, subjects: ['ledger.>'], allow_rollup_hdrs: true }, 'orders');
  await logIn(page, world, system);
  await goTo(page, `streams/ORDERS/${name}/publish`);
  await addConnection(page, 'ORDERS', passwordOf(of.ORDERS));
  const app = await connectAs(world.cluster, 'orders');
  for (const to of ['ledger.other', subject, subject, subject]) await app.request(to);
  await app.close();

  await goTo(page, `streams/ORDERS/${name}/publish`);
  await page.getByLabel('Subject', { exact: true }).fill('$JS.API.INFO');
  await expect(page.getByTestId('publish-send')).toHaveAttribute('title', /the servers’ own subjects/);
  await page.getByLabel('Subject', { exact: true }).fill(subject);
  await page.getByRole('button', { name: 'Add header' }).click();
  await page.getByLabel('Name of header 1').fill('Nats-Rollup');
  await page.getByLabel('Value of header 1').fill('sub');
  await page.getByRole('button', { name: 'Publish and purge…' }).click();
  const dialog = page.getByRole('dialog');
  const confirm = dialog.getByRole('button', { name: 'Publish and purge' });
  await expect(dialog).toContainText('Deletes at most 3 messages out of 4');
  await expect(confirm).toHaveAttribute('aria-disabled', 'true');
  await expectCleanAtRest(page);
  await dialog.getByRole('textbox').fill(name);
  await confirm.click();
  await expect(page.getByTestId('publish-answer')).toHaveAttribute('data-state', 'stored');
  await expect
    .poll(() => askAs(world.cluster, 'orders', `STREAM.INFO.${name}`))
    .toMatchObject({ state: { messages: 2 } });
  await goTo(page, `activity?account=ORDERS&stream=${name}&filter=balance`);
  await expect(page.locator('[data-command="rollup"]')).toContainText('purges up to 3 messages');
});
