import { expect, test, type Page } from '@playwright/test';
import { generateCluster } from '../../src/testing/scripted-server/cluster';
import { goTo, openDemo } from '../support/console';
import { startScriptedWorld } from '../support/scripted';
import { measured } from './measured';
import { fullPicture } from './screen';

const [servers, streams, consumers] = [9, 10_000, 20_000];
const limit = 50;

const otherPages = [
  ['streams/ACC1/stream-00000', '[data-testid="consumer-row"]'],
  ['streams/ACC1/stream-00000/consumers/consumer-0', '[data-lane="outstanding"] [data-value]'],
  ['accounts', '[data-testid="account-row"]'],
  ['servers', '[data-testid="server-row"]'],
  ['servers/n1', '[data-testid="stream-row"]'],
  ['kv', '[aria-current="page"][href$="/kv"]'],
  ['overview', '[data-lane="rate"] [data-value]'],
] as const;

/** Long enough for a poll of the consumers and two of the streams. A measurement window, not a wait for a condition. */
const watch = () => new Promise((resolve) => setTimeout(resolve, 65_000));

/** Not `expect`, whose own searches of the page would be the longest tasks. */
const shows = (page: Page, selector: string) =>
  page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector, {
    polling: 100,
    timeout: 90_000,
  });

async function sortBy(page: Page, ...headers: readonly string[]) {
  for (const name of headers) {
    const header = page.locator('[role="columnheader"]').filter({ hasText: new RegExp(`^${name}$`) });
    await header.locator('button').click();
    await shows(page, `[role="columnheader"]:nth-child(${await header.evaluate(placeOf)})[aria-sort$="scending"]`);
    await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  }
}

const placeOf = (element: Element) => [...element.parentElement!.children].indexOf(element) + 1;

async function scroll(page: Page) {
  await page.locator('[role="grid"]').hover();
  for (let turn = 0; turn < 20; turn += 1) {
    await page.mouse.wheel(0, 300);
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
}

test(`main thread, ${streams} streams and ${consumers} consumers`, async ({ browser, page }) => {
  const cluster = generateCluster({ servers, streams, accounts: 20, r3Share: 1, consumersPerStream: 2 });
  const world = await startScriptedWorld(cluster);
  // Every fourth stream is written to, so that its row and those of its consumers change with each poll.
  const busy = [...cluster.streams.values()].filter((_, index) => index % 4 === 0);
  const writing = setInterval(() => busy.forEach((stream, index) => (stream.lastSeq += 1 + (index % 20))), 1_000);
  const measure = (what: string, run: () => Promise<unknown>) =>
    measured(browser, page, `20,000 consumers: ${what}`, run, limit);
  const rows = (count: number) => shows(page, `[role="grid"][aria-rowcount="${count + 1}"]`);
  try {
    await openDemo(page, world);
    await fullPicture(page, { servers, streams });
    await measure('overview', async () => {
      await watch();
      await page.locator('[role="slider"]').hover();
      await expect(page.getByTestId('chart-time')).toBeVisible();
    });
    await expect(page.locator('[data-tile="rate"]')).toContainText(/\d k\/s/);

    await measure('opening their list', () => goTo(page, 'consumers').then(() => rows(consumers)));
    await measure('their list', watch);
    await measure('scrolling their list', () => scroll(page));
    await measure('sorting their list', () => sortBy(page, 'Consumer', 'Stream', 'Last 10 min', 'Drained in'));
    await measure('filtering their list', async () => {
      await page.keyboard.type('/stream-0004', { delay: 100 });
      await rows(20);
    });

    await measure('opening the stream list', async () => {
      await goTo(page, 'streams');
      await rows(streams);
      await shows(page, '[data-testid="rate"][data-value]');
    });
    await measure('sorting the stream list', () => sortBy(page, 'Stream', 'Last 10 min', 'Msgs/s'));
    await measure('the stream list', watch);
    await measure('scrolling the stream list', () => scroll(page));
    for (const [path, shown] of otherPages)
      await measure(`opening ${path}`, () => goTo(page, path).then(() => shows(page, shown)));
  } finally {
    clearInterval(writing);
    await world.dispose();
  }
});
