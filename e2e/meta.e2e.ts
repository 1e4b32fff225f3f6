import type { Locator, Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { expectMetaLeader, goTo, openDemo, openHealthy } from './support/console.ts';
import { after, recordMarks } from './support/marks.ts';
import { expect, test } from './support/test.ts';
import { hearAdvisories, startWorld, type Cluster, type World } from './support/world.ts';

/** Milliseconds. An isolated leader keeps its role for up to 20 s; the election after that takes up to 9 s. */
const settleTimeout = 45_000;

const drawing = (page: Page) => page.getByTestId('meta-drawing');
const member = (page: Page, name: string): Locator =>
  drawing(page).locator(`[data-testid="meta-peer"][data-server="${name}"]`);
/** The leader history, newest first. */
const spans = (page: Page) => page.getByTestId('leadership');

async function looking(page: Page, world: World) {
  await openHealthy(page, world, 'meta');
  await expect(drawing(page).getByTestId('meta-peer')).toHaveCount(world.cluster.servers.length);
}

/** Requests a step-down until a different meta leader is elected and announced, and returns its name. */
async function replaceLeader(cluster: Cluster, before: string, isAnnounced: () => boolean): Promise<string> {
  const connection = await connectAs(cluster, 'admin');
  const stepDown = () =>
    connection.request('$JS.API.META.LEADER.STEPDOWN', new Uint8Array(), { timeout: 5_000 }).catch(() => null);
  let next = before;
  try {
    await expect(async () => {
      if ((await cluster.waitForMetaLeader()) === before) await stepDown();
      await expect.poll(isAnnounced, { timeout: 5_000 }).toBe(true);
      await expect.poll(async () => (next = await cluster.waitForMetaLeader()), { timeout: 5_000 }).not.toBe(before);
    }).toPass({ timeout: settleTimeout });
  } finally {
    await connection.close();
  }
  return next;
}

test.describe('five real servers', () => {
  let world: World;
  test.beforeAll(async () => {
    world = await startWorld({ fill: false });
  });
  test.afterAll(() => world.dispose());
  test.beforeEach(async ({ page }) => {
    await world.cluster.waitUntilHealthy(settleTimeout);
    await looking(page, world);
  });

  test(
    'an election appears in the diagram as announced, and the history lists both leaders',
    { tag: '@quick' },
    async ({ page }) => {
      const advisories = await hearAdvisories(world.cluster);
      const marks = await recordMarks(page, '[data-testid="meta-peer"][data-role="leader"]', 'data-testid', [
        'data-server',
      ]);
      const announced = () => advisories.heard.filter(({ subject }) => subject.includes('DOMAIN'));
      const before = await world.cluster.waitForMetaLeader();
      await expect(spans(page).first()).toHaveAttribute('data-leader', before);
      const asked = Date.now();
      const next = await replaceLeader(world.cluster, before, () => announced().length > 0);
      await expect(spans(page).first()).not.toHaveAttribute('data-leader', before);
      await expect(member(page, next)).toHaveAttribute('data-role', 'leader');
      const drawn = after(await marks.entries(), 'meta-peer', asked).findLast(
        ({ values }) => values['data-server'] === next,
      );

      // There may be a gap before the new leader's term, and another within it if the leader was unreachable.
      const reigns = page.locator('[data-testid="leadership"][data-kind="reign"]');
      await expect(reigns.first()).toHaveAttribute('data-leader', next);
      await expect(reigns.first()).toHaveAttribute('data-to', '');
      const reign = reigns.and(page.locator('[data-begin="elected"]')).first();
      await expect(reign).toHaveAttribute('data-leader', next);
      const ended = reign.locator('xpath=following::*[@data-testid="leadership"][@data-kind="reign"][1]');
      const from = Number(await reign.getAttribute('data-from'));
      // The page may receive the advisory well before this test does.
      expect(from).toBeGreaterThanOrEqual(asked);
      expect(from).toBeLessThanOrEqual(drawn!.at);
      // If there was a second election, the previous leader is the interim one.
      await expect(ended).toHaveAttribute('data-leader', announced().length === 1 ? before : /./);
      const to = Number(await ended.getAttribute('data-to'));
      expect(to).toBeGreaterThan(Number(await ended.getAttribute('data-from')));
      expect(to).toBeLessThanOrEqual(from);
      await expect(page.locator(`[data-testid="leadership"][data-to="${String(from)}"]`)).toHaveCount(1);
      await advisories.close();
    },
  );

  test(
    'the history shows no leader from the loss of quorum until the next election',
    { tag: '@verify' },
    async ({ page }) => {
      const before = await world.cluster.waitForMetaLeader();
      // Not the server that the page is connected to (the first URL): reconnecting would leave a gap in monitoring.
      const names = world.cluster.servers.map(({ name }) => name);
      const lost = names.filter((name) => name !== before && name !== names[0]).slice(0, 3);
      const marks = await recordMarks(page, '[data-testid="meta-leader"]', 'data-testid', [
        'data-leader',
        'data-as-of',
      ]);
      for (const name of lost) await world.cluster.kill(name);
      const gap = spans(page).first();
      await expect(gap).toHaveAttribute('data-kind', 'gap', { timeout: settleTimeout });
      await expect(gap).toHaveAttribute('data-to', '');
      await expect(gap).toContainText('no quorum');
      await expect(page.getByTestId('meta-vacant')).toBeVisible();
      await expect(drawing(page).locator('[data-role="leader"]')).toHaveCount(0);
      const ended = page.locator(`[data-testid="leadership"][data-leader="${before}"]`).first();
      // The gap starts between the leader's last report and the moment the page first shows no leader.
      const from = Number(await gap.getAttribute('data-from'));
      const said = await marks.entries();
      const led = said.findLastIndex(({ values }) => values['data-leader'] === before);
      expect(from).toBeGreaterThanOrEqual(Number(said[led]!.values['data-as-of']));
      expect(from).toBeLessThanOrEqual(said[led + 1]!.at);
      await expect(ended).toHaveAttribute('data-to', String(from));

      for (const name of lost) await world.cluster.start(name);
      await expectMetaLeader(world.cluster, page.locator('[data-testid="leadership"][data-kind="reign"][data-to=""]'));
      await expect(page.getByTestId('meta-vacant')).toHaveCount(0);
      const gapThen = page.locator(`[data-testid="leadership"][data-kind="gap"][data-from="${String(from)}"]`);
      expect(Number(await gapThen.getAttribute('data-to'))).toBeGreaterThan(from);
    },
  );

  test(
    'a server that joins is shown, remains a peer without a server after a crash, and disappears once removed',
    { tag: '@verify' },
    async ({ page }) => {
      await world.cluster.add('n6');
      await expect(member(page, 'n6')).toHaveAttribute('data-presence', 'answering');
      await world.cluster.kill('n6');
      await world.cluster.waitForMetaLeader(settleTimeout);
      await page.goto('about:blank');
      await openDemo(page, world);
      await goTo(page, 'meta');
      await expect(member(page, 'n6')).toHaveAttribute('data-ghost', 'true', { timeout: settleTimeout });
      await expect(member(page, 'n6')).toContainText('no server responds as this peer');
      await world.cluster.remove('n6');
      await expect(member(page, 'n6')).toHaveCount(0, { timeout: settleTimeout });
      await expect(drawing(page).getByTestId('meta-peer')).toHaveCount(5);
    },
  );
});

test(
  'peers are grouped by cluster, and a leaf node with its own JetStream is not a peer',
  { tag: '@verify' },
  async ({ page }) => {
    const world = await startWorld({ topology: 'super', fill: false });
    try {
      await world.cluster.waitUntilHealthy();
      await openDemo(page, world);
      await goTo(page, 'meta', new URL(page.url()).hash.split('/')[2]);
      await expect(drawing(page).getByTestId('meta-peer')).toHaveCount(6, { timeout: 20_000 });
      for (const cluster of ['c1', 'c2'])
        await expect(drawing(page).locator(`[data-testid="meta-place"][data-place="${cluster}"]`)).toBeVisible();
      await expect(page.locator('[data-testid="meta-outsider"][data-server="leaf1"]')).toHaveAttribute(
        'data-why',
        'alone',
      );
    } finally {
      await world.dispose();
    }
  },
);
