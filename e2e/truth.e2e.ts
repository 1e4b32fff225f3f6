import type { Page } from '@playwright/test';
import { sampleServers, type ClusterSample } from '#testing/monitoring.ts';
import { expectMetaLeader, goTo, openHealthy } from './support/console.ts';
import { exportJson } from './support/export.ts';
import { expect, test } from './support/test.ts';
import { startWorld, type World } from './support/world.ts';

const demoStreams = 30;

let world: World;

test.beforeAll(async () => {
  world = await startWorld({ traffic: true });
});
test.afterAll(() => world.dispose());
test.beforeEach(async ({ page }) => {
  world.traffic!.resume();
  await openHealthy(page, world);
});

interface Row {
  readonly stream: string;
  readonly leader: string;
  readonly messages: string;
  readonly lastSeq: string;
  /** The largest lag of any replica, in messages; empty while a replica's position is unknown. */
  readonly behind: string;
  readonly asOf: number;
}

/** Every stream on the page. A tall viewport renders all thirty streams of the demo. */
function readRows(page: Page): Promise<readonly Row[]> {
  return page.locator('[data-testid="stream-row"]').evaluateAll((elements) =>
    elements.map((element) => ({
      stream: `${element.getAttribute('data-account') ?? ''}/${element.getAttribute('data-stream') ?? ''}`,
      leader: element.getAttribute('data-leader') ?? '',
      messages: element.getAttribute('data-messages') ?? '',
      lastSeq: element.getAttribute('data-last-seq') ?? '',
      behind: element.getAttribute('data-messages-behind') ?? '',
      asOf: Number(element.getAttribute('data-as-of')),
    })),
  );
}

/** After a server's absence, the leader or the lag can be unknown until the next poll. */
const isKnown = ({ leader, behind }: Row) => leader !== '' && behind !== '';

/** Whether every stream has a leader. A sample has no numbers for a stream without one. */
const isLed = ({ streams }: ClusterSample) =>
  streams.size === demoStreams && [...streams.values()].every(({ leader }) => leader !== '');

/** The leader and the replicas of each stream. */
function placesOf({ streams }: ClusterSample) {
  return [...streams]
    .map(([name, { copies, leader }]) => [name, leader, ...[...copies.keys()].sort()].join(' '))
    .sort();
}

test(
  'replica and leader counts match what each server reports, and so does the stream total',
  { tag: '@verify' },
  async ({ page }) => {
    const { size } = (await sampleServers(world.cluster)).streams;
    await expect(page.getByTestId('overview-sentence')).toHaveAttribute('data-streams', String(size));
    await goTo(page, 'servers');
    await expect(async () => {
      const sample = await sampleServers(world.cluster);
      expect(isLed(sample)).toBe(true);
      for (const { name } of world.cluster.servers) {
        const streams = [...sample.streams.values()];
        const row = page.locator(`[data-testid="server-row"][data-server="${name}"]`);
        await expect(row).toHaveAttribute(
          'data-copies',
          String(streams.filter(({ copies }) => copies.has(name)).length),
        );
        await expect(row).toHaveAttribute('data-leads', String(streams.filter(({ leader }) => leader === name).length));
      }
      // Confirm that nothing moved in the meantime, so the comparison was valid.
      expect(placesOf(await sampleServers(world.cluster))).toEqual(placesOf(sample));
    }).toPass({ timeout: 90_000 });
  },
);

test('with traffic paused, every number matches what the servers report', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1600 });
  await goTo(page, 'streams');
  await world.traffic!.pause();
  // Work queues drain and mirrors catch up after the last publish, so use only rows read between two equal samples.
  let still: ClusterSample = { from: 0, to: 0, streams: new Map() };
  let rows: readonly Row[] = [];
  await expect(async () => {
    still = await sampleServers(world.cluster);
    expect(isLed(still)).toBe(true);
    // A row's timestamp is when its response arrived; the server may have produced it up to one poll (1 s) earlier.
    const fresh = async () => {
      rows = await readRows(page);
      return rows.filter((row) => row.asOf > still.to + 1_000 && isKnown(row)).length;
    };
    await expect.poll(fresh, { timeout: 30_000 }).toBe(still.streams.size);
    expect((await sampleServers(world.cluster)).streams).toEqual(still.streams);
  }).toPass({ timeout: 60_000 });
  expect(rows.map((row) => row.stream).sort()).toEqual([...still.streams.keys()].sort());
  for (const row of rows) {
    const said = still.streams.get(row.stream)!;
    const { messages, lastSeq, leader, behind } = row;
    expect({ messages, lastSeq, leader, behind }, row.stream).toEqual({
      behind: String(said.lastSeq - Math.min(...said.copies.values())),
      messages: String(said.messages),
      lastSeq: String(said.lastSeq),
      leader: said.leader,
    });
  }
  await goTo(page, 'overview');
  await expectMetaLeader(world.cluster, page.getByTestId('meta-leader'));
});

test("the servers' export and totals match what the servers report", { tag: '@verify' }, async ({ page }) => {
  await goTo(page, 'servers');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Servers');
  const reported = await Promise.all(
    world.cluster.servers.map(async ({ name }) => {
      const varz = (await world.cluster.monitor(name, '/varz')) as {
        version: string;
        start: string;
        slow_consumers: number;
      };
      const started = new Date(varz.start).toISOString();
      return { server: name, version: varz.version, started, slow_consumers: varz.slow_consumers };
    }),
  );
  await expect(page.getByTestId('totals-row').locator('[data-column="leads"]')).toHaveText(String(demoStreams));
  await expect(page.getByTestId('totals-row').locator('[data-column="connections"]')).toHaveText(/^[1-9]\d*$/u);
  expect((await exportJson(page)).rows).toMatchObject(
    reported.map((row) => ({ ...row, response_time_ms: expect.any(Number) })),
  );
});
