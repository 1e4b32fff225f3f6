import type { Locator, Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { openHealthy } from './support/console.ts';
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
});
