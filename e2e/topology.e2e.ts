import type { Locator, Page } from '@playwright/test';
import { askApp } from '#testing/account-api.ts';
import { goTo, openHealthy, serverRow } from './support/console.ts';
import { recordMarks, type MarkEntry } from './support/marks.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/** Milliseconds. */
const settleTimeout = 30_000;

const five = ['n1', 'n2', 'n3', 'n4', 'n5'];
// Tall enough for every link between six servers: only visible rows are rendered.
test.use({ viewport: { width: 1440, height: 2_000 } });

const node = (page: Page, name: string): Locator =>
  page.locator(`[data-testid="topology-server"][data-server="${name}"]`);
const links = (page: Page, where: string): Locator => page.locator(`[data-testid="topology-link"]${where}`);
const rows = (page: Page, where: string): Locator => page.locator(`[data-testid="topology-row"]${where}`);
const linksOf = (page: Page, name: string, where = ''): Locator =>
  links(page, `:is([data-from="${name}"], [data-to="${name}"])${where}`);
const allUp = (page: Page, count: number) =>
  expect(links(page, '[data-link-state="both"]')).toHaveCount(count, { timeout: settleTimeout });

/** Expects no broken links. A warning is allowed, because a busy machine can make an RTT unusually long. */
async function expectWhole(page: Page) {
  const headline = page.getByTestId('topology-headline');
  await expect(headline).toHaveAttribute('data-state', /ok|warn/);
  await expect(headline).toHaveAttribute('data-missing', '0');
  await expect(headline).toHaveAttribute('data-one-way', '0');
}

/** How many route connections a server reports to each other server. */
async function routesOf({ cluster }: World, from: string): Promise<(to: string) => number> {
  const { routes } = (await cluster.monitor(from, '/routez', 10_000)) as { routes: readonly { remote_name: string }[] };
  return (to) => routes.filter(({ remote_name: name }) => name === to).length;
}

test.describe('five real servers', () => {
  let world: World;

  test.beforeAll(async () => {
    world = await startWorld({ fill: false, separateRoutes: true });
  });
  test.afterAll(() => world.dispose());
  test.beforeEach(async ({ page }) => {
    await world.cluster.waitUntilHealthy(settleTimeout);
    await openHealthy(page, world, 'topology');
    await allUp(page, 10);
  });

  test('each pair of servers has one link, with the number of connections that the servers report', async ({
    page,
  }) => {
    await expectWhole(page);
    await expect(rows(page, '[data-link-state="both"]')).toHaveCount(10);
    for (const [index, from] of five.entries()) {
      for (const to of five.slice(index + 1)) {
        const ends = `[data-from="${from}"][data-to="${to}"]`;
        await expect(async () => {
          const listed = (await routesOf(world, from))(to);
          expect(listed).toBeGreaterThan(1);
          for (const drawn of [links, rows])
            await expect(drawn(page, ends)).toHaveAttribute('data-connections', String(listed), { timeout: 5_000 });
        }).toPass({ timeout: 2 * settleTimeout });
        // A server measures a new route with its first ping, a few seconds after connecting.
        await expect(rows(page, ends)).toHaveAttribute('data-rtt', /[1-9]/, { timeout: settleTimeout });
      }
    }
  });

  test(
    'a server appears on every page when it joins and disappears when it is removed',
    { tag: '@verify' },
    async ({ page }) => {
      await joins(page, world);
      await goTo(page, 'topology');
      await allUp(page, 15);
      await isRemoved(page, world);
      await goTo(page, 'topology');
      await allUp(page, 10);
      await expect(linksOf(page, 'n6')).toHaveCount(0);
      await expectWhole(page);
    },
  );

  test(
    'a cut route is the only missing link, and everything else stays healthy',
    { tag: '@verify' },
    async ({ page }) => {
      const members = await membersOfNew(world, 'CUT');
      await cutOne(page, world, await twoFollowers(world, members));
    },
  );
});

const peer = (page: Page, name: string): Locator => page.locator(`[data-testid="peer-row"][data-server="${name}"]`);

async function joins(page: Page, { cluster }: World) {
  await cluster.add('n6');
  await expect(node(page, 'n6')).toHaveAttribute('data-presence', 'answering');
  await goTo(page, 'meta');
  await expect(peer(page, 'n6')).toHaveAttribute('data-presence', 'answering', { timeout: settleTimeout });
  await goTo(page, 'servers');
  await expect(serverRow(page, 'n6')).toHaveAttribute('data-presence', 'answering', { timeout: settleTimeout });
}

async function isRemoved(page: Page, { cluster }: World) {
  await expect(node(page, 'n6')).toBeVisible();
  await cluster.remove('n6');
  await expect(node(page, 'n6')).toHaveCount(0);
  await goTo(page, 'meta');
  await expect(page.getByTestId('meta-leader')).toBeVisible();
  await expect(peer(page, 'n6')).toHaveCount(0, { timeout: settleTimeout });
  await goTo(page, 'servers');
  await expect(serverRow(page, 'n1')).toBeVisible();
  await expect(serverRow(page, 'n6')).toHaveCount(0, { timeout: settleTimeout });
}

async function cutOne(page: Page, { cluster }: World, [from, to]: readonly [string, string]) {
  const pair = `[data-from="${from}"][data-to="${to}"]`;
  // When a server misses a poll, its links are reported by one end only, but never count as missing or one-way.
  const marks = await recordMarks(
    page,
    ':is([data-testid="topology-link"], [data-testid="topology-row"]):is([data-link-state="missing"], [data-link-state="oneWay"])',
    'data-testid',
    ['data-from', 'data-to', 'data-link-state'],
  );
  cluster.cutRoute(from, to);
  for (const drawn of [links, rows]) {
    await expect(drawn(page, pair)).toHaveAttribute('data-link-state', 'missing', { timeout: settleTimeout });
    await expect(drawn(page, '[data-link-state="both"]')).toHaveCount(9);
  }
  const headline = page.getByTestId('topology-headline');
  await expect(headline).toHaveAttribute('data-state', 'crit');
  await expect(headline).toHaveAttribute('data-missing', '1');
  await expect(page.locator('[data-testid="topology-server"][data-presence="answering"]')).toHaveCount(5);
  const said = await marks.entries();
  const isOther = ({ values }: MarkEntry) => values['data-from'] !== from || values['data-to'] !== to;
  expect(said.filter(isOther)).toEqual([]);

  await goTo(page, 'meta');
  await expect(page.locator('[data-testid="peer-row"][data-state="ok"]')).toHaveCount(5);
  await goTo(page, 'streams/APP/CUT');
  await expect(page.locator('[data-testid="copy-row"][data-state="ok"]')).toHaveCount(3);
  await expect(page.getByTestId('stream-title')).toHaveAttribute('data-health', 'healthy');

  await goTo(page, 'topology');
  await expect(links(page, pair)).toHaveAttribute('data-link-state', 'missing');
  cluster.joinRoute(from, to);
  await expect(links(page, pair)).toHaveAttribute('data-link-state', 'both', { timeout: settleTimeout });
  await expectWhole(page);
}

/** Creates an R3 stream and returns its peers, leader first. */
async function membersOfNew({ cluster }: World, name: string): Promise<readonly string[]> {
  const reply = await askApp(cluster, `STREAM.CREATE.${name}`, { name, subjects: [name], num_replicas: 3 });
  const { leader, replicas } = reply['cluster'] as { leader: string; replicas: readonly { name: string }[] };
  return [leader, ...replicas.map((replica) => replica.name)];
}

/**
 * Two servers that do not need a route between them: neither is the other's leader, and the page is connected to
 * neither (it uses the first URL). A follower that loses contact with its leader would start an election.
 */
async function twoFollowers({ cluster }: World, [leader, ...followers]: readonly string[]) {
  const meta = await cluster.waitForMetaLeader();
  const free = five.filter((name) => name !== 'n1' && name !== meta);
  const pairs = free.flatMap((from, index) => free.slice(index + 1).map((to) => [from, to] as const));
  const isLed = (a: string, b: string) => a === leader && followers.includes(b);
  const found = pairs.find(([a, b]) => !isLed(a, b) && !isLed(b, a));
  if (found === undefined) throw new Error('no pair of servers without a leader among them');
  return found;
}
