import { readChannel } from '#scripts/streaming/client.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup } from '#scripts/streaming/system.ts';
import { goTo } from '#e2e/support/console.ts';
import { expect, test } from '#e2e/support/test.ts';
import { openService, startMoveTarget } from './console.ts';
import { download, patient, press, switchOver } from './move-tab.ts';
import { channels, durablesOf, fill } from './old-system.ts';
import { expectMoved } from './verify.ts';

const size = 200;
const started: { dispose: () => Promise<unknown> }[] = [];
test.afterEach(() => Promise.all(started.splice(0).map((one) => one.dispose())));

const version = '0.16.2';
const { path: binary } = await ensureStreamingServer({ version });

test(`the service shows a failover of ${version}, and moves it`, async ({ page }) => {
  const old = await startStreamingGroup({ binary, size: 2, isEarly: true });
  started.push(old);
  const world = await startMoveTarget();
  started.push(world);
  const durables = durablesOf(size);
  await fill(old, size, durables);
  await openService(page, world, old);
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
