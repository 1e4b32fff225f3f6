import { setTimeout as measureFor } from 'node:timers/promises';
import { expect, test, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { Fleet } from '#testing/fleet.ts';
import { startWorld, type World } from '#e2e/support/world.ts';
import { Watching } from './watching.ts';

const minute = 60_000;
let world: World;
let fleet: Fleet;

test.beforeAll(async () => {
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  fleet = new Fleet(await connectAs(world.cluster, 'app'));
  await fleet.addStreams();
  await fleet.growTo(20_000);
});
test.afterAll(async () => {
  await fleet.connection.close();
  await world.dispose();
});

/** Both run at the same time, so that they meet the same machine. */
test('20,000 consumers: with no page, and with the page of a small stream', async ({ browser }) => {
  const { cluster } = world;
  const alone = await Watching.start(cluster, 1);
  const shown = await Watching.start(cluster, 2);
  const page = await shown.open(browser, `streams/APP/${Fleet.smallStream}`);
  await expect(page.getByRole('heading', { level: 1 })).toContainText(Fleet.smallStream);
  // Lets the code be compiled.
  await shown.cost(minute / 4);
  const [idle, open] = await Promise.all([alone.cost(2 * minute), shown.cost(2 * minute)]);
  for (const [what, { cpu, kib }] of Object.entries({ 'no page': idle, 'a small stream': open })) {
    report(`20,000 consumers, ${what}: CPU`, 's/min', [cpu]);
    report(`20,000 consumers, ${what}: traffic`, 'KiB/min', [kib]);
  }
  reportRatio('a small stream against no page: CPU', [open.cpu / idle.cpu], 1.5);
  reportRatio('a small stream against no page: traffic', [open.kib / idle.kib], 1.5);
  await page.close();
  await Promise.all([alone, shown].map(({ service }) => service.stop()));
});

test('20,000 consumers: one stalls', async ({ browser }) => {
  const watching = await Watching.start(world.cluster);
  const page = await watching.open(browser);
  const stream = Fleet.streamOf(0);
  await fleet.addConsumer(stream, 'stuck', { max_ack_pending: 1 });
  for (const body of ['first', 'second']) await fleet.connection.request(`${stream}.stuck`, body);
  await fleet.connection.request(`$JS.API.CONSUMER.MSG.NEXT.${stream}.stuck`, '', { noMux: true, timeout: 5000 });
  const stalledAt = performance.now();
  await expect(stallOn(page)).toBeVisible({ timeout: 6 * minute });
  report('20,000 consumers: a stall until its finding', 's', [(performance.now() - stalledAt) / 1000]);
  await page.close();
  await watching.service.stop();
});

const stallOn = (page: Page) => page.locator('[data-code="consumerStalled"]').first();

test("20,000 consumers: a publisher's latency", async () => {
  const rounds: Record<'watched' | 'alone', number[]> = { watched: [], alone: [] };
  for (let round = 0; round < 3; round += 1) {
    rounds.alone.push(...(await publishFor(minute / 2)));
    const { service } = await Watching.start(world.cluster);
    // Its start is not measured. A whole period follows, so that one poll of all consumers is.
    await publishFor(minute / 6);
    rounds.watched.push(...(await publishFor(minute)));
    await service.stop();
  }
  report('publish to R3, without Conclave', 'ms', rounds.alone);
  report('publish to R3, with Conclave watching', 'ms', rounds.watched);
});

/** About 100 messages a second, whether or not earlier ones are acknowledged, so that a pause counts in full. */
async function publishFor(duration: number): Promise<readonly number[]> {
  const latencies: Promise<number>[] = [];
  for (const end = performance.now() + duration; performance.now() < end;) {
    const sentAt = performance.now();
    const ack = fleet.connection.request(`${Fleet.streamOf(1)}.status`, 'ok', { timeout: 10_000 });
    latencies.push(ack.then(() => performance.now() - sentAt));
    await measureFor(10);
  }
  return Promise.all(latencies);
}
