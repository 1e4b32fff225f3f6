import { expect, test, type Page } from '@playwright/test';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { addFilter } from '#e2e/support/messages.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { fillBigStream } from './big-stream.ts';
import { measured } from './measured.ts';

let world: World;
test.beforeAll(async () => {
  test.setTimeout(600_000);
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  await fillBigStream(world, [10, 11, 500_000]);
});
test.afterAll(() => world.dispose());

const first = (page: Page) => page.getByTestId('message-row').first();

test('a stream of 1,000,000 messages and 100,000 subjects', async ({ browser, page }) => {
  await openDemo(page, world);
  await measured(browser, page, 'messages: open', async () => {
    await goTo(page, 'streams/APP/BIG/messages');
    await expect(first(page)).toContainText('1,000,000');
  });
  await measured(browser, page, 'messages: scroll through 2,000', async () => {
    const grid = page.getByRole('grid', { name: 'Messages' });
    for (let listed = 100; listed < 2000; listed += 100) {
      await grid.evaluate((element) => element.scrollTo(0, element.scrollHeight));
      await expect(page.getByTestId('listed')).toContainText((listed + 100).toLocaleString('en'));
    }
  });
  await measured(browser, page, 'messages: go to a sequence', async () => {
    for (const seq of [123_456, 654_321, 42]) {
      await addFilter(page, 'To', String(seq));
      await expect(first(page)).toContainText(seq.toLocaleString('en'));
    }
  });
  await measured(browser, page, 'messages: go to a time', async () => {
    await addFilter(page, 'From', '1d');
    await expect(first(page)).toBeVisible();
  });
  for (const name of ['Remove From', 'Remove To']) await page.getByRole('button', { name }).click();
  await expect(first(page)).toContainText('1,000,000');
  await measured(browser, page, 'messages: a rare subject, newest first', async () => {
    await addFilter(page, 'Subject', 'big.99.4099');
    await expect(first(page)).toContainText('big.99.4099');
  });
  await measured(browser, page, 'subjects: open', async () => {
    await goTo(page, 'streams/APP/BIG/subjects');
    await expect(page.getByTestId('subjects-status')).toContainText('100,000 subjects');
  });
  await measured(browser, page, 'subjects: open one, search and scroll', async () => {
    await page.getByTestId('subject-row').first().click();
    await expect(page.getByTestId('subject-row')).not.toHaveCount(1);
    await page.getByTestId('subject-row').first().click();
    await expect(page.getByTestId('subjects-status')).toContainText('1,000 subjects');
    await goTo(page, 'streams/APP/BIG/subjects?find=9');
    await expect(page.getByTestId('subjects-status')).toContainText('of 40,951 rows');
    const grid = page.getByRole('grid', { name: 'Subjects' });
    for (let shown = 500; shown < 3000; shown += 500) {
      await grid.evaluate((element) => element.scrollTo(0, element.scrollHeight));
      await expect(page.getByTestId('subjects-status')).toContainText(`${(shown + 500).toLocaleString('en')} of`);
    }
  });
});

test('searching', async ({ browser, page }) => {
  await openDemo(page, world);
  await goTo(page, 'streams/APP/BIG/messages');
  await addFilter(page, 'To', '100000');
  await measured(browser, page, 'messages: search', async () => {
    await addFilter(page, 'Text', 'in no message');
    await expect(page.getByTestId('search-status')).toHaveAttribute('data-state', 'done', { timeout: 60_000 });
  });
});
