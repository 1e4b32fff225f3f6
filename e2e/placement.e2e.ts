import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { sampleServers, type SampledStream } from '#testing/monitoring.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { heal, startWorld, type Cluster, type World } from './support/world.ts';

/** Milliseconds. */
const moveTimeout = 60_000;

// Tall enough for every row of the demo: the matrix has a text alternative only for visible rows.
test.use({ viewport: { width: 1440, height: 1_400 } });

let world: World;
test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());
test.beforeEach(async ({ page }) => {
  await heal(world.cluster);
  await openHealthy(page, world);
});

test(
  'replicas appear where the servers report them, and kill -9 marks only those on that server as not responding',
  { tag: '@quick' },
  async ({ page }) => {
    await goTo(page, 'placement');
    const { streams } = await sampleServers(world.cluster);
    await expect
      .poll(() => placedOnPage(page))
      .toEqual([...streams].flatMap(([id, { copies }]) => [...copies.keys()].map((name) => `${id}/${name}`)).sort());

    const victim = 'n3';
    const there = [...streams].flatMap(([id, { copies }]) => (copies.has(victim) ? [id.split('/')[1]!] : []));
    expect(there.length).toBeGreaterThan(3);
    await expect(page.locator('[data-testid="placement-cell"][data-state="silent"]')).toHaveCount(0);
    await world.cluster.kill(victim);
    await expect(
      page.locator(`[data-testid="placement-cell"][data-server="${victim}"]:not([data-state="silent"])`),
    ).toHaveCount(0);
    await expect(page.locator('[data-testid="placement-cell"][data-state="silent"]')).toHaveCount(there.length);

    await world.cluster.start(victim);
    await expect(page.locator('[data-testid="placement-cell"][data-state="silent"]')).toHaveCount(0, {
      timeout: 30_000,
    });
  },
);

/** `account/stream/server` of every replica in the matrix's text alternative, sorted. */
async function placedOnPage(page: Page): Promise<readonly string[]> {
  const cells = await page
    .locator('[data-testid="placement-cell"]')
    .evaluateAll((all) => all.map(({ dataset }) => `${dataset['account']}/${dataset['stream']}/${dataset['server']}`));
  return cells.sort();
}

/** What the servers report for a stream, once it has a leader and the given number of replicas. */
function ledOf(cluster: Cluster, id: string, copies = 3): Promise<SampledStream> {
  const led = async () => {
    const found = (await sampleServers(cluster)).streams.get(id);
    return found?.copies.size === copies && found.leader !== '' ? found : null;
  };
  return waitFor(led, { what: `${id} has a leader and all its replicas`, timeoutMs: moveTimeout });
}

test(
  'the matrix offers a leader step-down and a move for the selected replica',
  { tag: '@verify' },
  async ({ page }) => {
    const { leader, copies } = await ledOf(world.cluster, 'ORDERS/ORDERS');
    const follower = [...copies.keys()].find((name) => name !== leader)!;
    await goTo(page, `placement?at=${follower}/ORDERS/ORDERS`);
    const panel = page.getByTestId('placement-explanation');
    await expect(panel.getByRole('button', { name: 'Remove peer…' })).toHaveCount(0);
    await panel.getByRole('button', { name: 'Step down…' }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: `Step down ${leader}` })
      .click();
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: 20_000 });
    await page.keyboard.press('Escape');
    expect((await ledOf(world.cluster, 'ORDERS/ORDERS')).leader).not.toBe(leader);
    await panel.getByRole('button', { name: 'Move replica…' }).click();
    await page
      .getByRole('dialog')
      .getByRole('button', { name: `Move replica off ${follower}` })
      .click();
    await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', { timeout: moveTimeout });
    expect([...(await sampleServers(world.cluster)).streams.get('ORDERS/ORDERS')!.copies.keys()]).not.toContain(
      follower,
    );
  },
);
