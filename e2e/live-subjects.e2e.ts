import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { headers, type NatsConnection } from 'nats.ws';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { sampleMessages } from '#testing/protobuf/samples.ts';
import { expectCleanAtRest } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { openFromPalette, startWatching, watchCounts } from './support/live-subjects.ts';
import { addConnection } from './support/login.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const order = sampleMessages[0]!;
let world: World;
let client: NatsConnection;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await createStream(world.cluster, { name: 'SALES', subjects: ['sales.>'] }, 'app');
  client = await connectAs(world.cluster, 'app', undefined, 'stock-service');
  client.subscribe('stock.*', {
    callback: (_, request) => {
      const fields = headers();
      if (request.subject !== 'stock.lamp') fields.set('Nats-Service-Error', 'No such product');
      request.respond(order.bytes, { headers: fields });
    },
  });
});
test.afterAll(async () => {
  await client.close();
  await world.dispose();
});

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const subjectField = (page: Page) => page.getByRole('textbox', { name: 'Subject', exact: true });
const tab = (page: Page, name: RegExp) => page.getByRole('main').getByRole('navigation').getByRole('link', { name });

/** Core NATS keeps nothing for a subscriber of which the publisher's server has not heard yet. */
const waitUntilWatched = () =>
  expect(() =>
    expect(client.request('till.probe', '', { timeout: 100 })).rejects.toMatchObject({ code: 'TIMEOUT' }),
  ).toPass({ timeout: 15_000 });

test('a watch is paused, filtered, read and saved, and ends with its screen', { tag: '@verify' }, async ({ page }) => {
  await openDemo(page, world);
  await openFromPalette(page, 'subscribe', 'Watch a subject');
  await expect(subjectField(page)).toBeFocused();
  await page.keyboard.type('till.>');
  await expect(page.getByText('A watch hides “no responders” from others')).toBeVisible();
  await addConnection(page, 'APP', world.cluster.logins.app);
  await startWatching(page);
  await waitUntilWatched();
  await page.getByLabel('Filter by text').fill('till.sale');
  client.publish('till.sale', order.bytes);
  const rows = page.getByTestId('message-row');
  await expect(rows).toHaveText([/"1":"lamp"/]);

  await button(page, 'Pause').click();
  client.publish('till.sale', 'second');
  await expect(page.getByTestId('watch-later')).toHaveText('Paused, received since: 1');
  await expect(rows).toHaveCount(1);
  await button(page, 'Resume').click();
  await expect(rows).toHaveCount(2);
  await rows.last().click();
  await expect(page.getByTestId('protobuf-type')).toHaveAttribute('data-state', 'numbered');
  await expectCleanAtRest(page);

  const downloading = page.waitForEvent('download');
  await button(page, 'Save').click();
  const lines = (await readFile(await (await downloading).path(), 'utf8')).trim().split('\n');
  const { received, filtered } = await watchCounts(page);
  expect(lines.map((line): unknown => JSON.parse(line))).toMatchObject([
    { subject: 'till.sale', body_base64: Buffer.from(order.bytes).toString('base64') },
    { subject: 'till.sale', body: 'second' },
    { summary: { received, messages: 2, filtered_out: filtered } },
  ]);

  await goTo(page, 'activity');
  await expect(page.getByRole('row', { name: /Watch subject.*till\.>/ })).toBeVisible();
  await expect(() =>
    expect(client.request('till.probe', '', { timeout: 100 })).rejects.toMatchObject({ code: '503' }),
  ).toPass({ timeout: 15_000 });
});

test('a request and a trace start from where a subject goes', { tag: '@verify' }, async ({ page }) => {
  await openDemo(page, world);
  await goTo(page, 'streams');
  await page.getByLabel('Filter streams').fill('stock.lamp');
  await page.getByRole('link', { name: 'Request', exact: true }).click();
  await addConnection(page, 'APP', world.cluster.logins.app);
  const newest = page.getByTestId('request-result').first();
  const send = async (subject: string, outcome: RegExp) => {
    await subjectField(page).fill(subject);
    await button(page, 'Send request').click();
    await expect(newest).toContainText(outcome);
  };
  await send('stock.lamp', /Reply after .*lamp.*Protobuf/);
  await send('stock.vase', /Service error after .*No such product/);
  await send('unserved', /No responders after/);
  await expectCleanAtRest(page);
  await subjectField(page).fill('$JS.API.INFO');
  await expect(button(page, 'Send request')).toHaveAttribute('aria-disabled', 'true');
  await subjectField(page).fill('sales.new');
  await expect(page.getByText('The stream SALES stores this subject')).toBeVisible();

  await tab(page, /^Trace/).click();
  await button(page, 'Trace').click();
  await expect(page.getByTestId('trace-verdict')).toContainText(/would arrive.*1 stream/);
  await expect(page.locator('[data-testid="trace-step"][data-kind="stream"]')).toContainText('SALES');
  await expectCleanAtRest(page);
  expect((await (await client.jetstreamManager()).streams.info('SALES')).state.last_seq).toBe(0);
  await goTo(page, 'activity');
  await expect(page.getByRole('row', { name: /Send request/ })).toHaveCount(3);
});
