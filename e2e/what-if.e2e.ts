import type { Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { refusing, streamsOf } from '#testing/demo-writes.ts';
import { goTo, openHealthy, pressChord } from './support/console.ts';
import { exportJson } from './support/export.ts';
import { expect, test } from './support/test.ts';
import { heal, startWorld, type Cluster, type World } from './support/world.ts';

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
  await heal(world.cluster);
  await openHealthy(page, world, 'what-if');
});

test(
  'killing the weakest pair of servers stops writes to exactly the predicted streams',
  { tag: '@verify' },
  async ({ page }) => {
    await killAndCompare(page, '[data-testid="stopping-set"][data-servers*=","]:not([data-streams="0"])');
  },
);

test(
  'keyboard only: an R1 consumer stops with its server while its stream keeps working',
  { tag: '@verify' },
  async ({ page }) => {
    const leader = async () => (await leadersOf(world.cluster, 'ORDERS', 'audit'))[0];
    const holder = await waitFor(leader, { what: 'a leader of audit' });
    await pressChord(page, 'w');
    const box = page.locator(`[data-testid="what-if-server"][data-server="${holder}"] input`);
    await box.focus();
    await page.keyboard.press(' ');
    await expect(page).toHaveURL(new RegExp(`servers=${holder}$`));
    await page.getByRole('tab', { selected: true }).focus();
    await page.keyboard.press('End');
    await expect(page.getByRole('tab', { name: 'Consumers' })).toBeFocused();
    const rowOf = (consumer: string) =>
      page.locator(`[data-testid="what-if-consumer"][data-stream="ORDERS"][data-consumer="${consumer}"]`);
    await expect(rowOf('audit')).toHaveAttribute('data-fate', 'stops', { timeout: 15_000 });
    await expect(
      page.locator('[data-testid="what-if-consumer"][data-stream="ORDERS"][data-fate="withStream"]'),
    ).toHaveCount(0);
    const audit = { account: 'ORDERS', stream: 'ORDERS', consumer: 'audit', impact: 'stops' };
    expect((await exportJson(page)).rows).toContainEqual(audit);

    await world.cluster.kill(holder);
    await expect(async () => {
      expect(await leadersOf(world.cluster, 'ORDERS', 'billing')).not.toEqual([]);
    }).toPass({ timeout: settleTimeout });
    expect(await leadersOf(world.cluster, 'ORDERS', 'audit')).toEqual([]);
  },
);

/** The running servers that report being the consumer's leader. */
async function leadersOf(cluster: Cluster, stream: string, consumer: string): Promise<readonly string[]> {
  const names = cluster.servers.filter(({ state }) => state === 'running').map(({ name }) => name);
  const replies = await Promise.all(
    names.map(async (name) => ({ name, jsz: (await cluster.monitor(name, '/jsz?consumers=true', 10_000)) as Jsz })),
  );
  return replies.flatMap(({ name, jsz }) => {
    const details = jsz.account_details?.flatMap((account) => account.stream_detail ?? []) ?? [];
    const consumers = details
      .filter((detail) => detail.name === stream)
      .flatMap((detail) => detail.consumer_detail ?? []);
    return consumers.some((one) => one.name === consumer && one.cluster?.leader === name) ? [name] : [];
  });
}

interface Jsz {
  readonly account_details?: readonly {
    readonly stream_detail?: readonly {
      readonly name: string;
      readonly consumer_detail?: readonly { readonly name: string; readonly cluster?: { readonly leader?: string } }[];
    }[];
  }[];
}

async function killAndCompare(page: Page, selector: string) {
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
}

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
