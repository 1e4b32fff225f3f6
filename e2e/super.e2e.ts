import type { Locator, Page } from '@playwright/test';
import { goTo, openDemo, serverRow } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

/** Milliseconds. */
const settleTimeout = 30_000;

const six = ['n1-c1', 'n2-c1', 'n3-c1', 'n1-c2', 'n2-c2', 'n3-c2'];
// Tall enough for every stream: only visible rows are rendered.
test.use({ viewport: { width: 1440, height: 2_000 } });

const links = (page: Page, where: string): Locator => page.locator(`[data-testid="topology-link"]${where}`);
const rows = (page: Page, where: string): Locator => page.locator(`[data-testid="topology-row"]${where}`);
const gateways = (page: Page): Locator => page.getByTestId('topology-gateways');

/** A super-cluster is named after its clusters. */
const key = 'c1_c2';
const open = (page: Page, path: string) => goTo(page, path, key);

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ topology: 'super' });
});
test.afterAll(() => world.dispose());
test.beforeEach(async ({ page }) => {
  await world.cluster.waitUntilHealthy(settleTimeout);
  await openDemo(page, world);
  await expect(page).toHaveURL(new RegExp(`#/c/${key}/`));
  await expect(page.locator('[data-testid="server-row"][data-presence="answering"]')).toHaveCount(7, {
    timeout: settleTimeout,
  });
});

/** Waits until both ends report every route and gateway. */
async function untilWhole(page: Page) {
  for (const kind of ['route', 'gateway']) {
    const both = rows(page, `[data-kind="${kind}"][data-link-state="both"]`);
    await expect(both).toHaveCount(6, { timeout: settleTimeout });
    await expect(rows(page, `[data-kind="${kind}"]`)).toHaveCount(6);
  }
}

test(
  'both clusters, their gateways and the leaf node are drawn as the servers report them',
  { tag: '@verify' },
  async ({ page }) => {
    await open(page, 'topology');
    await untilWhole(page);
    for (const cluster of ['c1', 'c2']) {
      await expect(page.locator(`[data-testid="topology-cluster"][data-cluster="${cluster}"]`)).toContainText(
        '3 / 3 routes',
      );
    }
    await expect(gateways(page)).toHaveCount(1);
    await expect(gateways(page)).toHaveAttribute('data-up', '6');
    await expect(links(page, '[data-kind="route"][data-from$="-c1"][data-to$="-c2"]')).toHaveCount(0);

    for (const name of six) {
      const { outbound_gateways: outbound } = (await world.cluster.monitor(name, '/gatewayz')) as {
        outbound_gateways: Readonly<Record<string, { connection: { name: string } }>>;
      };
      const [gateway] = Object.values(outbound);
      const ids = await Promise.all(
        six.map(async (one) => ({
          one,
          id: ((await world.cluster.monitor(one, '/varz')) as { server_id: string }).server_id,
        })),
      );
      const to = ids.find(({ id }) => id === gateway?.connection.name)?.one;
      await expect(rows(page, `[data-kind="gateway"][data-from="${name}"]`)).toHaveAttribute('data-to', to ?? '');
    }

    const { leafs } = (await world.cluster.monitor('leaf1', '/leafz')) as { leafs: readonly { name: string }[] };
    const hubs = [...new Set(leafs.map(({ name }) => name))].sort();
    const drawn = links(page, '[data-kind="leaf"][data-from="leaf1"][data-link-state="both"]');
    await expect(drawn).toHaveCount(hubs.length);
    expect((await drawn.evaluateAll((all) => all.map((one) => one.getAttribute('data-to')))).sort()).toEqual(hubs);
  },
);

test(
  'each stream has its replicas in one cluster, and the leaf node has its own domain outside the meta group',
  { tag: '@verify' },
  async ({ page }) => {
    await open(page, 'streams');
    const streams = page.locator('[data-testid="stream-row"]');
    await expect(streams).toHaveCount(33, { timeout: settleTimeout });
    const logs = page.locator('[data-testid="stream-row"][data-stream="LOGS"]');
    await expect(logs).toHaveCount(2);
    await expect(logs.filter({ hasText: 'edge1' })).toHaveAttribute('data-leader', 'leaf1');
    for (const text of await streams.allInnerTexts()) {
      expect(text.includes('-c1') && text.includes('-c2'), text).toBe(false);
    }
    await open(page, 'streams/APP/EVENTS/configuration');
    await expect(page.locator('dt:text-is("Placement") + dd')).toHaveText('c1');
    await open(page, 'streams/APP/LOGS?domain=edge1');
    await expect(page.locator('[data-testid="copy-row"]')).toHaveCount(1);
    await expect(page.locator('[data-testid="copy-row"]')).toHaveAttribute('data-server', 'leaf1');
    await open(page, 'meta');
    await expect(page.locator('[data-testid="peer-row"]')).toHaveCount(6);
    await open(page, 'servers');
    await expect(serverRow(page, 'n2-c2')).toContainText('c2');
    await expect(page.getByRole('columnheader', { name: 'Cluster' })).toBeVisible();
    await expect(serverRow(page, 'leaf1')).toHaveAttribute('data-presence', 'answering');
    await open(page, 'servers/leaf1');
    await expect(page.getByText('none: standalone, domain edge1')).toBeVisible();
  },
);
