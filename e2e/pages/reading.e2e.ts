import { addStream, generateCluster } from '../../src/testing/scripted-server/cluster';
import { goTo, openDemo, openHealthy } from '../support/console';
import { expect, test } from './test';

/** What may not stand on a page before anything was read. */
const empty = ['No server is known yet', '0 known'];

test('nothing is called none before it was read', async ({ page, start }) => {
  await page.addInitScript((texts) => {
    const said: string[] = [];
    Object.assign(window, { said });
    const look = () => said.push(...texts.filter((text) => document.documentElement.textContent.includes(text)));
    new MutationObserver(look).observe(document, { childList: true, characterData: true, subtree: true });
  }, empty);
  await openHealthy(page, await start(), 'overview');
  await expect(page.getByText('5 known')).toBeVisible();
  expect(await page.evaluate(() => (window as unknown as { readonly said: readonly string[] }).said)).toEqual([]);
});

test('while accounts are still read the page says how far it is, and calls nothing healthy', async ({
  page,
  start,
}) => {
  const servers = ['n1', 'n2', 'n3'];
  const accounts = Array.from({ length: 12 }, (_, index) => `TENANT_${index}`);
  const cluster = generateCluster({ servers, streams: 0, accounts });
  // More copies than one reply may bring: the accounts are asked by name.
  for (const account of accounts) for (let n = 0; n < 100; n += 1) addStream(cluster, account, `S${n}`, servers);
  const world = await start(cluster);
  world.server.switches.silent.push('$SYS.REQ.ACCOUNT.TENANT_7.JSZ');
  await openDemo(page, world);
  const sentence = page.getByTestId('overview-sentence');
  const reading = page.getByTestId('reading').first();
  await expect(reading).toHaveText('Reading streams: 92%');
  await expect(sentence).toHaveAttribute('data-state', 'unknown');
  await expect(sentence).toContainText('The streams are still being read (92%).');
  await goTo(page, 'streams/TENANT_1/NONE');
  await expect(page.getByRole('link', { name: 'All streams' })).toBeVisible();
  await goTo(page, 'streams/TENANT_7/S1');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('S1');
  await expect(page.getByRole('link', { name: 'All streams' })).toHaveCount(0);
  await goTo(page, 'overview');
  world.server.switches.silent.length = 0;
  await expect(sentence).toHaveAttribute('data-state', 'ok', { timeout: 60_000 });
  await expect(reading).toHaveCount(0);
});

/** A reply as it is to a request for streams alone. */
const withoutDetails = (text: string) =>
  JSON.stringify(JSON.parse(text), (_key, value: unknown) =>
    typeof value === 'object' && value !== null && 'consumer_detail' in value
      ? { ...value, config: undefined, consumer_detail: undefined }
      : value,
  );

test('consumers that are not read yet are counted, and called neither none nor well', async ({ page, start }) => {
  const cluster = generateCluster({ servers: 5, streams: 0, accounts: ['APP'] });
  addStream(cluster, 'APP', 'JOBS', ['n1', 'n2', 'n3'], { consumers: ['first', 'second'] });
  const world = await start(cluster);
  world.server.switches.spoil.push({ pattern: '$SYS.REQ.*.*.JSZ', spoiler: withoutDetails });
  await openDemo(page, world);
  const main = page.getByRole('main');
  await expect(main).toContainText('Reading consumers: 0 of 2');
  await expect(main).not.toContainText('No rule finds anything wrong');
  await goTo(page, 'what-if?servers=n1&show=consumers');
  await expect(page.getByTestId('what-if-consumers')).toContainText('Reading consumers');
  await goTo(page, 'streams/APP/JOBS');
  await expect(page.getByTestId('copy-row')).toHaveCount(3);
  await expect(main).toContainText('Reading consumers: 0 of 2');
  await expect(main).not.toContainText('No consumers');

  world.server.switches.spoil.length = 0;
  await expect(page.getByTestId('consumer-row')).toHaveCount(2);
  await goTo(page, 'overview');
  await expect(main).toContainText('No rule finds anything wrong');
  await expect(main).not.toContainText('Reading consumers');
});
