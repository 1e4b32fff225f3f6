import { randomInt } from 'node:crypto';
import { copyFileSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { held } from '#testing/held-memory.ts';
import { aCluster, at } from '#testing/builders.ts';
import { identifiedRun } from '#testing/history-run.ts';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { goTo, waitForHealthy } from '#e2e/support/console.ts';
import { startScriptedWorld } from '#e2e/support/scripted.ts';
import { afterServices, startService, stopServices } from '#e2e/support/service.ts';
import { look } from './look.ts';

const hour = 3_600_000;
const mebibyte = 1024 * 1024;
const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const nameOf = (index: number) => `PROD_COMMERCE_EVENTS_V2_SHARD_${String(index).padStart(5, '0')}`;
/** Seven of eight are replicated. */
const placeOf = (index: number) => [...servers, ...servers].slice(index % 5, (index % 5) + (index % 8 === 0 ? 1 : 3));
const indexes = Array.from({ length: 10_000 }, (_, index) => index);
/** On n1 alone, and neither busy nor among the first. */
const victim = nameOf(9960);

/**
 * Polls twice in each stored step, with values that do not compress. On the second day n1 is down for 30 s. On each later
 * day one of the others crashes, and its leaders move away and back.
 */
async function simulate(folder: string) {
  const start = Date.now() - at(0) - 14 * 24 * hour;
  let cluster = indexes.reduce(
    (all, index) => all.withStream(nameOf(index), placeOf(index)),
    aCluster().withServers(...servers),
  );
  const run = await identifiedRun(folder, start);
  const write = () =>
    (cluster = cluster.changeStreams(({ name, lastSeq }) => ({
      lastSeq: Number(lastSeq) + randomInt(1, name === victim ? 20 : 5000),
      bytes: randomInt(1e9),
    })));
  let first = 0;
  for (let hours = 0; hours < 14 * 24; hours += 3) {
    for (const later of [0, 5000]) {
      run.skipTo(start + hours * hour + later);
      await run.poll(write(), 1);
    }
    first ||= held();
    if (hours % 24 !== 3 || hours < 24) continue;
    const down = hours < 48 ? 'n1' : `n${2 + (Math.floor(hours / 24) % 4)}`;
    const elected = cluster.changeStreams(({ on }) => ({ leader: on.find((one) => one !== down) ?? down }));
    await run.poll(elected.withMetaLeader(down === 'n1' ? 'n2' : 'n1').kill(down), down === 'n1' ? 14 : 2);
    await run.poll(cluster, 1);
  }
  const grown = held() - first;
  await run.stop();
  return {
    grown,
    events: [...run.history.activity.log.archive.shelves.values()].flatMap(({ entries }) => entries).length,
  };
}

test.use({ viewport: { width: 1440, height: 900 }, actionTimeout: 60_000 });
test.afterEach(() => stopServices());

test('a 30 s outage on the second of 14 days is found from its stream, among 10,000', async ({ page }) => {
  const simulated = test.info().outputPath('history');
  const { grown, events } = await simulate(test.info().outputPath());
  const sizes = readdirSync(simulated).map((file) => [file, statSync(join(simulated, file)).size / mebibyte] as const);
  const disk = sizes.reduce((sum, [, size]) => sum + size, 0);
  console.log({ events, heapMiB: grown / mebibyte, diskMiB: disk, ...Object.fromEntries(sizes) });
  expect(disk).toBeLessThan(40);
  expect(grown / mebibyte).toBeLessThan(64);

  const cluster = generateCluster({ servers, streams: 0, accounts: ['APP'] });
  for (const index of indexes) addStream(cluster, 'APP', nameOf(index), placeOf(index));
  const world = await startScriptedWorld(cluster);
  afterServices(() => world.dispose());
  const service = await startService(world.serviceOptions('admin'));
  const resident = () => /VmRSS:\s*(.*)/.exec(readFileSync(`/proc/${service.pid()}/status`, 'utf8'))?.[1];
  await page.goto(service.address);
  await waitForHealthy(page);
  console.log(`resident without history: ${resident()}`);
  await service.stop();
  const folder = join(service.stateFolder, 'history');
  const [key = ''] = readdirSync(folder)[0]?.split('.') ?? [];
  for (const [file] of sizes) copyFileSync(join(simulated, file), join(folder, file.replace(/^[^.]+/, key)));
  await service.start();
  await page.reload();
  await waitForHealthy(page);

  await goTo(page, `streams/APP/${victim}`);
  await expect(page.getByTestId('latest-incident')).toContainText(/Outage.* · 30 s · made the stream unavailable/);
  await page.getByRole('button', { name: '14 d' }).click();
  await expect(page.getByTestId('recording-since')).toContainText('means of 3 h');
  await expect(page.getByTestId('chart-marker').filter({ hasText: 'Outage' })).toHaveCount(1);
  await look(page, 'fortnight');
  await page.getByTestId('latest-incident').click();
  await expect(page.getByTestId('activity')).toHaveText([/Stream available again/, /Stream unavailable/]);
  await look(page, 'second-day');
  await goTo(page, `activity?account=APP&stream=${nameOf(5)}`);
  await expect(page.locator('[data-kind="streamElection"]')).toHaveCount(2);
  console.log(`resident with history: ${resident()}`);
});
