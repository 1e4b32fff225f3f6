import { expect, test, type Page } from '@playwright/test';
import { report } from '#scripts/test/bench-results.ts';
import { goTo, openHealthy } from '#e2e/support/console.ts';
import { recordMarks } from '#e2e/support/marks.ts';
import { startWorld, type Cluster, type World } from '#e2e/support/world.ts';
import { saidAt } from './seen.ts';

const tries = 3;
/** Milliseconds. */
const settleTimeout = 60_000;

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ traffic: true, separateRoutes: true });
});
test.afterAll(() => world.dispose());

test.beforeEach(async ({ page }) => {
  await world.cluster.waitUntilHealthy(settleTimeout);
  await openHealthy(page, world);
});

/** Pages that draw a joining server, each with unused names: a removed name is rejected for several minutes. */
for (const [path, mark, names] of [
  ['topology', 'topology-server', ['n6', 'n7', 'n8']],
  ['meta', 'meta-peer', ['n9', 'n10', 'n11']],
] as const)
  test(`servers join and are removed, ${path}`, async ({ page }) => {
    await goTo(page, path);
    const drawn = page.getByTestId(mark);
    await expect(drawn).toHaveCount(5, { timeout: settleTimeout });
    const marks = await recordMarks(page, `[data-testid="${mark}"]`, 'data-server', ['data-presence']);
    const joined: number[] = [];
    const removed: number[] = [];
    for (const name of names) {
      const since = Date.now();
      const listed = firstListed(world.cluster, name);
      await world.cluster.add(name);
      const shown = await saidAt(marks, [name], since, { 'data-presence': 'answering' });
      joined.push(Math.max(0, shown - (await listed)));
      const gone = goneAt(page, `[data-testid="${mark}"][data-server="${name}"]`);
      await world.cluster.remove(name);
      const left = Date.now();
      removed.push(Math.max(0, (await gone) - left));
    }
    report(`server joined, from listed until drawn, ${path}`, 'ms', joined);
    report(`server removed until no longer shown, ${path}`, 'ms', removed);
  });

test('a route is cut', async ({ page }) => {
  await goTo(page, 'topology');
  const whole = page.locator('[data-testid="topology-link"][data-link-state="both"]');
  const marks = await recordMarks(page, '[data-testid="topology-link"][data-from="n4"][data-to="n5"]', 'data-from', [
    'data-link-state',
  ]);
  const took: number[] = [];
  for (let n = 0; n < tries; n += 1) {
    await expect(whole).toHaveCount(10, { timeout: settleTimeout });
    const since = Date.now();
    world.cluster.cutRoute('n4', 'n5');
    took.push((await saidAt(marks, ['n4'], since, { 'data-link-state': 'missing' })) - since);
    world.cluster.joinRoute('n4', 'n5');
  }
  report('route cut until shown as missing', 'ms', took);
});

interface Jsz {
  readonly meta_cluster?: { readonly leader?: string; readonly replicas?: readonly { readonly name: string }[] };
}

/** When the meta leader first listed the server, as reported over HTTP. */
async function firstListed(cluster: Cluster, name: string): Promise<number> {
  const names = cluster.servers.map((server) => server.name).filter((other) => other !== name);
  for (;;) {
    const replies = await Promise.all(names.map((other) => cluster.monitor(other, '/jsz').catch(() => null)));
    for (const [index, reply] of (replies as (Jsz | null)[]).entries()) {
      const { leader, replicas = [] } = reply?.meta_cluster ?? {};
      if (leader === names[index] && replicas.some((replica) => replica.name === name)) return Date.now();
    }
  }
}

/** When an element disappears from the page (Unix time in ms). */
function goneAt(page: Page, selector: string): Promise<number> {
  return page.evaluate(
    (wanted) =>
      new Promise<number>((resolve) => {
        const observer = new MutationObserver(() => {
          if (document.querySelector(wanted) !== null) return;
          observer.disconnect();
          resolve(Date.now());
        });
        observer.observe(document.body, { subtree: true, childList: true, attributes: true });
      }),
    selector,
  );
}
