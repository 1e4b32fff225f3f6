import type { Page } from '@playwright/test';
import { holderOf, sampleServers } from '#testing/monitoring.ts';
import { expectMetaLeader, goTo, openDemo, openHealthy, serverRow, streamRow } from './support/console.ts';
import { after, recordMarks } from './support/marks.ts';
import { expect, test } from './support/test.ts';
import { heal, hearAdvisories, startWorld, type World } from './support/world.ts';

/** Milliseconds. An election after a crash takes up to 8 s; an isolated leader keeps its role for up to 20 s. */
const settleTimeout = 60_000;

let world: World;

test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());

test.beforeEach(async ({ page }) => {
  await heal(world.cluster);
  await openHealthy(page, world);
});

test('after kill -9 of a stream leader, the row shows no leader until a new one is elected', async ({ page }) => {
  const leader = await holderOf(world.cluster, 'ORDERS', 'ORDERS_1');
  await goTo(page, 'streams');
  const row = streamRow(page, 'ORDERS', 'ORDERS_1');
  await expect(row).toHaveAttribute('data-leader', leader);
  const marks = await recordMarks(page, '[data-stream="ORDERS_1"][data-testid="stream-row"]', 'data-stream', [
    'data-leader',
  ]);
  const advisories = await hearAdvisories(world.cluster);
  const elected = () =>
    advisories.heard
      .filter(({ subject }) => subject.endsWith('STREAM.LEADER_ELECTED.ORDERS_1'))
      .map((advisory) => advisory.leader);

  // Freezing this peer breaks quorum, which delays the election until the page has shown that there is no leader.
  const { copies } = (await sampleServers(world.cluster)).streams.get('ORDERS/ORDERS_1')!;
  const voter = [...copies.keys()].find((name) => name !== leader && name !== 'n1')!;
  await world.cluster.freeze(voter);
  const killedAt = Date.now();
  await world.cluster.kill(leader);
  await expect(row).toHaveAttribute('data-leader', '');
  await world.cluster.thaw(voter);
  await expect(async () => {
    expect(elected()).not.toEqual([]);
    expect(await row.getAttribute('data-leader')).toBe(elected().at(-1));
  }).toPass({ timeout: settleTimeout });
  const named = after(await marks.entries(), 'ORDERS_1', killedAt).map(({ values }) => values['data-leader']);
  expect(named).not.toContain(leader);
  expect(elected()).toEqual(expect.arrayContaining(named.filter((name) => name !== '')));
  await advisories.close();
});

test(
  'after kill -9, the meta leader is never shown as healthy until it restarts with its data',
  { tag: '@verify' },
  async ({ page }) => {
    const leader = await world.cluster.waitForMetaLeader();
    await expectSilentAndBack(page, leader);
    await expectMetaLeader(world.cluster, page.getByTestId('meta-leader'));
  },
);

test('a clean shutdown is distinguished from a crash', { tag: '@verify' }, async ({ page }) => {
  await world.cluster.stop('n4');
  await expect(serverRow(page, 'n4')).toHaveAttribute('data-presence', 'silent');
  await expect(serverRow(page, 'n4')).toContainText(/shut/i);
});

test('when the connected server freezes, all servers become unknown, and it is not healthy until it thaws', async ({
  page,
}) => {
  const frozen = 'n1';
  const marks = await recordServers(page);
  const frozenAt = Date.now();
  await world.cluster.freeze(frozen);
  await expect(serverRow(page, frozen)).toHaveAttribute('data-presence', 'silent', { timeout: settleTimeout });
  await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(4);
  const thawedAt = Date.now();
  await world.cluster.thaw(frozen);
  await expect(serverRow(page, frozen)).toHaveAttribute('data-presence', 'answering');

  const entries = await marks.entries();
  const said = (name: string) => after(entries, name, frozenAt).filter(({ at }) => at < thawedAt);
  const all = world.cluster.servers.map(({ name }) => said(name));
  const doubted = Math.max(...all.map(([first]) => first!.at));
  const green = all.flat().filter(({ values }) => values['data-state'] === 'ok');
  expect(Math.min(...green.map(({ at }) => at))).toBeGreaterThan(doubted);
  const presences = said(frozen).map(({ values }) => values['data-presence']);
  expect([presences[0], presences.at(-1)]).toEqual(['unknown', 'silent']);
  expect(presences).not.toContain('answering');
  expect(said(frozen).map(({ values }) => values['data-state'])).not.toContain('ok');
});

test(
  'with three of five servers killed, the page reports the loss of quorum and then recovers',
  { tag: '@verify' },
  async ({ page }) => {
    const killed = ['n1', 'n2', 'n3'];
    for (const name of killed) await world.cluster.kill(name);
    for (const name of killed) await expect(serverRow(page, name)).toHaveAttribute('data-presence', 'silent');
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', 'crit');
    await expect(page.getByTestId('meta-leader')).toHaveAttribute('data-state', /crit|unknown/);
    for (const name of killed) await world.cluster.start(name);
    await expectAllAnswering(page);
  },
);

test(
  'with all servers killed, none is shown as healthy, and the page recovers without a reload',
  { tag: '@verify' },
  async ({ page }) => {
    const names = world.cluster.servers.map(({ name }) => name);
    for (const name of names) await world.cluster.kill(name);
    for (const name of names) await expect(serverRow(page, name)).not.toHaveAttribute('data-state', 'ok');
    for (const name of names) await world.cluster.start(name);
    await expectAllAnswering(page);
  },
);

test(
  'a page opened after a crash lists the streams that no server reports',
  { tag: '@verify' },
  async ({ page, browser }) => {
    const holder = await holderOf(world.cluster, 'ORDERS', 'AUDIT');
    await world.cluster.kill(holder);
    await page.close();
    await world.cluster.waitForMetaLeader();
    const late = await browser.newPage();
    await openDemo(late, world);
    await goTo(late, 'streams');
    const row = streamRow(late, 'ORDERS', 'AUDIT');
    await expect(row).toHaveAttribute('data-health', 'unreachable', { timeout: 30_000 });
    await expect(row).toHaveAttribute('data-state', 'crit');
    await late.close();
  },
);

const recordServers = (page: Page) =>
  recordMarks(page, '[data-testid="server-row"]', 'data-server', ['data-state', 'data-presence']);

/** Kills a server, restarts it, and checks every state that the page showed in between. */
async function expectSilentAndBack(page: Page, name: string) {
  const marks = await recordServers(page);
  const killedAt = Date.now();
  await world.cluster.kill(name);
  await expect(serverRow(page, name)).toHaveAttribute('data-presence', 'silent');
  await world.cluster.waitForMetaLeader();
  const startedAt = Date.now();
  await world.cluster.start(name);
  await expect(serverRow(page, name)).toHaveAttribute('data-presence', 'answering');

  const said = after(await marks.entries(), name, killedAt).filter(({ at }) => at < startedAt);
  const silent = said.findIndex(({ values }) => values['data-presence'] === 'silent');
  const states = said.slice(silent).map(({ values }) => values['data-state']);
  expect(states).not.toEqual([]);
  expect(states).not.toContain('ok');
  await expect(serverRow(page, name)).toHaveAttribute('data-state', 'ok', { timeout: 30_000 });
}

async function expectAllAnswering(page: Page) {
  await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(5, {
    timeout: 30_000,
  });
  await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-state', /ok|warn/, {
    timeout: settleTimeout,
  });
}
