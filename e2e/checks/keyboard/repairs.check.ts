import { expect, type Page } from '@playwright/test';
import { askApp } from '#testing/account-api.ts';
import { holderOf, sampleServers } from '#testing/monitoring.ts';
import { proceedTo, verdict } from '#e2e/support/maintenance.ts';
import type { World } from '#e2e/support/world.ts';
import { journey, patient } from './journey.ts';
import type { Keys } from './keys.ts';
import { button, chooseFromMenu, confirm, dialog, field, givenStream, openStream } from './steps.ts';

const copiesOf = async ({ cluster }: World, stream: string) =>
  (await sampleServers(cluster)).streams.get(`APP/${stream}`)!.copies;

/** From the overview. */
async function openGuide(page: Page, keys: Keys, title: string) {
  await keys.activate(page.getByTestId('finding').filter({ hasText: title }).getByRole('link'));
  const guide = page.getByTestId('incident-guide');
  await expect(guide.getByRole('heading', { level: 2 })).toBeFocused();
  return guide;
}

journey('step down the leader of a stream', async ({ page, keys, world }) => {
  const before = await holderOf(world.cluster, 'APP', 'EVENTS');
  await openStream(page, keys, 'EVENTS');
  await chooseFromMenu(page, keys, 'Step down leader…');
  await confirm(page, keys, `Step down ${before}`);
  expect(await holderOf(world.cluster, 'APP', 'EVENTS')).not.toBe(before);
});

journey('repair a forgotten pause from its guide', async ({ page, keys, world }) => {
  await givenStream(world, 'HELD', 'job');
  const config = {
    durable_name: 'sleeper',
    ack_policy: 'explicit',
    pause_until: new Date(Date.now() + 3_600_000).toISOString(),
    metadata: { 'io.nats.monitor.paused-after': '1s' },
  };
  await askApp(world.cluster, 'CONSUMER.CREATE.HELD.sleeper', { stream_name: 'HELD', config });
  await keys.jump('sleeper', /^sleeperconsumer/);
  await keys.activate(page.getByTestId('incident-banner').getByRole('link', { name: 'Open guide' }));
  const guide = page.getByTestId('incident-guide');
  await keys.activate(button(guide, /^Resume/));
  await confirm(page, keys, /^Resume/);
  await expect(guide.getByTestId('repair-effect')).toHaveAttribute('data-state', 'helped', patient);
  expect(await askApp(world.cluster, 'CONSUMER.INFO.HELD.sleeper')).not.toHaveProperty('paused', true);
  await keys.press('Escape');
  await expect(guide).toBeHidden();
  await askApp(world.cluster, 'STREAM.DELETE.HELD');
});

journey('restart a server through its maintenance page', async ({ page, keys, world }) => {
  await keys.jump('maintenance n4', /^Maintenance… n4/);
  const reached = (state: string) => verdict(page).and(page.locator(`[data-state="${state}"]`));
  await proceedTo(page, 'safe', (next) => keys.activate(next));
  await expect(verdict(page)).toContainText('Safe to stop n4');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await keys.activate(button(verdict(page), /^Copy/));
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('nats-server');
  await world.cluster.stop('n4');
  await expect(reached('down')).toBeVisible(patient);
  await world.cluster.start('n4');
  await proceedTo(page, page.locator('[data-testid="check-list"][data-state="ended"]'), (next) => keys.activate(next));
});

journey('read the guide of a crashed server and copy its summary', async ({ page, keys, world }) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await world.cluster.kill('n3');
  const guide = await openGuide(page, keys, 'A server is not responding: n3');
  await expect(guide.getByTestId('likely-cause')).toContainText('The process has ended', patient);
  await keys.activate(button(guide, 'Copy summary'));
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^\*\*n3 is not responding/);
  await keys.press('Escape');
  await expect(guide).toBeHidden();
});

journey('mute an incident, and unmute it', async ({ page, keys, world }) => {
  await world.cluster.stop('n2');
  const guide = await openGuide(page, keys, 'A server is stopped: n2');
  const listed = page.getByTestId('finding').filter({ hasText: 'A server is stopped: n2' });
  // An incident that gets worse ends its mute.
  await expect(listed).toContainText('under-replicated');
  await keys.activate(button(guide, 'Triage'));
  await keys.press('m', 'Enter');
  await keys.fill(field(dialog(page), 'Reason'), 'disk swap');
  await keys.press('Enter');
  await expect(listed).toHaveCount(0);
  await keys.activate(button(guide, 'Unmute'));
  await expect(listed).toHaveCount(1);
});

journey('replace the replica of a dead server', async ({ page, keys, world }) => {
  await givenStream(world, 'LEDGER', 'one', 'two');
  const leaders = [await holderOf(world.cluster, 'APP', 'LEDGER'), await world.cluster.waitForMetaLeader()];
  await expect.poll(async () => [...(await copiesOf(world, 'LEDGER')).values()]).toEqual([2, 2, 2]);
  const dead = [...(await copiesOf(world, 'LEDGER')).keys()].find((name) => !leaders.includes(name))!;
  await openStream(page, keys, 'LEDGER');
  await world.cluster.kill(dead);
  const replica = page.locator(`[data-testid="copy-row"][data-server="${dead}"]`);
  await expect(replica).toHaveAttribute('data-presence', 'silent', patient);
  await chooseFromMenu(page, keys, 'Remove peer…');
  await confirm(page, keys, new RegExp(`^Remove.* ${dead}$`), dead);
  await expect.poll(async () => [...(await copiesOf(world, 'LEDGER')).values()], patient).toEqual([2, 2, 2]);
});
