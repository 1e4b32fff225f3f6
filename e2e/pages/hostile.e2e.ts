import type { Page } from '@playwright/test';
import { addStream, generateCluster, type ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import { hostile } from '#testing/scripted-server/hostile.ts';
import { openStreamTab } from '#e2e/support/action-menu.ts';
import { goTo, openDemo } from '#e2e/support/console.ts';
import type { ScriptedWorld } from '#e2e/support/scripted.ts';
import { expect, test, type Start } from './test.ts';
import { expectUnhurt, screens } from './unhurt.ts';

/** Names that a cluster could report. `shown` is the text expected on the page. */
const names = [
  { said: '<img src=x onerror="window.conclaveHurt=1">', shown: '<img src=x onerror="window.conclaveHurt=1">' },
  { said: '<script>window.conclaveHurt=1</script>', shown: '<script>window.conclaveHurt=1</script>' },
  { said: 'javascript:window.conclaveHurt=1', shown: 'javascript:window.conclaveHurt=1' },
  { said: 'safe\u202Egnp.exe\u2066', shown: 'safe' },
  { said: 'L'.repeat(4096), shown: 'LLLL' },
] as const;
const hostileAccount = '"><svg onload="window.conclaveHurt=1">';
const hostileServer = '<b onmouseover="window.conclaveHurt=1">n4</b>';

test('hostile names are rendered as text', async ({ page, start }) => {
  const cluster = generateCluster({
    servers: ['n1', 'n2', 'n3', hostileServer],
    streams: 3,
    accounts: ['APP', hostileAccount],
    r3Share: 1,
  });
  for (const { said } of names) {
    const more = { consumers: names.map((name) => name.said), description: said };
    addStream(cluster, hostileAccount, said, ['n1', 'n2', hostileServer], more);
  }
  await open(page, start, cluster);
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-streams', String(3 + names.length));

  for (const screen of screens) {
    await goTo(page, screen);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expectUnhurt(page);
  }
  for (const { said, shown } of names) {
    await goTo(page, 'streams');
    await expect(page.locator(`[data-testid="stream-row"][data-stream=${JSON.stringify(said)}]`)).toContainText(shown);
    await goTo(page, `streams/${encodeURIComponent(hostileAccount)}/${encodeURIComponent(said)}`);
    await expect(page.getByTestId('stream-title')).toContainText(shown);
    await expect(page.locator('[data-testid="copy-row"]')).toHaveCount(3);
    await openStreamTab(page, 'Consumers');
    for (const name of names) {
      const row = page.locator(`[data-testid="consumer-row"][data-consumer=${JSON.stringify(name.said)}]`);
      await expect(row).toContainText(name.shown, { timeout: 15_000 });
    }
    await expectUnhurt(page);
  }
  await goTo(page, `servers/${encodeURIComponent(hostileServer)}`);
  await expect(page.getByTestId('server-title')).toContainText(hostileServer);
  await expectUnhurt(page);
});

test('hostile names of a cluster and of a server that is not responding are rendered as text', async ({
  page,
  start,
}) => {
  const silent = `silent\u202e${hostileServer}`;
  const cluster = generateCluster({
    name: `<i>C</i>\u202e${'c'.repeat(4000)}`,
    servers: ['n1', 'n2', silent],
    streams: 3,
    accounts: ['APP'],
    r3Share: 1,
  });
  const world = await open(page, start, cluster);
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-streams', '3');
  const key = decodeURIComponent(new URL(page.url()).hash.split('/')[2]!);
  world.server.shutDown(silent);
  await expect(page.getByTestId('overview-reasons')).toContainText('silent\\u202e<b', { timeout: 15_000 });
  for (const screen of screens) {
    await goTo(page, screen, key);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expectUnhurt(page);
  }
  await page.getByTestId('answered').hover();
  await expect(page.getByRole('tooltip').filter({ hasText: 'silent\\u202e<b' })).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('silent');
  await expect(page.getByRole('option').filter({ hasText: 'silent\\u202e<b' })).toBeVisible();
  await expectUnhurt(page);
});

test('a hostile error response to an action is rendered as text', async ({ page, start }) => {
  const description = `<img src=x onerror="window.conclaveHurt=1">\u202e${'x'.repeat(4096)}`;
  const world = await open(page, start, generateCluster({ servers: 3, streams: 3, accounts: ['APP'], r3Share: 1 }));
  const type = 'io.nats.jetstream.api.v1.meta_leader_stepdown_response';
  world.server.switches.spoil.push({
    pattern: '$JS.API.META.LEADER.STEPDOWN',
    spoiler: () => JSON.stringify({ type, error: { code: 500, err_code: 10_000, description } }),
  });
  await goTo(page, 'meta');
  await page.getByRole('button', { name: 'Step down…' }).click();
  await page.getByRole('button', { name: 'Step down n1' }).click();
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'failed');
  await expect(page.getByTestId('outcome')).toContainText('<img src=x onerror="window.conclaveHurt=1">\\u202exxx');
  await expectUnhurt(page);
});

// One readable and one unreadable case, and one that is no JSON.
for (const what of ['markup', 'wrongTypes', 'notJson'] as const) {
  test(`corrupted responses from one server (${what}) do not break the page or affect other servers`, async ({
    page,
    start,
  }) => {
    const cluster = generateCluster({ servers: 3, streams: 9, accounts: ['APP'], r3Share: 1, imports: ['APP'] });
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    await open(page, start, cluster, (server) =>
      server.switches.spoil.push({ pattern: '$SYS.REQ.SERVER.PING.JSZ', server: 'n3', spoiler: hostile[what] }),
    );
    await goTo(page, 'servers');
    const copiesOf = (name: string) => page.locator(`[data-testid="server-row"][data-server="${name}"]`);
    for (const name of ['n1', 'n2']) {
      await expect(copiesOf(name)).toHaveAttribute('data-copies', '9', { timeout: 15_000 });
    }
    await expectUnhurt(page);
    await expect(page.locator('[data-state="live"]').first()).toBeVisible();
    expect(errors).toEqual([]);
    if (what === 'markup') {
      await expect(page.getByTestId('answered')).toHaveAttribute('data-unread', '0');
      return;
    }
    await expect(page.getByTestId('answered')).toHaveAttribute('data-state', 'warn');
    await expect(page.getByTestId('answered')).toContainText('unreadable');
    // Its replica count is unknown rather than zero. It may be the leader, so no election is shown.
    await expect(copiesOf('n3')).toHaveAttribute('data-presence', 'answering');
    await expect(copiesOf('n3')).not.toHaveAttribute('data-copies', /./);
    await goTo(page, 'overview');
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'unknown');
    await expect(page.getByTestId('overview-reasons')).not.toContainText('electing');
  });
}

async function open(
  page: Page,
  start: Start,
  cluster: ScriptedCluster,
  prepare: (server: ScriptedWorld['server']) => void = () => undefined,
) {
  const world = await start(cluster);
  prepare(world.server);
  await page.setViewportSize({ width: 1440, height: 1200 });
  page.on('dialog', (dialog) => {
    void dialog.dismiss();
    throw new Error(`a dialog opened: ${dialog.message()}`);
  });
  await openDemo(page, world);
  return world;
}
