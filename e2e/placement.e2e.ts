import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { sampleServers, type SampledStream } from '#testing/monitoring.ts';
import { goTo, openHealthy } from './support/console.ts';
import { catchUpSlowly, publishAll, storedOn, withOrders } from './support/held-back.ts';
import { after, recordMarks } from './support/marks.ts';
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

const cellOf = (page: Page, stream: string, server: string) =>
  page.locator(`[data-testid="placement-cell"][data-stream="${stream}"][data-server="${server}"]`);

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

test(
  'a frozen replica is not responding; once thawed, its lag shrinks until it is in sync',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(240_000);
    const stream = 'HEAVY';
    await withOrders(world.cluster, async (connection) => {
      const manager = await connection.jetstreamManager({ timeout: 10_000 });
      await manager.streams.add({ name: stream, subjects: ['heavy'], num_replicas: 3 });
    });
    const { leader, copies } = await ledOf(world.cluster, `ORDERS/${stream}`);
    // Not the server that the page is connected to (the first URL): the page would have to reconnect.
    const frozen = [...copies.keys()].find((name) => name !== leader && name !== 'n1')!;
    await goTo(page, `placement?consumers=ORDERS/${stream}`);
    await expect(cellOf(page, stream, frozen)).toHaveAttribute('data-state', 'follower');

    await world.cluster.freeze(frozen);
    await expect(cellOf(page, stream, frozen)).toHaveAttribute('data-state', 'silent');
    // More than the route buffers can hold.
    const missing = 40_000;
    await publishAll(world.cluster, 'heavy', missing);
    const stored = (name: string) => storedOn(world.cluster, name, stream);
    await expect(async () => expect(await stored(leader)).toBe(missing)).toPass({ timeout: moveTimeout });
    const storedAt = Date.now();
    // Wait until the page knows the full lag.
    await expect
      .poll(async () => Number(await cellOf(page, stream, leader).getAttribute('data-as-of')), { timeout: 15_000 })
      .toBeGreaterThan(storedAt);

    const marks = await recordMarks(
      page,
      `[data-testid="placement-cell"][data-stream="${stream}"][data-server="${frozen}"]`,
      'data-server',
      ['data-state', 'data-messages-behind'],
    );
    const thawedAt = Date.now();
    // Make the catch-up last several polls, however fast the disk is.
    await catchUpSlowly(world.cluster, frozen, () => stored(frozen), missing);
    await expect(cellOf(page, stream, frozen)).toHaveAttribute('data-state', 'follower', { timeout: 30_000 });
    const numbers = fallingNumbers(after(await marks.entries(), frozen, thawedAt));
    expect(numbers.length).toBeGreaterThan(0);
    expect(numbers[0]).toBeLessThanOrEqual(missing);
    expect(numbers).toEqual(numbers.toSorted((a, b) => b - a));
    await withOrders(world.cluster, async (connection) => {
      const manager = await connection.jetstreamManager({ timeout: 10_000 });
      await manager.streams.delete(stream);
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

/** The lag values shown for a replica while it was catching up, in order. */
function fallingNumbers(entries: ReturnType<typeof after>): number[] {
  return entries
    .filter(({ values }) => values['data-state'] === 'catchingUp')
    .map(({ values }) => Number(values['data-messages-behind']));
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
