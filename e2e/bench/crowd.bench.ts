import { totalmem } from 'node:os';
import { test, type Browser, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { report, reportRatio } from '#scripts/test/bench-results.ts';
import { Fleet } from '#testing/fleet.ts';
import { recordMarks } from '#e2e/support/marks.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';
import { tourOfConsumers } from './fleet-pages.ts';
import { measured } from './measured.ts';
import { reportNeighbour } from './neighbour.ts';
import { saidAt } from './seen.ts';
import { Watching } from './watching.ts';

test('10,000 and 100,000 real consumers in one account', async ({ browser }) => {
  test.skip(totalmem() < 15 * 2 ** 30, 'the three servers take 11 GiB');
  test.setTimeout(30 * 60_000);
  const [few, crowd] = [await measureAt(browser, 10_000), await measureAt(browser, 100_000)];
  for (const what of ['loading', 'cpu', 'memory'] as const)
    reportRatio(`100,000 against 10,000 consumers: ${what}`, [crowd[what] / few[what]], 10);
});

async function measureAt(browser: Browser, consumers: number) {
  const size = `${consumers.toLocaleString('en')} consumers`;
  const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  const fleet = new Fleet(await connectAs(world.cluster, 'app'));
  await fleet.addStreams();
  await fleet.growTo(consumers);
  await fleet.connection.close();
  if (consumers > 10_000) await reportNeighbour(world.cluster, size);
  const begun = performance.now();
  const watching = await Watching.start(world.cluster);
  const page = await watching.open(browser);
  const loading = (performance.now() - begun) / 1000;
  const { cpu } = await watching.cost(async () => {
    await tourOfConsumers(page, consumers, (what, run) => measured(browser, page, `${size}: ${what}`, run));
    // So that a second poll of all consumers is included.
    await watching.cost(Math.max(0, begun + consumers * 1.6 - performance.now()));
  });
  await reportKill(page, world.cluster, size);
  const memory = watching.peakMiB;
  report(`${size}: start until all are read`, 's', [loading]);
  report(`${size}: CPU with a page in use`, 's/min', [cpu]);
  report(`${size}: peak memory`, 'MiB', [memory]);
  await page.close();
  await watching.service.stop();
  await world.dispose();
  return { loading, cpu, memory };
}

async function reportKill(page: Page, cluster: Cluster, size: string) {
  const marks = await recordMarks(page, '[data-testid="server-row"]', 'data-server', ['data-state', 'data-presence']);
  const killedAt = Date.now();
  await cluster.kill('n3');
  const until = async (values: Record<string, string>) => [(await saidAt(marks, ['n3'], killedAt, values)) - killedAt];
  report(`${size}: killed until no longer green`, 'ms', await until({ 'data-state': 'unknown' }));
  report(`${size}: killed until shown as down`, 'ms', await until({ 'data-presence': 'silent' }));
}
