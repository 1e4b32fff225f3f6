import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, type Page } from '@playwright/test';
import { connectAs } from '../../scripts/demo/client.mjs';
import { startReceiver } from '../../src/testing/webhook-receiver';
import { askApp, createStream } from '../support/account';
import { goTo, waitForHealthy } from '../support/console';
import { proceedTo, verdict } from '../support/maintenance';
import { startService, stopServices } from '../support/service';
import { startWorld, type Cluster } from '../support/world';

/** The longest election timeout is 9 s. A publisher needs up to a second more to try again (ms). */
const electionTime = 10_000;
const streams = { A: 3, B: 3, C: 3, D: 3, WIDE: 5, PAIR: 2, SINGLE: 1 };
const patient = { timeout: 60_000 };

test.afterEach(() => stopServices());

for (const scope of ['one server', 'all five'] as const) {
  test(`maintenance of ${scope} under traffic`, async ({ page }, info) => {
    const [world, receiver] = await Promise.all([startWorld({ fill: false }), startReceiver()]);
    const { cluster } = world;
    try {
      for (const [name, replicas] of Object.entries(streams)) {
        // n3 is the only server of its zone.
        const placement = replicas === 1 ? { placement: { tags: ['az:c'] } } : {};
        const config = { name, subjects: [name], num_replicas: replicas, duplicate_window: 1200e9, ...placement };
        await createStream(cluster, config);
      }
      writeFileSync(info.outputPath('url'), receiver.url);
      const args = ['--webhook-file', info.outputPath('url')];
      await page.goto((await startService({ ...world.serviceOptions('admin'), args })).address);
      await waitForHealthy(page);
      const traffic = await startPublishers(cluster);
      await goTo(page, scope === 'one server' ? 'servers/n3/maintenance' : 'rolling-restart');
      const restarted = new Set<string>();
      while (restarted.size < (scope === 'one server' ? 1 : 5))
        restarted.add(await restartNext(page, cluster, traffic.excused, scope === 'one server'));
      await proceedTo(page, 'ended');
      await expect(page.locator('[data-figure="servers"] td')).toHaveText(['5', '5']);

      for (const { name, sent, longest, longestUnnamed } of await traffic.stop()) {
        console.log(`${name}: ${sent} messages, longest pause ${longest} ms; while not named ${longestUnnamed} ms`);
        expect(longestUnnamed, name).toBeLessThan(electionTime);
        expect(await storedIn(cluster, name), name).toEqual(Array.from({ length: sent }, (_, at) => String(at)));
      }
      expect(receiver.requests.map(({ body }) => body)).toEqual([]);

      // The mute has ended with the maintenance.
      await cluster.kill('n3');
      await expect.poll(() => receiver.requests.length, patient).toBeGreaterThan(0);
    } finally {
      await stopServices();
      await Promise.all([world.dispose(), receiver.close()]);
    }
  });
}

/** Does what the page says for its current server. `isAbrupt`: a kill, which would call the webhook if it were not muted. */
async function restartNext(page: Page, cluster: Cluster, excused: Set<string>, isAbrupt: boolean): Promise<string> {
  await proceedTo(page, 'safe');
  const server = (await verdict(page).getAttribute('data-server')) ?? '';
  const named = await page
    .getByTestId('stopping-asset')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('data-name') ?? ''));
  console.log(`${server}: safe to stop; named: ${named.join(', ') || 'none'}`);
  for (const name of named) excused.add(name);
  await (isAbrupt ? cluster.kill(server) : cluster.stop(server));
  await expect(verdict(page)).toHaveAttribute('data-state', 'down', patient);
  // Longer than an election, so that a stream that stops without having been named fails the check.
  await sleep(electionTime + 2000);
  await page.reload();
  await expect(page.getByTestId('maintenance-mute')).toHaveAttribute('data-state', 'on', patient);
  await cluster.start(server);
  await expect(verdict(page)).toHaveAttribute('data-state', /prepare|balance|ended/, patient);
  excused.clear();
  return server;
}

/** Publishes numbered messages to each stream, and repeats each with its `Nats-Msg-Id` until it is acknowledged. */
async function startPublishers(cluster: Cluster) {
  const connection = await connectAs(cluster, 'app');
  const jetStream = connection.jetstream();
  const excused = new Set<string>();
  const stopping = new AbortController();
  const publish = (name: string, id: string) =>
    jetStream.publish(name, id, { msgID: id, timeout: 500 }).then(Boolean, () => false);
  const runs = Object.keys(streams).map(async (name) => {
    const result = { name, sent: 0, longest: 0, longestUnnamed: 0 };
    while (!stopping.signal.aborted) {
      const since = Date.now();
      let isExcused = false;
      while (!(await publish(name, String(result.sent))) && !connection.isClosed()) {
        isExcused ||= excused.has(name);
        await sleep(100);
      }
      result.sent += 1;
      result.longest = Math.max(result.longest, Date.now() - since);
      if (!isExcused) result.longestUnnamed = Math.max(result.longestUnnamed, Date.now() - since);
      await sleep(100);
    }
    return result;
  });
  const stop = () => {
    stopping.abort();
    return Promise.all(runs).finally(() => connection.close());
  };
  return { excused, stop };
}

async function storedIn(cluster: Cluster, name: string): Promise<readonly string[]> {
  const { state } = (await askApp(cluster, `STREAM.INFO.${name}`)) as { state: { last_seq: number } };
  const connection = await connectAs(cluster, 'app');
  const manager = await connection.jetstreamManager();
  const bodies: string[] = [];
  for (let seq = 1; seq <= state.last_seq; seq += 1)
    bodies.push((await manager.streams.getMessage(name, { seq })).string());
  await connection.close();
  return bodies;
}
