import type { Page } from '@playwright/test';
import {
  assertBetweenSamples,
  isExact,
  isWhole,
  lastOf,
  messagesPerSecond,
  newest,
  round,
  writeTo,
} from '#testing/lag-readings.ts';
import { holderOf, keepSampling, sampleServers } from '#testing/monitoring.ts';
import { copyRow, openHealthy } from './support/console.ts';
import { after, recordMarks } from './support/marks.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

let world: World;
let stopWriting: () => Promise<void>;

test.beforeEach(async ({ page }) => {
  world = await startWorld({ fill: false });
  stopWriting = await writeTo(world.cluster);
  await openHealthy(page, world, 'streams/APP/LAG/replicas');
  await expect(page.getByTestId('copy-row')).toHaveCount(5);
});

test.afterEach(async () => {
  await stopWriting();
  await world.dispose();
});

/** Waits until a frozen replica's lag bound exceeds a minimum. No bound is shown while the leader is down. */
async function boundAbove(page: Page, server: string, least: number) {
  const reads: { bound: number; asOf: number; leaderAsOf: number }[] = [];
  const read = () =>
    copyRow(page, server).evaluate((element) => ({
      bound: Number(element.getAttribute('data-messages-behind')),
      asOf: Number(element.getAttribute('data-as-of')),
      leaderAsOf: Number(
        document.querySelector('[data-testid="copy-row"][data-role="leader"]')?.getAttribute('data-as-of') ?? 0,
      ),
    }));
  await expect
    .poll(
      async () => {
        const one = await read();
        reads.push(one);
        return one.leaderAsOf > 0 ? one.bound : 0;
      },
      { timeout: 30_000 },
    )
    .toBeGreaterThan(least);
  return reads.at(-1)!;
}

test(
  'under traffic, the lag on the page falls between what the servers report before and after it',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(180_000);
    const leader = await holderOf(world.cluster, 'APP', 'LAG');
    const sampling = keepSampling(world.cluster);
    await expect.poll(() => sampling.samples.some(isWhole), { timeout: 10_000 }).toBe(true);
    const from = Date.now() + round;
    const marks = await recordMarks(page, '[data-testid="copy-row"]', 'data-server', [
      'data-role',
      'data-store',
      'data-messages-behind',
      'data-as-of',
    ]);
    const readings = async () => {
      const entries = await marks.entries();
      const ofLeader = entries.filter(({ key }) => key === leader);
      return entries
        .map(({ at, key, values }) => ({
          server: key,
          asOf: Number(values['data-as-of']),
          leaderAsOf: Number(ofLeader.findLast((one) => one.at <= at)?.values['data-as-of']),
          store: values['data-store'] ?? '',
          behind: values['data-messages-behind'] === '' ? null : Number(values['data-messages-behind']),
        }))
        .filter(({ server, asOf, leaderAsOf }) => server !== leader && Math.min(asOf, leaderAsOf) > from);
    };
    await expect
      .poll(async () => (await readings()).filter(isExact).length, { timeout: 150_000 })
      .toBeGreaterThanOrEqual(24);
    const seen = await readings();
    const read = Date.now();
    await expect.poll(() => sampling.samples.findLast(isWhole)!.from, { timeout: 10_000 }).toBeGreaterThan(read);
    await sampling.stop();

    for (const reading of seen) assertBetweenSamples(reading, sampling.samples);
  },
);

test(
  'a frozen replica shows an upper bound on its lag that is never zero and never below the real lag',
  { tag: '@verify' },
  async ({ page }) => {
    test.setTimeout(120_000);
    const { cluster } = world;
    const leader = await holderOf(cluster, 'APP', 'LAG');
    const frozen = cluster.servers.map(({ name }) => name).find((name) => name !== leader && name !== 'n1')!;
    const marks = await recordMarks(page, '[data-testid="copy-row"]', 'data-server', [
      'data-store',
      'data-messages-behind',
      'data-as-of',
    ]);
    const sampling = keepSampling(cluster);
    await expect.poll(() => sampling.samples.length, { timeout: 10_000 }).toBeGreaterThan(0);
    // Make sure that its last report before the freeze falls between two samples.
    await expect
      .poll(async () => Number(await copyRow(page, frozen).getAttribute('data-as-of')), { timeout: 20_000 })
      .toBeGreaterThan(sampling.samples[0]!.to + round);
    await cluster.freeze(frozen);
    const frozenAt = Date.now();
    await expect(copyRow(page, frozen)).toHaveAttribute('data-store', 'atMost', { timeout: 15_000 });
    const silentFrom = Date.now();
    // The bound grows while the other replicas keep storing messages.
    const first = await boundAbove(page, frozen, 0);
    const said = await boundAbove(page, frozen, first.bound + 5 * messagesPerSecond);
    for (const { values } of after(await marks.entries(), frozen, silentFrom)) {
      if (values['data-store'] === 'unknown') {
        expect(values['data-messages-behind']).toBe('');
        continue;
      }
      expect(values['data-store']).toBe('atMost');
      expect(Number(values['data-messages-behind'])).toBeGreaterThan(0);
      // Its last response may still have been in flight.
      expect(Number(values['data-as-of'])).toBeLessThanOrEqual(frozenAt + 2_000);
    }
    await expect.poll(() => sampling.samples.at(-1)!.from, { timeout: 10_000 }).toBeGreaterThan(said.leaderAsOf);
    await sampling.stop();
    // Read its real position before it can catch up, by freezing all other servers before it thaws.
    const others = cluster.servers.map(({ name }) => name).filter((name) => name !== frozen);
    for (const name of others) await cluster.freeze(name);
    await cluster.thaw(frozen);
    const own = lastOf(await sampleServers(cluster), frozen);
    for (const name of others) await cluster.thaw(name);
    expect(own).toBeGreaterThan(0);
    const low = sampling.samples.findLast(({ to }) => to <= said.leaderAsOf - round)!;
    const high = sampling.samples.find(({ from }) => from >= said.leaderAsOf)!;
    const heard = sampling.samples.findLast(({ to }) => to <= said.asOf - round)!;
    expect(said.bound).toBeGreaterThanOrEqual(newest(low) - own);
    expect(said.bound).toBeLessThanOrEqual(newest(high) - lastOf(heard, frozen));
  },
);
