import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { AckPolicy, headers, type NatsConnection } from 'nats.ws';
import { request } from '#scripts/cluster/request.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
/** Another client than Conclave. */
let deployer: NatsConnection;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await createStream(world.cluster, { name: 'JOBS', subjects: ['jobs.>'], num_replicas: 3 });
  deployer = await connectAs(world.cluster, 'app', undefined, 'deployer');
});
test.afterAll(async () => {
  await deployer.close();
  await world.dispose();
});

/** Without those about Conclave's connection, which every filter keeps. */
const entries = (page: Page) => page.locator('[data-testid="activity"]:not([data-kind="link"])');
const entry = (page: Page, kind: string) => page.locator(`[data-testid="activity"][data-kind="${kind}"]`);
const manager = () => deployer.jetstreamManager({ timeout: 20_000 });

/** Opens the console and waits until it hears the advisories of APP. */
async function openListening(page: Page) {
  await openDemo(page, world);
  await goTo(page, 'access?account=APP');
  await expect(page.getByTestId('advisories')).toHaveAttribute('data-state', 'received');
}

test('what another client does is listed with who and when', async ({ page }) => {
  await openListening(page);
  await goTo(page, 'activity');
  // The engine's clock and this one may differ by a few milliseconds.
  const begun = Date.now() - 1000;
  const { streams } = await manager();
  await streams.add({ name: 'SHORT', subjects: ['short'] });
  await deployer.jetstream().publish('short', 'one', retryingPublishOptions);
  await streams.update('SHORT', { max_msgs: 10 });
  await streams.purge('SHORT');
  await streams.delete('SHORT');
  const wrong = { user: 'app', password: 'not-the-password' };
  for (const server of ['n1', 'n2'])
    await expect(request(world.cluster.server(server).clientPort, wrong, '$JS.API.INFO')).rejects.toThrow();

  for (const kind of ['streamCreated', 'streamChanged', 'streamPurged', 'streamDeleted']) {
    await expect(entry(page, kind)).toContainText(/APP\/SHORT.*deployer.*app.*127\.0\.0\.1/);
    const time = Date.parse((await entry(page, kind).locator('time').getAttribute('datetime')) ?? '');
    expect(time).toBeGreaterThanOrEqual(begun);
    expect(time).toBeLessThanOrEqual(Date.now() + 1000);
  }
  await expect(entry(page, 'streamChanged')).toContainText('max_msgs: unlimited → 10');
  await expect(entry(page, 'streamPurged')).toContainText('1 message');
  await expect(entry(page, 'loginRefused')).toContainText(/×2.*app.*127\.0\.0\.1.*Authentication Failure/);
  await expect(page.getByTestId('advisories-missing')).toHaveCount(0);
  await expectCleanAtRest(page);

  await page.getByLabel('Kind of event').selectOption('Refused sign-ins');
  await expect(page).toHaveURL(/kind=logins/);
  await expect(entries(page)).toHaveCount(1);
  await page.getByRole('button', { name: 'Export' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'JSON' }).click();
  const exported = await readFile(await (await download).path(), 'utf8');
  const { rows } = JSON.parse(exported) as { rows: { event: string }[] };
  expect(rows.filter(({ event }) => event !== 'link')).toMatchObject([
    { event: 'loginRefused', times: 2, user: 'app', address: '127.0.0.1' },
  ]);
  expect(exported).not.toContain(wrong.password);

  await goTo(page, 'streams/APP/SHORT');
  await expect(page.getByTestId('deletion')).toContainText(
    /Deleted at .*\d:\d\d by deployer, user app, 127\.0\.0\.1\./,
  );
  await page.getByRole('link', { name: 'View its activity' }).click();
  await expect(entries(page)).toHaveCount(4);
  const details = page.getByRole('dialog', { name: 'Stream changed' });
  await entry(page, 'streamChanged').getByText('Stream changed').click();
  await expect(details).toContainText('nats.ws');
  await page.keyboard.press('Escape');
  await expect(details).toHaveCount(0);
  await entry(page, 'streamChanged').press('Enter');
  await expect(details).toContainText('max_msgs');
});

test('a message that reached max_deliver is read and published again', { tag: '@verify' }, async ({ page }) => {
  await openListening(page);
  const { user, password } = world.cluster.logins.app;
  await addConnection(page, 'APP', { user, password });
  const config = { durable_name: 'worker', ack_policy: AckPolicy.Explicit, max_deliver: 2, ack_wait: 600e9 };
  await askApp(world.cluster, 'CONSUMER.DURABLE.CREATE.JOBS.worker', { stream_name: 'JOBS', config });
  const trace = headers();
  trace.set('X-Trace', 'abc');
  const stream = deployer.jetstream({ timeout: 20_000 });
  // Both would keep the server from storing the message again.
  await stream.publish('jobs.mail', '{"to":"ada"}', { headers: trace, msgID: 'job-1', expect: { lastSequence: 0 } });
  await stream.publish('jobs.mail', 'garbage');
  const worker = await stream.consumers.get('JOBS', 'worker');
  const next = () => worker.next({ expires: 20_000 });
  const [first, second] = [await next(), await next()];
  second?.term('not JSON');
  first?.nak();
  (await next())?.nak();
  // Older servers notice that the deliveries are used up only when they try the next one.
  const afterwards = worker.next({ expires: 120_000 });

  await goTo(page, 'activity');
  await expect(entry(page, 'maxDeliveries')).toContainText(/APP\/JOBS\/worker.*sequence 1/);
  await entry(page, 'maxDeliveries').getByRole('link', { name: 'APP/JOBS/worker' }).click();
  const failed = (sequence: number) => page.locator(`[data-testid="failed-message"][data-sequence="${sequence}"]`);
  await expect(failed(1)).toContainText(/jobs\.mail.*ada.*Max deliveries reached/);
  await expect(failed(2)).toContainText(/garbage.*Message terminated · not JSON/);

  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: 'Read message 1' }).click();
  await expect(dialog).toContainText(/jobs\.mail.*X-Trace.*ada/);
  await dialog.getByRole('link', { name: 'Edit and publish again…' }).click();
  await expect(page.getByTestId('republish')).toContainText(/gets it again.*worker.*Unchanged.*Nats-Msg-Id: job-1/);
  await page.getByTestId('publish-send').click();
  await expect(page.getByTestId('publish-answer')).toContainText('Stored in JOBS as sequence 3');
  await expectCleanAtRest(page);
  const again = await afterwards;
  expect([again?.seq, again?.string(), again?.headers?.get('X-Trace')]).toEqual([3, '{"to":"ada"}', 'abc']);
  await page.getByTestId('publish-send').click();
  await expect(page.getByTestId('publish-answer').first()).toHaveAttribute('data-state', 'duplicate');
  await page.goBack();

  const { streams, consumers } = await manager();
  await streams.deleteMessage('JOBS', 2);
  await page.getByRole('button', { name: 'Read message 2' }).click();
  await expect(dialog).toContainText('No message at sequence 2');
  await expect(dialog.getByRole('link', { name: 'Edit and publish again…' })).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect(failed(1)).toHaveAttribute('data-state', 'sentAgain');
  again?.term();
  await expect(failed(3)).toHaveAttribute('data-state', 'failedAgain');
  await failed(3).getByRole('checkbox').check();
  await page.getByRole('button', { name: 'Send 1 selected message again…' }).click();
  await expect(dialog).toContainText('The consumer worker gets 1 message.');
  await expectCleanAtRest(page);
  await dialog.getByRole('button', { name: 'Send 1 message' }).click();
  const sentAgain = await next();
  expect([sentAgain?.string(), sentAgain?.headers?.get('Conclave-Sequence')]).toEqual(['{"to":"ada"}', '1']);
  await expect(page.getByTestId('resend-outcome')).toContainText('Sent again: 1');
  sentAgain?.ack();
  await expect(dialog).toContainText('The message was processed');
  await page.keyboard.press('Escape');
  await expect(failed(3)).toHaveAttribute('data-state', 'processed');

  await consumers.delete('JOBS', 'worker');
  await expect(page.getByTestId('deletion')).toContainText('by deployer');
});

test('failed messages are sent again, and their consumer processes them', { tag: '@verify' }, async ({ page }) => {
  await createStream(world.cluster, { name: 'TASKS', subjects: ['tasks.>'], num_replicas: 3 });
  await openListening(page);
  await addConnection(page, 'APP', world.cluster.logins.app);
  const config = { durable_name: 'printer', ack_policy: AckPolicy.Explicit, filter_subject: 'tasks.print' };
  await (await manager()).consumers.add('TASKS', config);
  for (const body of ['first', 'second'])
    await deployer.jetstream().publish('tasks.print', body, retryingPublishOptions);
  const printer = await deployer.jetstream().consumers.get('TASKS', 'printer');
  await printer.consume({
    callback: (message) => (message.info.deliverySequence <= 2 ? message.term() : message.ack()),
  });

  await goTo(page, 'streams/APP/TASKS/consumers/printer');
  await page.getByRole('button', { name: 'Send 2 messages again…' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: /^Send 2/ }).click();
  await expect(dialog).toContainText('All 2 messages were processed', { timeout: 60_000 });
});
