import type { Page } from '@playwright/test';
import { keepDurableOnline } from '#scripts/streaming/client.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup, startStreamingPartitions, type StreamingServers } from '#scripts/streaming/system.ts';
import { report } from '#testing/bench-results.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo } from '#e2e/support/console.ts';
import { openStreamingConsole, startMoveTarget, type StreamingConsoleOptions } from '#e2e/support/streaming.ts';
import { expect, test } from '#e2e/support/test.ts';
import type { World } from '#e2e/support/world.ts';
import { patient, press } from './streaming/move-tab.ts';

let world: World;
let binary: string;
const started: StreamingServers[] = [];
const timings: { readonly mode: string; readonly event: string; readonly ms: number; readonly shown: string }[] = [];

test.beforeAll(async () => {
  binary = (await ensureStreamingServer()).path;
  world = await startMoveTarget();
});
test.afterEach(async () => {
  await Promise.all(started.splice(0).map((system) => system.dispose()));
});
test.afterAll(async () => {
  console.table(timings);
  await world.dispose();
});

async function kept(starting: Promise<StreamingServers>): Promise<StreamingServers> {
  const system = await starting;
  started.push(system);
  return system;
}

async function open(page: Page, options: StreamingConsoleOptions) {
  await openStreamingConsole(page, world, options);
  await entry(page).click();
}

const entry = (page: Page) =>
  page.getByRole('navigation', { name: 'Main navigation' }).getByRole('link', { name: 'NATS Streaming' });
const headline = (page: Page) => page.getByTestId('streaming-headline');
const tab = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Parts of this system' }).getByRole('link', { name });
const members = (page: Page, role: string) => page.locator(`[data-testid="streaming-member"][data-state="${role}"]`);
const channelRow = (page: Page, name: string) => page.getByTestId('streaming-channel').filter({ hasText: name });

/** Causes an event, and records each headline that follows until one matches. */
async function time(page: Page, mode: string, event: string, cause: () => Promise<unknown>, wanted: RegExp) {
  const read = async () => (await headline(page).getByRole('status').locator('p').first().textContent()) ?? '';
  let last = await read();
  const start = Date.now();
  await cause();
  const record = async () => {
    const shown = await read();
    if (shown !== last) timings.push({ mode, event, ms: Date.now() - start, shown });
    last = shown;
    return shown;
  };
  await expect.poll(record, { intervals: [20], timeout: 60_000 }).toMatch(wanted);
  report(`NATS Streaming, ${mode}: ${event}`, 's', [(Date.now() - start) / 1000]);
}

for (const mode of ['page', 'service'] as const) {
  test.describe(mode, () => {
    test('the active server is killed, the next one frozen, then all are stopped', async ({ page }) => {
      const system = await kept(startStreamingGroup({ binary }));
      await open(page, { mode, systems: { legacy: system } });
      await expect(headline(page)).toContainText(/stan-1 has been active since.*stan-2 and stan-3 are on standby/);

      await time(page, mode, 'killed', () => system.kill('stan-1'), /^stan-[23] has been active since/);
      const next = await system.waitForActive();
      await expect(members(page, 'active')).toHaveAttribute('data-server', next);
      await expect(members(page, 'gone')).toHaveAttribute('data-server', 'stan-1');

      await time(page, mode, 'frozen', () => system.freeze(next), new RegExp(`${next} is not responding`));
      await expect(headline(page)).toContainText('End that process');
      await expectCleanInBothThemes(page, 'frozen');

      const last = next === 'stan-2' ? 'stan-3' : 'stan-2';
      await time(page, mode, 'frozen one ended', () => system.kill(next), new RegExp(`^${last} has been active`));
      await expect(headline(page)).toContainText('No standby');

      await time(page, mode, 'all stopped', () => system.stop(last), /^No streaming server is running/);
      await expect(members(page, 'active')).toHaveCount(0);
      await expect(page.getByText(mode === 'page' ? 'NATS servers was lost' : 'Nothing listens at')).toBeVisible();
      await expectCleanInBothThemes(page, 'all stopped');
      await time(page, mode, 'one started', () => system.start('stan-1'), /^stan-1 has been active/);
    });

    test('a.*.c overlaps a.b.*, and a stopped partition has no server', async ({ page }) => {
      const partitions = { left: ['a.*.c', 'orders.>'], right: ['a.b.*', 'audit.>'] };
      const system = await kept(startStreamingPartitions({ binary, partitions }));
      await publishMany(system, 'audit.eu', 3);
      await open(page, { mode, systems: { legacy: system } });
      await expect(headline(page)).toHaveAttribute('data-state', 'overlap');
      await tab(page, 'Partitions').click();
      await expect(page.getByTestId('streaming-overlap')).toHaveText(
        'a.*.c on left and a.b.* on right both match a.b.c.',
      );
      await page.getByLabel('Channel name').fill('a.b.c');
      await expect(page.getByTestId('streaming-lookup')).toContainText('Several servers take it: left and right');
      await expect(tab(page, 'Channels')).toContainText('1');
      await expectCleanInBothThemes(page, 'partitions');

      await time(page, mode, 'partition killed', () => system.kill('right'), /^No server is serving/);
      await expect(page.getByText('Known channels: audit.eu')).toBeVisible();
      await expect(page.getByTestId('streaming-lookup')).toContainText('left takes it');
    });

    test('channels show their figures and subscriptions, and markup in names stays text', async ({ page }) => {
      const markup = '<img+src=x+onerror=alert(1)';
      const durable = '<b>bold</b>';
      const storeLimits = { channels: { 'orders.>': { max_msgs: 100 } } };
      const system = await kept(startStreamingGroup({ binary, size: 2, storeLimits }));
      await publishMany(system, 'orders.eu', 130);
      await publishMany(system, markup, 1);
      const channel = 'orders.eu';
      await leaveDurable(system, { channel, clientId: 'billing', durable, lastSent: 50, unacknowledged: [33, 49, 50] });
      const stuck = { channel, clientId: 'mailer', durable: 'mail', maxInFlight: 5, acknowledges: () => false };
      const online = await keepDurableOnline(system, stuck);
      await open(page, { mode, systems: { legacy: system } });
      await expect(page.getByRole('grid', { name: 'Limits' }).getByRole('row', { name: 'orders.>' })).toContainText(
        '100',
      );
      await tab(page, 'Channels').click();
      await expect(channelRow(page, channel).getByRole('gridcell')).toHaveText([
        channel,
        '100',
        /KiB/,
        '31',
        '130',
        '1',
        '2',
        '8',
        '2',
      ]);
      await expect(channelRow(page, markup)).toBeVisible();
      await expectCleanInBothThemes(page, 'channels');
      await channelRow(page, channel).press('Enter');
      await expect(page.getByRole('dialog').getByRole('row', { name: 'billing' })).toContainText(durable);
      await expect(page.getByRole('dialog').getByRole('row', { name: 'mailer' })).toContainText('stalled');
      await expect(page.locator('main img, main b')).toHaveCount(0);
      await expectCleanInBothThemes(page, 'subscriptions');
      await online.close();
    });

    test('a copy waits for a second active server to stop, and markup in names stays text', async ({ page }) => {
      // Both modes move to one account, where a report covers all channels of its cluster ID.
      const split = { binary, size: 2, separateStores: true, routes: false, clusterId: mode };
      const system = await kept(startStreamingGroup(split));
      await system.stop('stan-2');
      const [channel, durable] = [`<img+src=x+onerror=alert(1)+${mode}`, '<b>bold</b>'];
      await publishMany(system, channel, 30);
      await leaveDurable(system, { channel, clientId: 'billing', durable, lastSent: 20, unacknowledged: [7] });
      await open(page, { mode, systems: { legacy: system } });
      await tab(page, 'Move to JetStream').click();
      const markup = page.locator('main img, main b');
      await expect(page.getByTestId('move-planned-durable')).toContainText(durable, patient);
      await expect(markup).toHaveCount(0);
      await press(page, 'Copy 1 channel');
      const copy = page.getByTestId('move-copy');
      await expect(copy).toHaveAttribute('data-state', 'following', patient);

      await system.start('stan-2');
      await expect(page.getByTestId('move-trouble')).toHaveAttribute('data-state', 'twoActive');
      await expect(copy).toContainText(/^1 channel is not being copied.*Left—/);
      await expect(markup).toHaveCount(0);
      await expectCleanInBothThemes(page, 'held up');
      await system.stop('stan-2');
      await expect(copy).toContainText(/^Caught up.*Left0/);

      await press(page, 'Switch to JetStream…');
      await press(page, 'Switch 1 channel');
      await expect(page.getByTestId('move-report')).toContainText('1 channel has moved', patient);
      await expect(page.getByTestId('move')).toContainText(channel);
      await expect(markup).toHaveCount(0);
    });

    test('a wrong cluster ID is shown with the right one', async ({ page }) => {
      const system = await kept(startStreamingGroup({ binary, size: 2, clusterId: 'prod' }));
      await open(page, { mode, systems: { legacy: system }, address: { clusterId: 'prdo' } });
      await expect(headline(page)).toContainText(/No server has the cluster ID prdo.*have the cluster ID prod\./);
    });

    test('with a closed monitoring port, the group is shown and the channels are unknown', async ({ page }) => {
      const system = await kept(startStreamingGroup({ binary }));
      await system.stop('stan-3');
      const monitors = [system.server('stan-3').monitorUrl];
      await open(page, { mode, systems: { legacy: system }, address: { monitors } });
      await expect(headline(page)).toContainText('stan-1 has been active');
      await tab(page, 'Channels').click();
      await expect(page.getByText('The channels are unknown')).toBeVisible();
      await expect(page.getByTestId('streaming-monitor')).toContainText(mode === 'page' ? 'CORS' : 'http_port');
    });

    test('two active servers are an alarm, and the switch leads to another system', async ({ page }) => {
      const split = await kept(startStreamingGroup({ binary, size: 2, separateStores: true, routes: false }));
      const sound = await kept(startStreamingGroup({ binary, size: 2, clusterId: 'sound' }));
      await open(page, { mode, systems: { sound, split } });
      await page.getByRole('combobox', { name: 'System' }).selectOption('split');
      await expect(headline(page)).toContainText('stan-1 and stan-2 are active at the same time');
      await page.getByRole('combobox', { name: 'System' }).selectOption('sound');
      await expect(headline(page)).toHaveAttribute('data-tone', 'ok');
    });

    test('without a system, only the palette leads to the page, which says how to connect', async ({ page }) => {
      const requested: string[] = [];
      page.context().on('request', (request) => requested.push(request.url()));
      const ofStreaming = () => requested.filter((url) => /\/assets\/streaming-(?!systems|setting)/u.test(url));
      await openStreamingConsole(page, world, { mode, systems: {} });
      await page.keyboard.press('Control+k');
      await page.getByRole('combobox', { name: 'Jump to anything' }).fill('nats streaming');
      await expect(page.getByRole('option', { name: 'NATS Streaming' })).toBeVisible();
      expect(ofStreaming()).toEqual([]);
      await page.keyboard.press('Enter');
      await expect(
        mode === 'page' ? page.getByLabel('WebSocket URLs') : page.getByText('--streaming-context'),
      ).toBeVisible();
      expect(ofStreaming()).not.toEqual([]);
      await expect(entry(page)).toHaveCount(0);
      await expectCleanInBothThemes(page, 'no system');
    });
  });
}

test('the form starts from config.json, names a wrong password, and stores no credentials', async ({ page }) => {
  const system = await kept(startStreamingGroup({ binary, size: 2 }));
  await open(page, { mode: 'page', systems: { legacy: system }, isSignedIn: false });
  await expect(page.getByLabel('Name', { exact: true })).toHaveValue('legacy');
  const connect = async (password: string) => {
    await page.getByLabel('User', { exact: true }).fill(system.user);
    await page.getByLabel('Password', { exact: true }).fill(password);
    await page.keyboard.press('Enter');
  };
  await connect('wrong');
  await expect(page.getByRole('alert')).toContainText('Authentication failed');
  await connect(system.password);
  await expect(headline(page)).toHaveAttribute('data-tone', 'ok');
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, location.href]));
  expect(stored).toContain(system.server('stan-1').monitorUrl);
  expect(stored.includes(system.password)).toBe(false);
  await page.getByRole('button', { name: 'Disconnect system' }).click();
  await expect(page.getByLabel('WebSocket URLs')).toBeVisible();
});

test('a wall does not have the page', async ({ page }) => {
  await page.goto(world.demoUrl.replace('/#', '/wall.html#'));
  await page.getByRole('button', { name: /observer/iu }).click();
  await expect(page.getByTestId('wall')).toBeVisible();
  await goTo(page, 'streaming');
  await expect(page.getByText('Page not found')).toBeVisible();
});
