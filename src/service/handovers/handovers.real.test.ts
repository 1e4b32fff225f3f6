import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { HandoverChoices } from '#domain/handovers/handover.ts';
import { askApp, askAs, createStream, publishAsApp } from '#testing/account-api.ts';
import { valueOf } from '#testing/nats-home.ts';
import { startSharedService } from '#testing/shared-service.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const keyOf = (name: string, account = 'APP') => streamKey(domainName(''), accountId(account), streamName(name));

it('converts a stream, fails over to its mirror and back, and moves it to another account', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, topology: 'single', names: ['hub'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  await createStream(cluster, { name: 'S', subjects: ['s.>'], storage: 'memory', deny_purge: true });
  await publishAsApp(cluster, 's.a', 'one', 'two', 'three', 'four');
  await askApp(cluster, 'STREAM.MSG.DELETE.S', { seq: 2 });
  await askApp(cluster, 'CONSUMER.CREATE.S.C', {
    stream_name: 'S',
    config: { durable_name: 'C', ack_policy: 'explicit' },
  });
  await askApp(cluster, 'CONSUMER.RESET.S.C', { seq: 4 });
  const { message } = await askApp(cluster, 'STREAM.MSG.GET.S', { seq: 3 });
  const { ann, open } = await startSharedService(cluster, temporaryFolder());
  const handovers = ann.watch('handovers');
  const planOf = async (choices: HandoverChoices) => valueOf(await ann.value('planHandover', choices));
  const run = async (choices: HandoverChoices) => {
    // A plan has obstacles until the service's polls have shown it the previous change.
    const start = async () => {
      const { obstacles, basis } = await planOf(choices);
      expect(obstacles).toEqual([]);
      return valueOf(await ann.value('startHandover', { choices, basis, removes: false }));
    };
    const id = await waitFor(start, { what: `the start of ${choices.kind}` });
    await expect.poll(() => handovers().find((one) => one.id === id)).toMatchObject({ state: 'done' });
  };
  const toFile = { kind: 'convert', stream: keyOf('S'), storage: 'file', retention: 'limits', replicas: 1 } as const;
  const inPlace = { ...toFile, to: { cluster: null, stream: keyOf('S') } };

  expect(await (await open('tess')).ask('planHandover', inPlace)).toMatchObject({ ok: false });
  expect((await planOf({ ...toFile, to: { cluster: 'other', stream: keyOf('S') } })).obstacles).toMatchObject([
    { code: 'notAvailableThere' },
  ]);
  expect(await ann.value('startHandover', { choices: inPlace, basis: 'stale', removes: false })).toEqual({
    ok: false,
    error: { kind: 'planChanged' },
  });
  await run(inPlace);
  expect(await askApp(cluster, 'STREAM.INFO.S')).toMatchObject({
    config: { storage: 'file', deny_purge: true },
    state: { messages: 3 },
  });

  await createStream(cluster, { name: 'M', mirror: { name: 'S' } });
  for (const name of ['M', 'S']) {
    const failover = { kind: 'failOver', stream: keyOf(name), subjects: [] } as const;
    await expect.poll(async () => (await planOf(failover)).figures).toMatchObject({ stranded: { most: 0 } });
    await run(failover);
    await run({ kind: 'comeBack', stream: keyOf(name), until: 'mirror' });
  }
  await askApp(cluster, 'STREAM.DELETE.M');

  await run({ ...toFile, to: { cluster: null, stream: keyOf('S', 'ORDERS') } });
  expect(await askAs(cluster, 'orders', 'STREAM.MSG.GET.S', { seq: 3 })).toMatchObject({ message });
  expect(await askAs(cluster, 'orders', 'CONSUMER.INFO.S.C')).toMatchObject({
    num_pending: 1,
    config: { deliver_policy: 'all' },
  });
  expect(await askApp(cluster, 'STREAM.NAMES')).toMatchObject({ streams: ['S', 'S_CONVERTING'] });
  const audit = ann.watch('audit');
  await expect
    .poll(() =>
      audit()
        .filter(({ end }) => end?.outcome.kind === 'verified')
        .map(({ command }) => command.kind)
        .sort(),
    )
    .toEqual([
      'originComeBack',
      'originComeBack',
      'streamConvert',
      'streamConvert',
      'streamFailOver',
      'streamFailOver',
    ]);
});
