import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { serveCluster } from '#scripts/service/for-cluster.ts';
import { demoBuild, ensureBuild, serviceBuild } from '#scripts/setup/build.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { approximate } from '#domain/base/count.ts';
import { retryingPublishOptions } from '#testing/new-stream.ts';
import { addressAfter, test, verdictOf } from '#e2e/support/demo.ts';
import { watchDemo } from './watch-demo.ts';

/** The demo of version 0.3 had the streams and traffic that the tests still use. A user has added the stream MINE. */
async function leaveEarlierData(folder: string, subject: string) {
  const binary = (await ensureNatsServer({ line: newestLine })).path;
  const cluster = await startCluster({ binary, dir: join(folder, '1/cluster') });
  try {
    await fillDemo(cluster);
    const traffic = await startTraffic(cluster);
    await createStream(cluster, { name: 'MINE', subjects: [subject], num_replicas: 3 });
    const connection = await connectAs(cluster, 'app');
    await connection.jetstream().publish(subject, 'keep this', retryingPublishOptions);
    await connection.close();
    const jobs = async () => ((await askApp(cluster, 'STREAM.INFO.JOBS')) as { state: { messages: number } }).state;
    await waitFor(async () => (await jobs()).messages > 10, { what: 'jobs pile up', intervalMs: 1000 });
    for (const build of [demoBuild, serviceBuild]) await ensureBuild(build);
    const service = await serveCluster({
      folder: join(folder, '1/cluster-service'),
      urls: cluster.servers.map(({ clientPort }) => `nats://127.0.0.1:${clientPort}`),
      login: cluster.logins.admin,
      pages: demoBuild.directory,
    });
    const hasInventory = () => readdirSync(join(folder, '1/cluster-service/state/inventory')).length > 0;
    await waitFor(hasInventory, { what: 'the service knows the streams', timeoutMs: 120_000 }).finally(() =>
      service.stop(),
    );
    await traffic.stop();
    return (await jobs()).messages;
  } finally {
    await cluster.dispose();
  }
}

/** The rules report a consumer without a client, and a work queue without a consumer, within this time. */
const rulesMs = 7 * 60_000;

test('the shop opens in the data of an earlier demo, which stays and is healthy', async ({ demo, page }) => {
  const jobs = await leaveEarlierData(demo.folder, 'mine');
  const output = await demo.start();
  expect(output).toMatch(new RegExp(`were removed: .*\\b${jobs} from JOBS`));
  const { engine, everRaised } = await watchDemo(output);
  const [streams, consumers] = [engine.watch('streams'), engine.watch('consumers')];
  await sleep(rulesMs);
  expect(everRaised()).toEqual([]);
  // Unlike a page, the service compares with what it saw before the restart.
  await page.goto(addressAfter('Service', output));
  await expect(verdictOf(page)).toHaveText('Healthy');
  const messagesIn = (name: string) =>
    approximate(streams.rows().find((row) => row.name === name)?.state?.messages ?? 0);
  expect(messagesIn('MINE')).toBe(1);
  expect(messagesIn('CLICKS')).toBeGreaterThan(0);
  // The last step of an order.
  expect(consumers.rows().find(({ name }) => name === 'handover')?.delivered.consumerSeq).toBeGreaterThan(0);
  expect(JSON.stringify(consumers.rows().map(({ config }) => config))).not.toContain('io.nats.monitor.enabled');
  engine.close();
});

test('the demo starts without the shop if a stream of the user is in its way', async ({ demo }) => {
  await leaveEarlierData(demo.folder, 'web.viewed.mine');
  expect(await demo.start()).toContain('the shop stays closed, because it needs a name or a subject of MINE;');
});
