import type { Page } from '@playwright/test';
import { keepDurableOnline, readChannel, startPublisher } from '#scripts/streaming/client.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup, type StreamingServers } from '#scripts/streaming/system.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo } from '#e2e/support/console.ts';
import { expect, test } from '#e2e/support/test.ts';
import type { World } from '#e2e/support/world.ts';
import { openPageOnly, startMoveTarget } from './console.ts';
import { download, patient, press, switchOver } from './move-tab.ts';
import { channels, durablesOf, fill } from './old-system.ts';
import { expectMoved, lastSequences } from './verify.ts';

const total = 30_000;
const durables = durablesOf(total / channels.length);
/** JetStream reserves each stream's byte limit, and has no room for ten times the default. */
const storeLimits = { max_bytes: 32_000_000 };

let world: World;
let old: StreamingServers;

test.beforeEach(async () => {
  const { path: binary } = await ensureStreamingServer();
  [world, old] = await Promise.all([startMoveTarget(), startStreamingGroup({ binary, storeLimits })]);
  await fill(old, total / channels.length, durables);
});
test.afterEach(() => Promise.all([world.dispose(), old.dispose()]));

test('a move survives a failover and a closed page, and loses nothing', async ({ page: first, context }) => {
  const publisher = await startPublisher(old, { channels });
  const [busy] = durables;
  const subscriber = await keepDurableOnline(old, { ...busy!, maxInFlight: 1, acknowledges: () => false });

  await openMove(first);
  await expect(first.getByTestId('move-planned')).toHaveCount(channels.length, patient);
  await expect(first.getByTestId('move-planned-durable')).toHaveCount(durables.length);
  await review(first, 'plan');
  await press(first, 'Copy 10 channels');
  await expect.poll(() => figure(first, 'copied'), { ...patient, intervals: [50] }).toBeGreaterThan(0);
  expect(await figure(first, 'left'), 'messages left when the active server is killed').toBeGreaterThan(0);
  await old.kill(await old.waitForActive());
  await old.waitForActive();
  const before = await figure(first, 'copied');
  await expect.poll(() => figure(first, 'copied'), { ...patient, intervals: [50] }).toBeGreaterThan(before);

  const asked = first.waitForEvent('dialog');
  await first.close({ runBeforeUnload: true });
  await (await asked).accept();
  const page = await context.newPage();
  await openMove(page);
  await press(page, 'Continue copying 10 channels');
  await expect(page.getByTestId('move-copy')).toHaveAttribute('data-state', 'following', patient);

  await expect(check(page, 'publishers')).toHaveAttribute('data-state', 'warn', patient);
  await publisher.stop();
  await expect(check(page, 'publishers')).toHaveAttribute('data-state', 'ok', patient);
  await expect(check(page, 'durables')).toContainText('1 durable is still online');
  await switchOver(page);
  await expect(page.getByTestId('move-hindrance')).toHaveAttribute('data-state', 'durableOnline', patient);
  await review(page, 'switch');
  await subscriber.close();
  await expect(check(page, 'durables')).toHaveAttribute('data-state', 'ok', patient);
  await expect(check(page, 'obstacles')).toHaveAttribute('data-state', 'ok', patient);
  await switchOver(page);
  await expect(page.getByTestId('move-report')).toContainText('10 channels have moved to account APP', patient);
  await expect(page.getByTestId('move-report')).toContainText('Published after the switch0');
  await review(page, 'report');

  const report: unknown = JSON.parse(await download(page, 'Download as JSON'));
  expect(await download(page, 'Download the report')).toContain('Consumer: `packers_pack`');
  const last = await lastSequences(old);
  const stored = new Map<string, Awaited<ReturnType<typeof readChannel>>>();
  for (const channel of channels) stored.set(channel, await readChannel(old, channel, last.get(channel)!));
  await expectMoved(world.cluster, { stored, durables, report, acknowledged: publisher.acknowledged });
  const count = [...stored.values()].reduce((sum, { length }) => sum + length, 0);
  expect(count).toBeGreaterThan(total);
});

async function openMove(page: Page) {
  await openPageOnly(page, world, old);
  await goTo(page, 'streaming?system=old&tab=move');
}

const check = (page: Page, id: string) => page.locator(`[data-testid=move-check][data-check=${id}]`);
const figure = async (page: Page, name: string) =>
  Number(await page.getByTestId('move-copy').getAttribute(`data-${name}`, patient));

/** Checks a step's accessibility, and that it fits a phone. */
async function review(page: Page, step: string) {
  const size = page.viewportSize()!;
  await page.mouse.move(0, 0);
  await expectCleanInBothThemes(page, step);
  await page.setViewportSize({ width: 390, height: 1700 });
  await expect.poll(() => page.getByTestId('move').evaluate((tab) => tab.scrollWidth - tab.clientWidth)).toBe(0);
  await page.setViewportSize(size);
}
