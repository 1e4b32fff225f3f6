import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { askApp, createStream, publishAsApp } from '#testing/account-api.ts';
import { valueOf } from '#testing/nats-home.ts';
import { startSharedService } from '#testing/shared-service.ts';
import { temporaryFolder } from '#testing/state-folder.ts';

const keyOf = (name: string) => streamKey(domainName(''), accountId('APP'), streamName(name));

it('a stream is not purged until its conversion is over', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, topology: 'single', names: ['hub'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  await createStream(cluster, { name: 'S', subjects: ['s.>'] });
  await publishAsApp(cluster, 's.a', 'one', 'two');
  const config = { durable_name: 'C', ack_policy: 'explicit' };
  await askApp(cluster, 'CONSUMER.CREATE.S.C', { stream_name: 'S', config });
  const app = await connectAs(cluster, 'app');
  onTestFinished(() => app.close());
  // The conversion waits for this ack.
  const outstanding = await (await app.jetstream().consumers.get('S', 'C')).next();

  const { ann } = await startSharedService(cluster, temporaryFolder());
  const permitOf = async (name: string) => {
    const purge = { kind: 'streamPurge', stream: keyOf(name), filter: null, upToSequence: null, keep: null } as const;
    return (await ann.value('planCommand', purge)).permit;
  };
  await expect.poll(() => permitOf('S')).toEqual({ kind: 'allowed' });
  const to = { cluster: null, stream: keyOf('T') };
  const choices = {
    kind: 'convert',
    stream: keyOf('S'),
    to,
    storage: 'file',
    retention: 'limits',
    replicas: 1,
  } as const;
  const start = async () => {
    const { basis } = valueOf(await ann.value('planHandover', choices));
    return valueOf(await ann.value('startHandover', { choices, basis, removes: false }));
  };
  await waitFor(start, { what: 'the start of the conversion' });
  expect(await permitOf('S')).toEqual({ kind: 'refused', reason: 'heldByRun' });

  await outstanding?.ackAck();
  await expect.poll(() => permitOf('T'), { timeout: 30_000 }).toEqual({ kind: 'allowed' });
}, 60_000);
