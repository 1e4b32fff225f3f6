import { readChannel } from '#scripts/streaming/client.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup } from '#scripts/streaming/system.ts';
import { goTo } from '#e2e/support/console.ts';
import { openStreamingConsole, startMoveTarget } from '#e2e/support/streaming.ts';
import { expect, test } from '#e2e/support/test.ts';
import { download, patient, press, switchOver } from './streaming/move-tab.ts';
import { channels, durablesOf, fill } from './streaming/old-system.ts';
import { expectMoved } from './streaming/verify.ts';

const size = 200;
const started: { dispose: () => Promise<unknown> }[] = [];
test.afterEach(() => Promise.all(started.splice(0).map((one) => one.dispose())));

async function start(version: string | undefined, target: Parameters<typeof startMoveTarget>[0] = {}) {
  const { path: binary } = await ensureStreamingServer({ version });
  const old = await startStreamingGroup({ binary, size: 2, isEarly: version === '0.16.2' });
  started.push(old);
  const world = await startMoveTarget(target);
  started.push(world);
  return { old, world };
}

for (const version of ['0.22.1', '0.16.2']) {
  test(`the service shows a failover of ${version}, and moves it`, async ({ page }) => {
    const { old, world } = await start(version);
    const durables = durablesOf(size);
    await fill(old, size, durables);
    await openStreamingConsole(page, world, { mode: 'service', systems: { old } });
    await goTo(page, 'streaming?system=old');
    const members = (role: string) => page.locator(`[data-testid=streaming-member][data-state=${role}]`);
    await expect(members('active')).toContainText(version);
    await expect(members('standby')).toHaveCount(1);
    await old.kill('stan-1');
    await expect(members('gone')).toHaveCount(1);
    await expect(members('active')).toHaveCount(1);
    await expect(members('standby')).toHaveCount(0);

    await goTo(page, 'streaming?system=old&tab=move');
    await press(page, 'Copy 10 channels');
    await expect(page.getByTestId('move-copy')).toHaveAttribute('data-state', 'following', patient);
    await switchOver(page);
    await expect(page.getByTestId('move-report')).toContainText('Published after the switch0', patient);
    const report: unknown = JSON.parse(await download(page, 'Download as JSON'));
    const stored = new Map<string, Awaited<ReturnType<typeof readChannel>>>();
    for (const channel of channels) stored.set(channel, await readChannel(old, channel, size));
    await expectMoved(world.cluster, { stored, durables, report, acknowledged: [] });
  });
}

test('a page shows the group of 0.22.1, and says why not its channels', async ({ page }) => {
  const { old, world } = await start('0.22.1');
  await openStreamingConsole(page, world, { mode: 'page', systems: { old } });
  await goTo(page, 'streaming?system=old&tab=channels');
  await expect(page.getByTestId('streaming-headline')).toContainText('has been active since');
  await expect(page.getByTestId('streaming-monitor').first()).toContainText('For servers before 0.25');
});

test('a cluster of 2.9 is refused as the target', async ({ page }) => {
  const { old, world } = await start(undefined, { line: '2.9' });
  await openStreamingConsole(page, world, { mode: 'page', systems: { old } });
  await goTo(page, 'streaming?system=old&tab=move');
  await expect(page.getByTestId('move-refusal')).toContainText(/runs 2\.9\..*only from 2\.10/);
  await expect(page.getByTestId('needs-connection')).toHaveCount(0);
});
