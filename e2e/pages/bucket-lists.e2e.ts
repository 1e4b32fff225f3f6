import { addStream, nodeOf } from '#testing/scripted-server/cluster.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { expectCleanInBothThemes } from '#e2e/support/axe.ts';
import { goTo, openDemo, openHealthy } from '#e2e/support/console.ts';
import { exportJson } from '#e2e/support/export.ts';
import { expect, test } from './test.ts';

function withBuckets() {
  const cluster = demoCluster();
  const config = { max_msgs_per_subject: 5, max_age: 90e9, max_bytes: 1024 * 1024 };
  addStream(cluster, 'APP', 'KV_sessions', ['n1', 'n2', 'n4'], { config });
  addStream(cluster, 'ORDERS', 'KV_carts', ['n3']);
  return cluster;
}

test(
  'buckets are listed in their own terms, and lead to their keys and back',
  { tag: '@verify' },
  async ({ page, start }) => {
    const world = await start(withBuckets());
    await openHealthy(page, world);
    const navigation = page.getByRole('navigation', { name: 'Main navigation' });
    await navigation.getByRole('link', { name: 'Object stores 0' }).click();
    await expect(page.getByText('No object stores')).toBeVisible();
    await expect(page.getByRole('link', { name: 'New object store…' })).toBeVisible();

    await navigation.getByRole('link', { name: 'KV buckets 2' }).click();
    const rows = page.getByTestId('bucket-row');
    await expect(rows.locator('[data-column="bucket"]')).toHaveText(['sessions', 'carts']);
    await expect(rows.locator('[data-column="ttl"]')).toHaveText(['1m30s', 'none']);
    await expectCleanInBothThemes(page);
    expect((await exportJson(page)).rows).toMatchObject([
      { bucket: 'sessions', account: 'APP', values: 100, history: 5, ttl_ms: 90_000, max_bytes: 1_048_576 },
      { bucket: 'carts', account: 'ORDERS', ttl_ms: 'unlimited' },
    ]);

    nodeOf(world.server.cluster, 'n3').up = false;
    await expect(rows.last()).toHaveAttribute('data-state', 'crit');
    await expect(rows.last().locator('[data-column="lastUpdate"]')).toContainText('≤');

    await rows.first().getByRole('link').click();
    await expect(page).toHaveURL(/\/kv\/APP\/sessions$/);
    await expect(navigation.locator('[aria-current="page"]')).toContainText('KV buckets');
    await page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link', { name: 'APP' }).click();
    await expect(rows).toHaveCount(1);
  },
);

test('in a read-only document, a bucket leads to its stream', async ({ page, start }) => {
  await openDemo(page, await start(withBuckets()), 'admin', 'embed.html');
  await goTo(page, 'kv');
  await expect(page.getByRole('link', { name: 'sessions' })).toHaveAttribute('href', /\/streams\/APP\/KV_sessions$/);
  await expect(page.getByRole('link', { name: 'New KV bucket…' })).toHaveCount(0);
});
