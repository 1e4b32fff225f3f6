import type { Page } from '@playwright/test';
import { refusing, streamsOf } from '#testing/demo-writes.ts';
import { goTo, openHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/** Milliseconds. An election after a crash takes up to 8 s; an isolated leader keeps its role for up to 20 s. */
const settleTimeout = 45_000;

// Tall enough for every row of the demo: only visible rows are rendered.
test.use({ viewport: { width: 1440, height: 2_400 } });

let world: World;

test.beforeAll(async () => {
  world = await startWorld();
});
test.afterAll(() => world.dispose());
test.beforeEach(async ({ page }) => {
  await openHealthy(page, world, 'what-if');
});

test(
  'killing the weakest pair of servers stops writes to exactly the predicted streams',
  { tag: '@verify' },
  async ({ page }) => {
    const selector = '[data-testid="stopping-set"][data-servers*=","]:not([data-streams="0"])';
    const { servers, told } = await chooseFirst(page, selector);

    const streams = await streamsOf(world.cluster);
    expect(streams.map(({ id }) => id)).toEqual(expect.arrayContaining([...told]));
    for (const name of servers) await world.cluster.kill(name);

    const others = streams.filter(({ id }) => !told.includes(id));
    await expect(async () => {
      expect(await refusing(world.cluster, others)).toEqual([]);
    }).toPass({ timeout: settleTimeout });
    const stopped = streams.filter(({ id }) => told.includes(id));
    await expect(async () => {
      expect(await refusing(world.cluster, stopped)).toEqual(told);
    }).toPass({ timeout: settleTimeout });

    await goTo(page, 'streams');
    await expect
      .poll(() => namesIn(page, '[data-testid="stream-row"][data-state="crit"]'), { timeout: settleTimeout })
      .toEqual(told);
  },
);

/** Selects the first set while all servers are responding, and returns it with the streams that would stop. */
async function chooseFirst(page: Page, selector: string) {
  const said = page.getByTestId('what-if');
  const stops = '[data-testid="what-if-streams"][data-list="stops"] [data-testid="stream-row"]';
  const answering = page.locator('[data-testid="what-if-server"] [data-mark="ok"]');
  await expect(answering).toHaveCount(5);
  const servers = (await page.locator(selector).first().getAttribute('data-servers'))!;
  await page.locator(`${selector}[data-servers="${servers}"]`).click();
  await expect(said).toHaveAttribute('data-servers', servers);
  await expect(said).toHaveAttribute('data-stops', /^[1-9]/);
  await expect(page.locator(stops)).toHaveCount(Number(await said.getAttribute('data-stops')));
  await expect(answering).toHaveCount(5);
  return { servers: servers.split(','), told: await namesIn(page, stops) };
}

/** `account/stream` of each row, sorted. */
async function namesIn(page: Page, selector: string): Promise<readonly string[]> {
  const names = await page
    .locator(selector)
    .evaluateAll((rows) => rows.map((row) => `${row.dataset['account']}/${row.dataset['stream']}`));
  return names.sort();
}
