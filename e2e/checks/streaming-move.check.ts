import type { Page } from '@playwright/test';
import { keepDurableOnline, readChannel, startPublisher } from '#scripts/streaming/client.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup, type StreamingServers } from '#scripts/streaming/system.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo } from '#e2e/support/console.ts';
import { openStreamingConsole, startMoveTarget, type ConsoleMode } from '#e2e/support/streaming.ts';
import { expect, test } from '#e2e/support/test.ts';
import type { World } from '#e2e/support/world.ts';
import { download, patient, press, switchOver } from './streaming/move-tab.ts';
import { channels, durablesOf, fill } from './streaming/old-system.ts';
import { expectMoved, lastSequences } from './streaming/verify.ts';

const total = Number(process.env['CONCLAVE_MOVED_MESSAGES'] ?? 100_000);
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

for (const mode of ['page', 'service'] as const) {
  test(`${mode}: a move survives a failover and a closed page, and loses nothing`, async ({ page: first, context }) => {
    const publisher = await startPublisher(old, { channels });
    const [busy] = durables;
    const subscriber = await keepDurableOnline(old, { ...busy!, maxInFlight: 1, acknowledges: () => false });

    await openMove(first, mode);
    await expect(first.getByTestId('move-planned')).toHaveCount(channels.length, patient);
    await expect(first.getByTestId('move-planned-durable')).toHaveCount(durables.length);
    await review(first, `${mode}-plan`);
    await press(first, 'Copy 10 channels');
    await expect.poll(() => figure(first, 'copied'), { ...patient, intervals: [50] }).toBeGreaterThan(0);
    expect(await figure(first, 'left'), 'messages left when the active server is killed').toBeGreaterThan(0);
    await old.kill(await old.waitForActive());
    await old.waitForActive();
    const before = await figure(first, 'copied');
    await expect.poll(() => figure(first, 'copied'), { ...patient, intervals: [50] }).toBeGreaterThan(before);

    if (mode === 'page') {
      const asked = first.waitForEvent('dialog');
      await first.close({ runBeforeUnload: true });
      await (await asked).accept();
    } else await first.close();
    const page = await context.newPage();
    await openMove(page, mode);
    if (mode === 'page') await press(page, 'Continue copying 10 channels');
    console.log(`${mode}: ${await followCopy(page)}`);

    await expect(check(page, 'publishers')).toHaveAttribute('data-state', 'warn', patient);
    await publisher.stop();
    await expect(check(page, 'publishers')).toHaveAttribute('data-state', 'ok', patient);
    await expect(check(page, 'durables')).toContainText('1 durable is still online');
    await switchOver(page);
    await expect(page.getByTestId('move-hindrance')).toHaveAttribute('data-state', 'durableOnline', patient);
    await review(page, `${mode}-switch`);
    await subscriber.close();
    await expect(check(page, 'durables')).toHaveAttribute('data-state', 'ok', patient);
    await expect(check(page, 'obstacles')).toHaveAttribute('data-state', 'ok', patient);
    const switching = Date.now();
    await switchOver(page);
    await expect(page.getByTestId('move-report')).toContainText('10 channels have moved to account APP', patient);
    console.log(`${mode}: the switch took ${((Date.now() - switching) / 1000).toFixed(1)} s`);
    await expect(page.getByTestId('move-report')).toContainText('Published after the switch0');
    await review(page, `${mode}-report`);

    const report: unknown = JSON.parse(await download(page, 'Download as JSON'));
    expect(await download(page, 'Download the report')).toContain('Consumer: `packers_pack`');
    const last = await lastSequences(old);
    const stored = new Map<string, Awaited<ReturnType<typeof readChannel>>>();
    for (const channel of channels) stored.set(channel, await readChannel(old, channel, last.get(channel)!));
    await expectMoved(world.cluster, { stored, durables, report, acknowledged: publisher.acknowledged });
    const count = [...stored.values()].reduce((sum, { length }) => sum + length, 0);
    expect(count).toBeGreaterThan(total);
    console.log(`${mode}: ${count} messages and ${durables.length} durables verified`);
  });
}

async function openMove(page: Page, mode: ConsoleMode) {
  await openStreamingConsole(page, world, { mode, systems: { old } });
  await goTo(page, 'streaming?system=old&tab=move');
}

const check = (page: Page, id: string) => page.locator(`[data-testid=move-check][data-check=${id}]`);
const figure = async (page: Page, name: string) =>
  Number(await page.getByTestId('move-copy').getAttribute(`data-${name}`, patient));

/** Waits until the copy is caught up and verified, and says how fast that went. */
async function followCopy(page: Page): Promise<string> {
  const before = await figure(page, 'copied');
  const since = Date.now();
  let peak = 0;
  const phase = async () => {
    peak = Math.max(peak, await figure(page, 'rate'));
    return page.getByTestId('move-copy').getAttribute('data-state');
  };
  await expect.poll(phase, { ...patient, intervals: [250] }).toBe('following');
  const [copied, seconds] = [(await figure(page, 'copied')) - before, (Date.now() - since) / 1000];
  const rates = `${Math.round(copied / seconds)} a second, at most ${Math.round(peak)}`;
  return `after reopening, ${copied} messages copied and all verified in ${seconds.toFixed(1)} s: ${rates}`;
}

/** Checks a step's accessibility, and that it fits a phone. */
async function review(page: Page, step: string) {
  const size = page.viewportSize()!;
  await page.mouse.move(0, 0);
  await expectCleanInBothThemes(page, step);
  await page.setViewportSize({ width: 390, height: 1700 });
  await expect.poll(() => page.getByTestId('move').evaluate((tab) => tab.scrollWidth - tab.clientWidth)).toBe(0);
  await page.setViewportSize(size);
}
