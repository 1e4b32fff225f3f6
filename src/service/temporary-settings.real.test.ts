import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { startSharedService } from '#testing/shared-service.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));

it('a stream gets its real settings back after the service has stopped in the middle of scaling it', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  await createStream(cluster, { name: 'S', subjects: ['s.>'], retention: 'interest' });
  await askApp(cluster, 'CONSUMER.CREATE.S.C', {
    stream_name: 'S',
    config: { durable_name: 'C', ack_policy: 'explicit' },
  });
  await publishAsApp(cluster, 's.a', 'one', 'two');
  const app = await connectAs(cluster, 'app');
  onTestFinished(() => app.close());
  const manager = await app.jetstreamManager();
  const folder = temporaryFolder();
  const first = await startSharedService(cluster, folder);
  const planScaling = async () => {
    const plan = await first.ann.value('planCommand', { kind: 'streamScale', stream, replicas: 3 });
    return plan.permit.kind === 'allowed' && plan.detour === true ? plan : undefined;
  };
  const plan = await waitFor(planScaling, { what: 'a plan with temporary settings', timeoutMs: 30_000 });

  const updates = app.subscribe('$JS.EVENT.ADVISORY.STREAM.UPDATED.S');
  await app.flush();
  void first.ann.ask('runCommand', plan).catch(() => undefined);
  await updates[Symbol.asyncIterator]().next();
  await first.stop();
  expect((await manager.streams.info('S')).config.retention).toBe('limits');

  await startSharedService(cluster, folder);
  await expect
    .poll(() => manager.streams.info('S'), { timeout: 60_000 })
    .toMatchObject({ config: { retention: 'interest', discard: 'old' }, state: { messages: 2 } });
}, 120_000);
