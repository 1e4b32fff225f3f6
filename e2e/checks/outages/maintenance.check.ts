import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test, type Page } from '@playwright/test';
import { connectAs } from '#scripts/demo/client.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { startReceiver } from '#testing/webhook-receiver.ts';
import { goTo, pressEnter, waitForHealthy } from '#e2e/support/console.ts';
import { proceedTo, step, verdict } from '#e2e/support/maintenance.ts';
import { startPublishers } from '#testing/traffic.ts';
import { startService, stopServices } from '#e2e/support/service.ts';
import { startWorld, type Cluster } from '#e2e/support/world.ts';

/** The longest election timeout is 9 s. A publisher needs up to a second more to try again (ms). */
const electionTime = 10_000;
const streams = { A: 3, B: 3, C: 3, D: 3, WIDE: 5, PAIR: 2, SINGLE: 1, LONE: 1 };
const patient = { timeout: 60_000 };

test.afterEach(() => stopServices());

interface Scene {
  readonly page: Page;
  readonly cluster: Cluster;
  /** The streams that the page has named as stopping. */
  readonly excused: Set<string>;
}

const scenes: Readonly<Record<string, (scene: Scene) => Promise<void>>> = {
  'one server whose R1 stream and R1 consumer move first': async (scene) => {
    const { page, cluster } = scene;
    const server = await leaderOf(cluster, 'STREAM.INFO.LONE');
    const { stream, name } = await consumerOn(cluster, server);
    await goTo(page, `servers/${server}/maintenance`);
    await moveFirst(page, 'LONE', 'Move first…');
    await moveFirst(page, name, 'Move with its stream…');
    await page.reload();
    await expect(assetRow(page, 'LONE')).toContainText('moved to', patient);
    await proceedTo(page, 'safe');
    await expect(step(page, 'impact')).toContainText('2 moved');
    await restartNext(scene, 'kill');
    expect(await askApp(cluster, `CONSUMER.INFO.${stream}.${name}`)).toMatchObject({ ack_floor: { stream_seq: 1 } });
  },
  'one server that is offline for hours': async (scene) => {
    const { page, cluster } = scene;
    await goTo(page, 'servers/n3/maintenance');
    await page.getByRole('radio', { name: 'Offline for hours' }).click();
    await page.getByRole('button', { name: 'Evacuate…' }).click(patient);
    await pressEnter(page.getByRole('dialog').getByRole('button', { name: 'Start' }));
    await expect(page.getByTestId('evacuation-state')).toHaveAttribute('data-state', 'ended', { timeout: 180_000 });
    await page.keyboard.press('Escape');
    await proceedTo(page, 'safe');
    // No other server can take a replica of WIDE, or is in the zone of SINGLE.
    expect(await cluster.monitor('n3', '/jsz')).toMatchObject({ streams: 2 });
    await expect(verdict(page)).toContainText('Only SINGLE will be unavailable');
    await restartNext(scene, 'stop');
    await proceedTo(page, 'ended');
    const [before, now] = (await page.locator('[data-figure="replicas"] td').allTextContents()).map(Number);
    expect(now).toBe(2);
    await expect(step(page, 'copies')).toContainText(`${String(before! - 2)} moved, 2 stay`);
  },
};

for (const [scope, maintain] of Object.entries(scenes)) {
  test(`maintenance of ${scope} under traffic`, async ({ page }, info) => {
    const [world, receiver] = await Promise.all([startWorld({ fill: false }), startReceiver()]);
    const { cluster } = world;
    try {
      for (const [name, replicas] of Object.entries(streams)) {
        // n3 is the only server of its zone.
        const placement = name === 'SINGLE' ? { placement: { tags: ['az:c'] } } : {};
        const config = { name, subjects: [name], num_replicas: replicas, duplicate_window: 1200e9, ...placement };
        await createStream(cluster, config);
      }
      writeFileSync(info.outputPath('url'), receiver.url);
      const args = ['--webhook-file', info.outputPath('url')];
      await page.goto((await startService({ ...world.serviceOptions('admin'), args })).address);
      await waitForHealthy(page);
      const excused = new Set<string>();
      const traffic = await startPublishers(cluster, Object.keys(streams), { isExcused: (name) => excused.has(name) });
      await maintain({ page, cluster, excused });
      await proceedTo(page, 'ended');
      await expect(page.locator('[data-figure="servers"] td')).toHaveText(['5', '5']);

      await traffic.expectEachOnce();
      for (const { name, longestWait } of traffic.publishers) expect(longestWait, name).toBeLessThan(electionTime);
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

/** Does what the page says for its current server. A kill would call the webhook if it were not muted. */
async function restartNext({ page, cluster, excused }: Scene, how: 'kill' | 'stop'): Promise<string> {
  await proceedTo(page, 'safe');
  const server = (await verdict(page).getAttribute('data-server')) ?? '';
  const named = await page
    .locator('[data-testid="stopping-asset"][data-state="stops"]')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('data-name') ?? ''));
  console.log(`${server}: safe to stop; named: ${named.join(', ') || 'none'}`);
  for (const name of named) excused.add(name);
  await cluster[how](server);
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

const assetRow = (page: Page, name: string) => page.locator(`[data-testid="stopping-asset"][data-name="${name}"]`);

async function moveFirst(page: Page, name: string, label: string) {
  await assetRow(page, name).getByRole('button', { name: label }).click(patient);
  await pressEnter(page.getByRole('dialog').getByRole('button', { name: /^Move replica off/ }));
  await expect(page.getByTestId('outcome')).toHaveAttribute('data-state', 'verified', patient);
  await page.keyboard.press('Escape');
  await expect(assetRow(page, name).getByRole('button')).toHaveCount(0, patient);
}

async function leaderOf(cluster: Cluster, info: string): Promise<string> {
  return ((await askApp(cluster, info)) as { cluster: { leader: string } }).cluster.leader;
}

/** An R1 consumer of an R3 stream that has acknowledged its first message. Its server is chosen at random. */
async function consumerOn(cluster: Cluster, server: string) {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const [stream, name] = ['ABCD'.charAt(attempt % 4), `reader${String(attempt)}`];
    const config = { durable_name: name, ack_policy: 'explicit', num_replicas: 1 };
    await askApp(cluster, `CONSUMER.CREATE.${stream}.${name}`, { stream_name: stream, config });
    if ((await leaderOf(cluster, `CONSUMER.INFO.${stream}.${name}`)) === server) {
      const connection = await connectAs(cluster, 'app');
      const consumer = await connection.jetstream().consumers.get(stream, name);
      await (await consumer.next())?.ackAck();
      await connection.close();
      return { stream, name };
    }
    await askApp(cluster, `CONSUMER.DELETE.${stream}.${name}`);
  }
  throw new Error(`No consumer was placed on ${server}`);
}
