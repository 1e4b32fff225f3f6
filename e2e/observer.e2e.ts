import type { Page } from '@playwright/test';
import { holderOf } from '#testing/monitoring.ts';
import { goTo, openDemo, serverRow, streamRow, waitForHealthy } from './support/console.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;

test.beforeEach(async () => {
  world = await startWorld();
});

test.afterEach(() => world.dispose());

test(
  'an observer who signs in after a crash sees which accounts may have hidden streams',
  { tag: '@verify' },
  async ({ page }) => {
    const holder = await holderOf(world.cluster, 'ORDERS', 'AUDIT');
    await world.cluster.kill(holder);
    await world.cluster.waitForMetaLeader();
    await openDemo(page, world, 'observer');
    await expect(serverRow(page, holder)).toHaveAttribute('data-presence', /silent|neverHeard/, { timeout: 15_000 });
    const sentence = page.getByTestId('overview-sentence');
    // This user cannot discover a stream whose only replica is on the dead server, so the list must not look complete.
    await expect(page.getByTestId('overview-reasons')).toContainText(/Streams of [^.]*ORDERS[^.]* are not visible/, {
      timeout: 15_000,
    });
    await expect(sentence).not.toHaveAttribute('data-state', 'ok');
    await goTo(page, 'streams');
    await expect(page.getByText(/This user cannot see streams of .*ORDERS/)).toBeVisible();
    await expect(streamRow(page, 'ORDERS', 'AUDIT')).toHaveCount(0);
  },
);

test(
  'an observer who saw a stream before the crash still sees it after a reload',
  { tag: '@verify' },
  async ({ page }) => {
    await openDemo(page, world, 'observer');
    await waitForHealthy(page);
    await goTo(page, 'streams');
    await expect(streamRow(page, 'ORDERS', 'AUDIT')).toHaveAttribute('data-health', 'healthy');
    const holder = await holderOf(world.cluster, 'ORDERS', 'AUDIT');
    // A worker ends with its page, so it must have saved the stream by then.
    await expect.poll(() => remembers(page, 'AUDIT'), { timeout: 15_000 }).toBe(true);
    await world.cluster.kill(holder);
    await world.cluster.waitForMetaLeader();
    // The tab signs in again automatically as the same user and stays on the same page.
    await page.reload();
    await expect(streamRow(page, 'ORDERS', 'AUDIT')).toHaveAttribute('data-health', 'unreachable', { timeout: 15_000 });
    await expect(streamRow(page, 'ORDERS', 'AUDIT')).toHaveAttribute('data-source', 'remembered');
  },
);

/** Whether the stream is saved in browser storage. */
function remembers(page: Page, stream: string): Promise<boolean> {
  return page.evaluate(async (name) => {
    const done = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error ?? new Error('not read'));
      });
    const database = await done(indexedDB.open('conclave'));
    const store = database.transaction('inventory').objectStore('inventory');
    const rows: unknown[] = await done(store.getAll());
    database.close();
    return JSON.stringify(rows, (_key, value: unknown) => (value instanceof Map ? [...value] : value)).includes(name);
  }, stream);
}
