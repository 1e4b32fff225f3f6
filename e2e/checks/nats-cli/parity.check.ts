import type { Page } from '@playwright/test';
import type { ServerInfo } from 'nats.ws';
import { openStreamTab } from '#e2e/support/action-menu.ts';
import { goTo, openDemo } from '#e2e/support/console.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld, type Cluster, type World } from '#e2e/support/world.ts';
import { addIrregularities, loseMessages, stopTraffic } from './parity/assets.ts';
import { natsAs, type ConsumerInfo, type StreamInfo } from './parity/cli.ts';
import { Comparison, type Expected } from './parity/comparison.ts';
import { exportedRows, showAllColumns, shownRows, shownValues } from './parity/shown.ts';

// Large enough that lists render all their rows.
test.use({ viewport: { width: 1920, height: 2000 }, timezoneId: 'UTC' });

let world: World;
test.beforeAll(async () => {
  world = await startWorld({ traffic: true });
});
test.afterAll(() => world.dispose());

test('with traffic paused, the pages show the numbers of the nats CLI', async ({ page }) => {
  const { cluster } = world;
  await loseMessages(cluster);
  // The page is open while the numbers change, so one that it fails to update is a difference too.
  await openDemo(page, world);
  const pulling = await addIrregularities(cluster);
  await stopTraffic(world);
  const assets = await readAssets(cluster);
  // Guards against a comparison of zeros.
  expect(assets.lost.get('APP/DAMAGED')).toBe(3);
  expect(assets.streams.get('APP/GAPS')?.state.num_deleted).toBe(4);
  expect(assets.consumers.get('APP/GAPS/consumers/retrying')).toMatchObject({
    num_ack_pending: 16,
    num_redelivered: 5,
  });
  expect(assets.consumers.get('APP/EMPTY/consumers/waiting')?.num_waiting).toBe(3);

  const comparison = new Comparison();
  const parts = [compareStreams, compareConsumers, compareServers, compareBuckets, compareMirrors, compareAccounts];
  for (const compare of parts) await compare(page, comparison, assets);
  await compareClient(page, comparison, pulling.info!);
  await pulling.close();
  console.log(`${assets.streams.size} streams, ${assets.consumers.size} consumers\n${comparison.report()}`);
});

/** By their addresses in the console. */
interface Assets {
  readonly streams: ReadonlyMap<string, StreamInfo>;
  readonly consumers: ReadonlyMap<string, ConsumerInfo>;
  readonly lost: ReadonlyMap<string, number>;
}

async function readAssets(cluster: Cluster): Promise<Assets> {
  const streams = new Map<string, StreamInfo>();
  const consumers = new Map<string, ConsumerInfo>();
  const lost = new Map<string, number>();
  for (const login of ['orders', 'app'] as const) {
    const nats = await natsAs(cluster, login);
    for (const stream of await nats.streams()) {
      const path = `${login.toUpperCase()}/${stream.config.name}`;
      streams.set(path, stream);
      // `nats stream info` and `report` do not ask for these details, and so never see a lost message.
      const details = `$JS.API.STREAM.INFO.${stream.config.name}`;
      const { state } = await nats.request<StreamInfo>(details, '{"deleted_details":true}');
      lost.set(path, state.lost?.msgs?.length ?? 0);
      for (const consumer of await nats.consumers(stream.config.name))
        consumers.set(`${path}/consumers/${consumer.name}`, consumer);
    }
  }
  return { streams, consumers, lost };
}

const each = <Info>(infos: Iterable<readonly [string, Info]>, fields: (info: Info) => Expected[string]): Expected =>
  Object.fromEntries([...infos].map(([path, info]) => [path, fields(info)]));

const moment = (time: string) => new Date(time).toISOString().replace('T', ' ').replace('Z', ' UTC');
const firstTime = ({ state }: StreamInfo) => (state.messages === 0 ? 'none' : moment(state.first_ts));
const lastTime = ({ state }: StreamInfo) => (state.last_seq === 0 ? 'never' : moment(state.last_ts));
const limit = (value: number) => (value > 0 ? value : 'unlimited');

/** Opens a list and compares its rows. */
async function compareList(page: Page, comparison: Comparison, path: string, testId: string, expected: Expected) {
  await goTo(page, 'no-such-screen');
  await expect(page.getByRole('grid')).toHaveCount(0);
  await goTo(page, path);
  await expect(page.getByTestId(testId).first()).toBeVisible();
  await showAllColumns(page);
  await comparison.expect(`List ${path}`, () => shownRows(page, testId), expected);
}

async function compareStreams(page: Page, comparison: Comparison, { streams, consumers, lost }: Assets) {
  const rows = each(streams, (info) => ({
    messages: info.state.messages,
    bytes: info.state.bytes,
    first: info.state.first_seq,
    last: info.state.last_seq,
    firstMessage: firstTime(info),
    lastMessage: lastTime(info),
    deleted: info.state.num_deleted ?? 0,
    subjectCount: info.state.num_subjects ?? 0,
    consumers: info.state.consumer_count,
    replicas: info.config.num_replicas,
    // The leader stands first.
    copies: [info.cluster.leader, ...(info.cluster.replicas ?? []).map(({ name }) => name).toSorted()].join(''),
  }));
  await compareList(page, comparison, 'streams', 'stream-row', rows);

  for (const [path, info] of streams) {
    const { state, config } = info;
    await goTo(page, `streams/${path}`);
    await expect(page.getByTestId('stream-title')).toHaveAttribute('data-stream', config.name);
    const limits = page.getByRole('heading', { name: 'Limits' }).locator('+ dl');
    const read = async () => ({ [path]: await shownValues(page.locator('main dl').first()) });
    await comparison.expect('Stream pages', read, {
      [path]: {
        Messages: state.messages,
        Bytes: state.bytes,
        'First seq': state.first_seq,
        'First seq note': firstTime(info),
        'Last seq': state.last_seq,
        'Last seq note': lastTime(info),
        'Deleted msgs': state.num_deleted ?? 0,
        'Lost on disk': lost.get(path)!,
      },
    });
    await openStreamTab(page, 'Configuration');
    await comparison.expect('Stream pages', async () => ({ [`${path} limits`]: await shownValues(limits) }), {
      [`${path} limits`]: {
        Messages: limit(config.max_msgs),
        'Messages per subject': limit(config.max_msgs_per_subject),
        Bytes: limit(config.max_bytes),
        'Message size': limit(config.max_msg_size),
      },
    });
    await openStreamTab(page, 'Consumers');
    const own = [...consumers].filter(([consumer]) => consumer.startsWith(`${path}/`));
    await comparison.expect('Consumers on stream pages', () => shownRows(page, 'consumer-row'), each(own, consumerRow));
  }
}

function consumerRow(info: ConsumerInfo) {
  return {
    unprocessed: info.num_pending,
    outstanding_acks: info.num_ack_pending,
    redelivered: info.num_redelivered,
    waiting_pulls: info.num_waiting,
  };
}

async function compareConsumers(page: Page, comparison: Comparison, { consumers }: Assets) {
  const rows = each(consumers, (info) => ({
    ...consumerRow(info),
    delivered: info.delivered.stream_seq,
    ack_floor: info.ack_floor.stream_seq,
  }));
  await compareList(page, comparison, 'consumers', 'consumer-row', rows);

  for (const [path, info] of consumers) {
    await goTo(page, 'no-such-screen');
    await expect(page.getByTestId('consumer-title')).toHaveCount(0);
    await goTo(page, `streams/${path}`);
    const read = async () => ({ [path]: await shownValues(page.locator('main dl')) });
    await comparison.expect('Consumer pages', read, {
      [path]: {
        Unprocessed: info.num_pending,
        'Outstanding acks': info.num_ack_pending,
        Redelivered: info.num_redelivered,
        'Waiting pulls': info.num_waiting,
        'Delivered up to': info.delivered.stream_seq,
        'Ack floor': info.ack_floor.stream_seq,
      },
    });
  }
}

async function compareServers(page: Page, comparison: Comparison) {
  const reports = await (await natsAs(world.cluster, 'admin')).servers();
  const rows = each(
    reports.map(({ server, data }) => [server.name, data] as const),
    ({ streams, consumers, messages, bytes, memory, storage: file }) => ({
      streams,
      consumers,
      messages,
      bytes,
      memory,
      file,
    }),
  );
  await compareList(page, comparison, 'servers?view=report', 'server-row', rows);
}

/** The CLI rounds sizes and ages of buckets, so those are compared with its report on their streams. */
async function compareBuckets(page: Page, comparison: Comparison, { streams }: Assets) {
  const nats = await natsAs(world.cluster, 'app');
  for (const [path, kind] of [
    ['kv', 'kv'],
    ['objects', 'object'],
  ] as const) {
    const rows: Record<string, Expected[string]> = {};
    for (const bucket of await nats.buckets(kind)) {
      const info = await nats.labelled(kind, 'info', bucket);
      const stream = streams.get(`APP/${info.get('JetStream Stream')}`)!;
      rows[`APP/${bucket}`] = {
        bytes: stream.state.bytes,
        replicas: stream.config.num_replicas,
        lastUpdate: lastTime(stream),
        ...(kind === 'kv' && {
          keys: stream.state.num_subjects ?? 0,
          values: info.get('Values Stored')!,
          history: info.get('History Kept')!,
        }),
      };
    }
    await compareList(page, comparison, path, 'bucket-row', rows);
  }
}

/** The CLI prints a lag of 0 for a mirror that never reached its upstream. The page must not: that lag is unknown. */
async function compareMirrors(page: Page, comparison: Comparison, { streams }: Assets) {
  expect(streams.get('APP/ORPHAN')?.mirror?.active).toBe(-1);
  for (const [path, { mirror, config }] of streams) {
    if (mirror === undefined) continue;
    await goTo(page, `streams/${path}`);
    await expect(page.getByTestId('stream-title')).toHaveAttribute('data-stream', config.name);
    const read = async () => ({ [path]: await shownValues(page.getByTestId('feed-row')) });
    const expected = mirror.active < 0 ? { lag: '—', heard: 'never' } : { lag: mirror.lag };
    await comparison.expect('Mirrors', read, { [path]: expected });
  }
}

/** `nats account info` rounds, so this reads the reply that it prints. */
async function compareAccounts(page: Page, comparison: Comparison) {
  const rows: Record<string, Expected[string]> = {};
  for (const login of ['orders', 'app'] as const) {
    const nats = await natsAs(world.cluster, login);
    const { storage, memory, streams, consumers } =
      await nats.request<Record<'storage' | 'memory' | 'streams' | 'consumers', number>>('$JS.API.INFO');
    rows[login.toUpperCase()] = { storage_bytes: storage, memory_bytes: memory, streams, consumers };
  }
  await goTo(page, 'accounts');
  await expect(page.getByRole('grid', { name: 'Accounts' })).toBeVisible();
  await comparison.expect('Export of accounts', () => exportedRows(page, ['account'], Object.keys(rows)), rows);
}

/** Only an idle client can be compared: the console's and the CLI's own connections keep counting. */
async function compareClient(page: Page, comparison: Comparison, { server_name: server, client_id: cid }: ServerInfo) {
  const connections = await (await natsAs(world.cluster, 'admin')).connections(server);
  const idle = connections.find((connection) => connection.cid === cid)!;
  await goTo(page, 'clients?view=connections&account=APP');
  await expect(page.getByRole('grid', { name: 'Connections' })).toBeVisible();
  await comparison.expect('Export of clients', () => exportedRows(page, ['server', 'cid'], [`${server}/${cid}`]), {
    [`${server}/${cid}`]: {
      in_msgs: idle.in_msgs,
      out_msgs: idle.out_msgs,
      in_bytes: idle.in_bytes,
      out_bytes: idle.out_bytes,
      subscriptions: idle.subscriptions,
    },
  });
}
