import { addStream, generateCluster } from '../../src/testing/scripted-server/cluster';
import { goTo, openDemo, openHealthy } from '../support/console';
import { expect, test } from './test';

/** Texts that must not appear before the data has loaded. */
const empty = ['No servers found yet', 'Servers0'];

test('no empty state is shown before the data has loaded', async ({ page, start }) => {
  await page.addInitScript((texts) => {
    const said: string[] = [];
    Object.assign(window, { said });
    const look = () => said.push(...texts.filter((text) => document.documentElement.textContent.includes(text)));
    new MutationObserver(look).observe(document, { childList: true, characterData: true, subtree: true });
  }, empty);
  await openHealthy(page, await start(), 'overview');
  await expect(page.locator('[data-tile="servers"]')).toContainText('5/5 responding');
  expect(await page.evaluate(() => (window as unknown as { readonly said: readonly string[] }).said)).toEqual([]);
});

test(
  'while accounts are loading, the page shows progress and does not report the cluster as healthy',
  { tag: '@verify' },
  async ({ page, start }) => {
    const servers = ['n1', 'n2', 'n3'];
    const accounts = Array.from({ length: 12 }, (_, index) => `TENANT_${index}`);
    const cluster = generateCluster({ servers, streams: 0, accounts });
    // Too many replicas for one response, so each account is requested separately.
    for (const account of accounts) for (let n = 0; n < 100; n += 1) addStream(cluster, account, `S${n}`, servers);
    const world = await start(cluster);
    world.server.switches.silent.push('$SYS.REQ.ACCOUNT.TENANT_7.JSZ');
    await openDemo(page, world);
    const sentence = page.getByTestId('overview-sentence');
    const reading = page.getByTestId('reading').first();
    await expect(reading).toHaveText('Loading streams: 92%');
    await expect(sentence).toHaveAttribute('data-state', 'unknown');
    await expect(page.getByTestId('overview-reasons')).toContainText('Streams are loading (92%).');
    await goTo(page, 'streams/TENANT_1/NONE');
    await expect(page.getByRole('link', { name: 'All streams' })).toBeVisible();
    await goTo(page, 'streams/TENANT_7/S1');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('S1');
    await expect(page.getByRole('link', { name: 'All streams' })).toHaveCount(0);
    await goTo(page, 'overview');
    world.server.switches.silent.length = 0;
    await expect(sentence).toHaveAttribute('data-state', 'ok', { timeout: 60_000 });
    await expect(reading).toHaveCount(0);
  },
);

/** Reduces a response to what a request for streams only would return. */
const withoutDetails = (text: string) =>
  JSON.stringify(JSON.parse(text), (_key, value: unknown) =>
    typeof value === 'object' && value !== null && 'consumer_detail' in value
      ? { ...value, config: undefined, consumer_detail: undefined }
      : value,
  );

test(
  'consumers that are still loading are counted, and shown as neither absent nor healthy',
  { tag: '@verify' },
  async ({ page, start }) => {
    const cluster = generateCluster({ servers: 5, streams: 0, accounts: ['APP'] });
    addStream(cluster, 'APP', 'JOBS', ['n1', 'n2', 'n3'], { consumers: ['first', 'second'] });
    const world = await start(cluster);
    world.server.switches.spoil.push({ pattern: '$SYS.REQ.*.*.JSZ', spoiler: withoutDetails });
    await openDemo(page, world);
    const main = page.getByRole('main');
    await expect(main).toContainText('Consumers are loading (0%).');
    await expect(page.getByTestId('overview-sentence')).toHaveText('Checking');
    await goTo(page, 'consumers');
    await expect(main).toContainText('Loading consumers: 0 of 2');
    await expect(main).not.toContainText('No consumers');
    await goTo(page, 'what-if?servers=n1&show=consumers');
    await expect(page.getByTestId('what-if-consumers')).toContainText('Loading consumers');
    await goTo(page, 'streams/APP/JOBS');
    await expect(page.getByTestId('copy-row')).toHaveCount(3);
    await expect(main).toContainText('Loading consumers: 0 of 2');
    await expect(main).not.toContainText('No consumers');

    world.server.switches.spoil.length = 0;
    await expect(page.getByTestId('consumer-row')).toHaveCount(2);
    await goTo(page, 'overview');
    await expect(page.getByTestId('overview-sentence')).toHaveText('Healthy');
  },
);
