import { expect, onTestFinished, test } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { fillDemo } from '#scripts/fixture/fill.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import type { ExpectedAsset } from '#domain/actions/expected/rows.ts';
import { startupGracePeriod } from '#domain/cluster/assembly/forget.ts';
import { askApp, createStream } from '#testing/account-api.ts';
import { watchFindings } from './prove.ts';

/** A read-only engine cannot save a list. */
const withCommands = { commands: () => Promise.resolve(createCommands) };

test('expected assets that are deleted, expire or are changed', { timeout: 360_000 }, async () => {
  const { path } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const config = (name: string, more = {}) => ({ name, subjects: [name], num_replicas: 3, ...more });
  const addConsumer = (stream: string, more = {}) =>
    askApp(cluster, `CONSUMER.CREATE.${stream}.c`, {
      stream_name: stream,
      config: { durable_name: 'c', ack_policy: 'explicit', ...more },
    });
  for (const name of ['DELETED', 'UNHEARD', 'HOLDER', 'EXPIRING', 'CHANGED']) await createStream(cluster, config(name));
  for (const name of ['DELETED', 'HOLDER', 'EXPIRING']) await addConsumer(name);

  const { page, prove, incidents } = await watchFindings(cluster, {}, withCommands);
  onTestFinished(() => page.close());
  const isSettled = ({ upSince }: { upSince: number | null }) =>
    Date.now() - (upSince ?? Infinity) > startupGracePeriod;
  await page.watch('servers').until((rows) => rows.every(isSettled), 'the servers’ first minute', 90_000);
  await expect.poll(() => page.call('editExpected', { kind: 'save' })).toEqual({ ok: true, value: null });

  const [deleted] = await Promise.all([
    prove({
      code: 'streamDeleted',
      severity: 'P2',
      subject: 'DELETED',
      cause: () => askApp(cluster, 'STREAM.DELETE.DELETED'),
      repair: async () => {
        const all = incidents.rows().flatMap(({ findings }) => findings);
        expect(all.filter(({ subjects }) => subjects[0].name.includes('DELETED'))).toHaveLength(1);
        await createStream(cluster, config('DELETED'));
        await addConsumer('DELETED');
      },
    }),
    prove({
      code: 'streamMissing',
      severity: 'P2',
      subject: 'UNHEARD',
      // Of a request through an import, servers name no client.
      cause: () => request(cluster.server('n1').clientPort, cluster.logins.admin, 'APP.$JS.API.STREAM.DELETE.UNHEARD'),
      repair: () => createStream(cluster, config('UNHEARD')),
    }),
    prove({
      code: 'consumerDeleted',
      severity: 'P2',
      subject: 'HOLDER',
      cause: () => askApp(cluster, 'CONSUMER.DELETE.HOLDER.c'),
      repair: () => addConsumer('HOLDER'),
    }),
    prove({
      code: 'consumerMissing',
      severity: 'P2',
      subject: 'EXPIRING',
      cause: () => addConsumer('EXPIRING', { inactive_threshold: 1e9 }),
      repair: () => addConsumer('EXPIRING'),
    }),
    prove({
      code: 'assetDiffers',
      severity: 'P3',
      subject: 'CHANGED',
      cause: () => askApp(cluster, 'STREAM.UPDATE.CHANGED', config('CHANGED', { max_msgs: 10 })),
      repair: () => askApp(cluster, 'STREAM.UPDATE.CHANGED', config('CHANGED')),
    }),
  ]);
  expect(deleted.values).toMatchObject({ user: ['app'], consumers: 1 });
});

test('nothing is missing or set differently at any time of a rolling restart', { timeout: 240_000 }, async () => {
  const cluster = await startCluster({ binary: (await ensureNatsServer({ line: newestLine })).path });
  onTestFinished(() => cluster.dispose());
  await fillDemo(cluster);
  const { page } = await watchFindings(cluster, {}, withCommands);
  onTestFinished(() => page.close());
  const isSaved = async () => {
    const saved = await page.call('editExpected', { kind: 'save' });
    return saved.ok && saved.value === null;
  };
  await waitFor(isSaved, { what: 'the list' });
  const assets = page.watch('expectedAssets');
  const allMatch = () =>
    assets.until((rows) => rows.length > 0 && rows.every(({ state }) => state === 'matching'), 'all assets', 60_000);
  await allMatch();
  const servers = page.watch('servers');
  for (const { name } of cluster.servers) {
    await cluster.stop(name);
    await servers.until((rows) => rows.some((row) => row.name === name && row.presence.kind === 'silent'), name);
    await cluster.start(name);
    await cluster.waitUntilHealthy(60_000);
    await servers.until((rows) => rows.every(({ presence }) => presence.kind === 'answering'), 'all servers');
    await allMatch();
  }
  const sent = assets.patches.flatMap(({ rows }) => rows.map(({ row }) => row as ExpectedAsset));
  expect(sent.filter(({ state }) => state === 'missing' || state === 'changed')).toEqual([]);
});
