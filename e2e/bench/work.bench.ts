import { expect, test } from '@playwright/test';
import { families, podName, realisticName, shardName } from '#scripts/demo/realistic.ts';
import { maxEntries } from '#domain/actions/audit/activity.ts';
import { generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { serverInfo } from '#testing/scripted-server/replies.ts';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { startScriptedWorld, type ScriptedWorld } from '#e2e/support/scripted.ts';
import { scroll, shows, sortBy } from './gestures.ts';
import { measured } from './measured.ts';
import { fullPicture } from './screen.ts';

const [servers, streams, consumers, connections] = [9, 10_000, 20_000, 18_000];

const serverName = (index: number) => `${realisticName}-${index}`;
const streamName = (index: number) => shardName(families[index % families.length]!, 10_000 + index);
const exporter = 'commerce-analytics-warehouse-exporter';
const consumerName = (index: number, stream: string) => (index === 0 ? exporter : podName('commerce-worker', stream));

const otherPages = [
  [`streams/ACC1/${streamName(0)}`, '[data-testid="consumer-row"]'],
  [`streams/ACC1/${streamName(0)}/consumers/${exporter}`, '[data-lane="outstanding"] [data-value]'],
  ['accounts', '[data-testid="account-row"]'],
  ['servers', '[data-testid="server-row"]'],
  [`servers/${serverName(0)}`, '[data-testid="stream-row"]'],
  ['kv', '[aria-current="page"][href$="/kv"]'],
  ['accounts/ACC1', '[data-testid="account-title"]'],
  ['meta', '[data-testid="meta-drawing"]'],
  ['topology', '[data-testid="topology-server"]'],
  ['lag', '[data-testid="lag-sentence"]'],
  ['overview', '[data-lane="rate"] [data-value]'],
] as const;

const placementPages = [
  ['placement', '[data-testid="placement-matrix"] canvas'],
  ['placement?view=table', '[data-testid="placement-line"]'],
  ['placement?view=balance', '[data-testid="placement-totals"]'],
  ['placement?view=zones', 'button[aria-pressed="true"]:last-child'],
  ['placement?sort=leader', '[data-testid="placement-matrix"] canvas'],
] as const;

/** By default long enough for a poll of the consumers and two of the streams. A measurement window, not a wait for a condition. */
const watch = (ms = 65_000) => new Promise((resolve) => setTimeout(resolve, ms));

let world: ScriptedWorld;
let writing: NodeJS.Timeout;
let measure: (what: string, run: () => Promise<unknown>) => Promise<void>;

test.beforeEach(async ({ browser, page }) => {
  const cluster = generateCluster({
    servers: Array.from({ length: servers }, (_, index) => serverName(index)),
    streams,
    streamName,
    consumerName,
    accounts: 20,
    r3Share: 1,
    consumersPerStream: 2,
  });
  world = await startScriptedWorld(cluster);
  // Every fourth stream is written to, so that its row and those of its consumers change with each poll.
  const busy = [...cluster.streams.values()].filter((_, index) => index % 4 === 0);
  writing = setInterval(() => busy.forEach((stream, index) => (stream.lastSeq += 1 + (index % 20))), 1_000);
  measure = (what, run) => measured(browser, page, what, run);
  await openDemo(page, world);
  await fullPicture(page, { servers, streams });
});

test.afterEach(async () => {
  clearInterval(writing);
  await world.dispose();
});

test(`main thread, ${streams} streams and ${consumers} consumers`, async ({ page }) => {
  const rows = (count: number) => shows(page, `[role="grid"][aria-rowcount="${count + 1}"]`);
  await measure('overview: watching', async () => {
    await watch();
    await page.locator('[role="slider"]').hover();
    await expect(page.getByTestId('chart-time')).toBeVisible();
  });
  await expect(page.locator('[data-tile="rate"]')).toContainText(/\d k\/s/);

  await measure('list of consumers: opening', () => goTo(page, 'consumers').then(() => rows(consumers)));
  await measure('list of consumers: watching', watch);
  await measure('list of consumers: scrolling', () => scroll(page));
  await measure('list of consumers: sorting', () => sortBy(page, 'Consumer', 'Stream', 'Last 10 min', 'Drained in'));
  await measure('list of consumers: filtering', async () => {
    await page.keyboard.type('/shard_1004', { delay: 100 });
    await rows(20);
  });

  await measure('list of streams: opening', async () => {
    await goTo(page, 'streams');
    await rows(streams);
    await shows(page, '[data-testid="rate"][data-value]');
  });
  await measure('list of streams: sorting', () => sortBy(page, 'Stream', 'Bytes', 'Msgs/s'));
  await measure('list of streams: watching', watch);
  await measure('list of streams: selecting all', async () => {
    await page.locator('[role="columnheader"] input').press('Space');
    await shows(page, '[data-testid="selection"] .text-warn-ink');
  });
  await measure('list of streams: scrolling', () => scroll(page));
});

test('main thread, opening the other pages', async ({ page }) => {
  for (const [path, shown] of otherPages)
    await measure(`opening another page: ${path}`, () => goTo(page, path).then(() => shows(page, shown)));
});

test('main thread, placement and failure impact', async ({ page }) => {
  for (const [path, shown] of placementPages)
    await measure(`placement and failure impact: opening ${path}`, () =>
      goTo(page, path).then(() => shows(page, shown)),
    );
  await measure('placement and failure impact: the matrix', watch);
  await measure('placement and failure impact: opening what-if', () =>
    goTo(page, `what-if?servers=${serverName(0)},${serverName(1)}`).then(() =>
      shows(page, '[data-testid="stopping-set"]'),
    ),
  );
  await measure('placement and failure impact: what-if', () => watch(30_000));
});

test(`main thread, ${connections} connections and a full timeline`, async ({ page }) => {
  const { cluster } = world.server;
  for (const node of cluster.nodes.values())
    node.clients = Array.from({ length: connections / servers }, (_, cid) => ({
      cid,
      started: cluster.now(),
      account: 'ACC1',
      more: { name: `worker${cid % 300}-${cid}`, ip: '10.0.0.7', port: 40_000 + cid, in_msgs: (cid * 7919) % 1000 },
    }));
  await measure('Clients and Activity: the applications', async () => {
    await goTo(page, 'clients');
    await shows(page, '[data-testid="application-row"]');
    await watch(15_000);
  });
  await measure('Clients and Activity: the connections', async () => {
    await goTo(page, 'clients?view=connections&sort=-inMessages');
    await shows(page, '[data-testid="client-row"]');
    await watch(15_000);
  });

  await goTo(page, 'overview');
  await measure('overview: a burst of events', async () => {
    publishEvents(0, maxEntries);
    await watch(10_000);
  });
  await measure('Clients and Activity: opening', () =>
    goTo(page, 'activity').then(() => shows(page, '[data-testid="activity"]')),
  );
  await measure('Clients and Activity: a burst of events', async () => {
    publishEvents(maxEntries, 2 * maxEntries);
    await watch(10_000);
  });
  await measure('Clients and Activity: scrolling', () => scroll(page));
  await measure('Clients and Activity: filtering', () => page.keyboard.type('/guess-99', { delay: 100 }));
  await expect(page.getByTestId('activity')).toHaveCount(10);
  await measure('opening another page: failed', () =>
    goTo(page, 'failed').then(() => shows(page, '[data-testid="failed-message"]')),
  );
});

/** For each number: a refused sign-in, an election, a new stream, a deleted consumer and a failed message. */
function publishEvents(from: number, to: number) {
  const { server } = world;
  const all = [...server.cluster.streams.values()];
  for (let n = from; n < to; n += 1) {
    const { account, name: stream, copies, leader } = all[n]!;
    const advise = (subject: string, type: string, fields: object) =>
      server.publish({
        subject: `${account}.$JS.EVENT.ADVISORY.${subject}`,
        json: { type: `io.nats.jetstream.advisory.v1.${type}`, id: `${type}-${n}`, stream, ...fields },
      });
    server.publish({
      subject: '$SYS.SERVER.N1.CLIENT.AUTH.ERR',
      json: {
        id: `refused-${n}`,
        server: serverInfo(server.cluster, nodeOf(server.cluster, serverName(0))),
        client: { name: `guess-${n}`, host: `10.0.${n >> 8}.${n & 255}` },
      },
    });
    server.moveStreamLeader(
      account,
      stream,
      copies.find((copy) => copy !== leader)!,
    );
    advise(`STREAM.CREATED.new-${n}`, 'stream_action', { stream: `new-${n}`, action: 'create' });
    advise(`CONSUMER.DELETED.${stream}.old`, 'consumer_action', { consumer: 'old', action: 'delete' });
    advise(`CONSUMER.MAX_DELIVERIES.${stream}.${exporter}`, 'max_deliver', { consumer: exporter, stream_seq: 1 });
  }
}
