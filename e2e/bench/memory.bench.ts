import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as measureFor } from 'node:timers/promises';
import { expect, test } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { serveCluster, type ClusterServiceOptions } from '#scripts/service/for-cluster.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { report } from '#scripts/test/bench-results.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { goTo, waitForOverview } from '#e2e/support/console.ts';
import { memoryLimit } from '#e2e/support/memory-limit.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';
import { startWorld } from '#e2e/support/world.ts';
import { peakMiB } from './peak-memory.ts';

let folder: string;
test.beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'conclave-bench-'))));
test.afterEach(async () => {
  await stopServices();
  rmSync(folder, { recursive: true });
});

/** With the chart's limit of memory. */
async function serve(options: Omit<ClusterServiceOptions, 'folder' | 'pages'>) {
  const service = await memoryLimit(512 * 2 ** 20).start(() =>
    serveCluster({ ...options, folder, pages: demoBuild.directory }),
  );
  afterServices(service.stop);
  return service;
}

test('10,000 streams and 20,000 consumers, with three pages', async ({ browser }) => {
  const size = { servers: 9, streams: 10_000, accounts: 20, r3Share: 1, consumersPerStream: 2 };
  const world = await startScriptedWorld(generateCluster(size));
  const service = await serve(world.serviceOptions('admin'));
  for (const path of ['overview', 'streams', 'consumers']) {
    const page = await browser.newPage();
    await page.goto(service.address);
    await waitForOverview(page);
    await goTo(page, path);
  }
  await measureFor(45_000);
  report('10,000 streams: peak memory', 'MiB', [peakMiB(service.pid)]);
  await world.dispose();
});

test('a million keys', async ({ page }) => {
  const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const app = await connectAs(world.cluster, 'app');
  const bucket = await app.jetstream().views.kv('big');
  for (let sent = 0; sent < 1_000_000;) {
    do app.publish(`$KV.big.customer.${String(sent++).padStart(30, '0')}`, '{"plan":"free"}');
    while (sent % 10_000 > 0);
    await expect.poll(async () => (await bucket.status()).values, { intervals: [20] }).toBe(sent);
  }
  await app.close();
  const service = await serve({ ...world.serviceOptions('admin'), accounts: [world.cluster.logins.app] });
  await page.goto(service.address);
  await waitForOverview(page);
  await goTo(page, 'kv/APP/big');
  await expect(page.getByTestId('keys-state')).toHaveAttribute('data-complete', 'true', { timeout: 120_000 });
  await expect(page.getByRole('main')).toContainText('Only the first');
  report('A million keys: peak memory', 'MiB', [peakMiB(service.pid)]);
  await world.dispose();
});
