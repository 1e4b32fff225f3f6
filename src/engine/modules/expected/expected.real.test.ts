import { afterAll, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { createConsumerAgain, createStreamAgain } from '#domain/actions/expected/create-again.ts';
import type { ExpectedAsset } from '#domain/actions/expected/rows.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { operate } from '#testing/engine/operate.ts';
import { watchFindings } from '#testing/findings/prove.ts';

const streams = [
  {
    name: 'RICH',
    description: 'Every “kind” of field',
    subjects: ['rich.b', 'rich.a.>'],
    storage: 'memory',
    discard: 'new',
    max_msgs: 1000,
    max_bytes: 1_000_000,
    max_age: 3_600_000_000_001,
    max_msgs_per_subject: 5,
    max_msg_size: 2048,
    max_consumers: 9,
    duplicate_window: 30e9,
    deny_purge: true,
    allow_direct: true,
    republish: { src: 'rich.a.>', dest: 'out.>' },
    consumer_limits: { max_ack_pending: 500 },
    metadata: { owner: 'billing', empty: '' },
  },
  { name: 'MIRROR', mirror: { name: 'RICH', filter_subject: 'rich.b' } },
  { name: 'QUEUE', subjects: ['queue.>'], retention: 'workqueue', num_replicas: 3 },
];
const consumers = [
  ['RICH', { filter_subjects: ['rich.b', 'rich.a.x'], ack_policy: 'all', max_deliver: 4, backoff: [1e9, 2e9] }],
  ['MIRROR', { deliver_subject: 'to', deliver_group: 'g', ack_policy: 'none', headers_only: true }],
  ['QUEUE', { filter_subject: 'queue.a', ack_policy: 'explicit', max_ack_pending: -1, ack_wait: 1_500_001 }],
] as const;

let cluster: Cluster;
beforeAll(async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'] });
  await cluster.waitUntilHealthy();
});
afterAll(() => cluster.dispose());
const commands = () => Promise.resolve(createCommands);
const { run } = operate(newestLine, () => cluster, commands);

const reported = async () => {
  const asked = [
    ...streams.map(({ name }) => `STREAM.INFO.${name}`),
    ...consumers.map(([stream]) => `CONSUMER.INFO.${stream}.c`),
  ];
  return (await Promise.all(asked.map((what) => askApp(cluster, what)))).map((info) => info['config']);
};

function commandFor({ stream, consumer, saved }: ExpectedAsset): Command {
  if (saved?.kind === 'stream') return createStreamAgain(stream, saved.config);
  return createConsumerAgain(stream, consumer!, saved!.config, saved!.start);
}

it('streams and consumers come back with the configuration that they had', { timeout: 120_000 }, async () => {
  for (const config of streams) await createStream(cluster, config);
  for (const [stream, config] of consumers)
    await askApp(cluster, `CONSUMER.CREATE.${stream}.c`, {
      stream_name: stream,
      config: { durable_name: 'c', ...config },
    });
  const before = await reported();
  const { page } = await watchFindings(cluster, {}, { commands });
  const assets = page.watch('expectedAssets');
  const allAre = (wanted: string) =>
    assets.until((rows) => rows.length === 6 && rows.every(({ state }) => state === wanted), wanted, 60_000);
  await page.watch('expectedStatus').until((rows) => rows.length === 1, 'the store');
  await page.watch('streams').until((rows) => rows.filter(({ config }) => config).length === 3, 'the streams');
  await page.watch('advisoryCoverage').until((rows) => rows.some(({ state }) => state === 'received'), 'advisories');
  expect(await page.call('editExpected', { kind: 'save' })).toEqual({ ok: true, value: null });
  await allAre('matching');

  for (const { name } of streams) await askApp(cluster, `STREAM.DELETE.${name}`);
  const missing = await allAre('missing');
  for (const { key } of missing.toSorted((a, b) => a.key.length - b.key.length)) {
    const isReady = ({ saved }: ExpectedAsset) => saved?.kind === 'stream' || saved?.start.kind !== 'streamMissing';
    const rows = await assets.until((all) => all.some((row) => row.key === key && isReady(row)), key);
    expect(await run(page, commandFor(rows.find((row) => row.key === key)!)), key).toMatchObject({ kind: 'verified' });
  }
  expect(await reported()).toEqual(before);
  await allAre('matching');
  page.close();
});
