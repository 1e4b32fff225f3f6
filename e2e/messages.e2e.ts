import type { Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { expectClean } from './support/axe.ts';
import { goTo, openDemo } from './support/console.ts';
import { addConnection } from './support/login.ts';
import { addFilter, messagesMenuItem, searchBar } from './support/messages.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const count = 1200;

let world: World;
let publish: (subject: string, body: string | Uint8Array) => Promise<void>;
let remove: (seq: number) => Promise<void>;
let stored: (seq: number) => Promise<Buffer>;
let stop: () => Promise<void>;

test.beforeEach(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const app = await connectAs(world.cluster, 'app');
  stop = () => app.close();
  await world.cluster.waitUntilHealthy();
  const manager = await app.jetstreamManager({ checkAPI: false });
  await expect(async () => {
    await manager.streams.add({ name: 'LOG', subjects: ['log.>'], num_replicas: 3, allow_direct: true });
  }).toPass({ timeout: 20_000 });
  const jetstream = app.jetstream({ checkAPI: false });
  publish = async (subject, body) => {
    await jetstream.publish(subject, body);
  };
  stored = async (seq) => Buffer.from((await manager.streams.getMessage('LOG', { seq })).data);
  remove = async (seq) => {
    await manager.streams.deleteMessage('LOG', seq);
  };
  for (let seq = 1; seq <= count; seq += 1) {
    const region = ['eu', 'us', 'asia'][seq % 3] ?? '';
    const body = JSON.stringify({ seq, text: `message ${String(seq)}` });
    // Sent one at a time to keep the order. The message ID deduplicates retries.
    const send = () => jetstream.publish(`log.${region}.${String(seq % 40)}`, body, { msgID: String(seq) });
    await askUntilAnswered(`message ${String(seq)}`, send);
  }
});

test.afterEach(async () => {
  await stop();
  await world.dispose();
});

const row = (page: Page) => page.getByTestId('message-row');

test(
  'messages are listed, located, filtered and read; deleted ranges and new messages appear',
  { tag: '@verify' },
  async ({ page }) => {
    for (const seq of [1190, 1191, 1192]) await remove(seq);
    await openDemo(page, world);
    await goTo(page, 'access?account=APP');
    const { user, password } = world.cluster.logins.app;
    await addConnection(page, 'APP', { user, password });
    await goTo(page, 'streams/APP/LOG');
    await page.getByRole('navigation', { name: 'Stream' }).getByRole('link', { name: 'Messages' }).click();

    // Newest first, with a row for the deleted range.
    await expect(row(page).first()).toContainText('1,200');
    await expect(page.getByTestId('deleted-row')).toContainText('1,190–1,192');
    await expect(page.getByTestId('range')).toContainText('3 deleted');

    // Open a message, then the next one by keyboard.
    await row(page).first().click();
    const reader = page.getByTestId('reader');
    await expect(reader).toContainText('"message 1200"');
    await page.getByRole('heading', { level: 1 }).focus();
    await page.keyboard.press('j');
    await expect(reader).toContainText('"message 1199"');
    await expect(page).toHaveURL(/message=1199/);
    await page.getByLabel('Show as').selectOption('Hex');
    await expect(reader).toContainText('{"seq":1199,"tex');
    await expectClean(page);
    await page.keyboard.press('Escape');
    await expect(reader).toHaveCount(0);

    // Go to a sequence in ascending order, then filter by subject.
    await page.getByRole('columnheader', { name: 'Sequence' }).getByRole('button').click();
    await expect(row(page).first()).toContainText('"message 1"');
    await searchBar(page).fill('40');
    await page.keyboard.press('Enter');
    await expect(row(page).first()).toContainText('"message 40"');
    await page.keyboard.press('Escape');
    await page.keyboard.type('/log.eu.7');
    await page.keyboard.press('Enter');
    await expect(row(page).first()).toContainText('log.eu.7');
    await expect(page.getByTestId('listed')).toHaveText('10 messages');

    // In live mode, new messages appear at the top.
    await page.getByRole('button', { name: 'Remove Subject' }).click();
    await page.getByRole('button', { name: 'Live', exact: true }).click();
    await expect(row(page).first()).toContainText('1,200');
    await publish('log.new', gzipSync('{"packed":"yes"}'));
    await expect(row(page).first()).toContainText('log.new');
    await row(page).first().click();
    await expect(reader).toContainText('Decompressed with gzip');
    await expect(reader).toContainText('"packed"');

    // A message deleted from the page disappears from the list.
    await page.getByRole('button', { name: 'Live', exact: true }).click();
    await page.getByRole('button', { name: 'Delete message…' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Confirmation').fill('1201');
    await dialog.getByRole('button', { name: /^Delete message/ }).click();
    await expect(dialog.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 20_000 });
    await dialog.getByRole('button', { name: 'Close' }).last().click();
    await expect(reader).toContainText('No message at sequence 1,201');
    await expect(row(page).first()).toContainText('1,200');

    await test.step('an address of an earlier release starts the list at its sequence', async () => {
      await goTo(page, 'streams/APP/LOG/messages?seq=40&find=on');
      await expect(row(page).first()).toContainText('"message 40"');
      await page.getByRole('button', { name: 'Remove To' }).click();
      await expect(row(page).first()).toContainText('1,200');
    });

    await test.step('a range is searched, and its matches are saved', async () => {
      await publish('log.note', '\ufeffGrüße\r\nMessage 119\r\n');
      await addFilter(page, 'From', '1001');
      await addFilter(page, 'Field', 'txet="message 1195"');
      await expect(page.getByRole('grid')).toContainText('None of 198 messages has a value at “txet”');
      await addFilter(page, 'Field', 'text="message 1195"');
      await expect(row(page).locator('mark')).toHaveText('"text":"message 1195"');
      await addFilter(page, 'Text', 'absent');
      await expect(page.getByTestId('search-status')).toContainText(/^0 matches(?! so far)/);
      await page.getByRole('button', { name: 'Remove Field' }).click();
      await searchBar(page).fill('MESSAGE 119');
      await expectClean(page);
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('search-status')).toContainText(
        /^8 matches.*Read 198 messages.*4 sequences held no/,
      );
      await expect(row(page).last().locator('mark')).toHaveText('message 119');
      expect(page.url()).not.toContain('MESSAGE');
      await expectClean(page);
      const download = page.waitForEvent('download');
      await (await messagesMenuItem(page, 'Save 8 matches as JSON lines')).click();
      const lines = (await readFile(await (await download).path(), 'utf8')).trimEnd().split('\n');
      expect(lines.slice(-2).map((line): unknown => JSON.parse(line))).toMatchObject([
        { seq: '1202', subject: 'log.note', body: '\ufeffGrüße\r\nMessage 119\r\n' },
        { summary: { complete: true, messages: 8 } },
      ]);
    });

    await test.step('a match is published again, unchanged and then edited', async () => {
      await row(page).first().click();
      await page.getByRole('link', { name: 'Edit and publish again…' }).click();
      const answer = page.getByTestId('publish-answer').first();
      await page.getByTestId('publish-send').click();
      await expect(answer).toContainText(/sequence 1,203.*stored as they were sent/);
      await page.getByLabel('Body', { exact: true }).fill('edited\n');
      await page.getByTestId('publish-send').click();
      await expect(answer).toContainText('sequence 1,204');
      expect([await stored(1203), await stored(1204)]).toEqual([await stored(1202), Buffer.from('edited\r\n')]);
      await expectClean(page);
      await answer.getByRole('link', { name: 'View message 1,204' }).click();
      await expect(reader).toContainText('edited');
      await page.keyboard.press('Escape');
      await page.setViewportSize({ width: 390, height: 800 });
      await expect(row(page).first().getByText('edited')).toBeVisible();
    });
  },
);

test(
  'subjects are counted by token, can be searched and link to their messages',
  { tag: '@verify' },
  async ({ page }) => {
    await openDemo(page, world);
    await goTo(page, 'streams/APP/LOG/subjects');
    const subject = page.getByTestId('subject-row');
    await expect(subject).toHaveCount(1);
    await expect(subject).toHaveAttribute('data-messages', String(count));
    await subject.first().click();
    await expect(subject).toHaveCount(3);
    await page.getByRole('row', { name: /eu/ }).click();
    await expect(page.getByTestId('subjects-status')).toContainText('40 subjects');
    await expectClean(page);
    await page.getByRole('searchbox', { name: 'Find subjects' }).fill('eu.39');
    await expect(subject).toHaveCount(1);
    await subject.first().click();
    await expect(page).toHaveURL(/messages\?subject=log\.eu\.39/);
    await expect(row(page).first()).toContainText('log.eu.39');
  },
);
