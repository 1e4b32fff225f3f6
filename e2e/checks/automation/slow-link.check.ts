import { expect, test } from '@playwright/test';
import { Relay } from '#scripts/cluster/relay.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { createStream } from '#testing/account-api.ts';
import { startCountedTraffic } from '#e2e/support/numbered-traffic.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';
import { startWorld } from '#e2e/support/world.ts';
import { serveForScripts } from './scripted-service.ts';

test.afterEach(() => stopServices());

test('a script restarts a server over a link of 300 ms and 1 Mbit/s, with 3,000 consumers', async () => {
  const world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'] });
  afterServices(() => world.dispose());
  const { cluster } = world;
  await createStream(cluster, { name: 'WORK', subjects: ['work.>'], num_replicas: 3, max_consumers: 10_000 });
  const app = await connectAs(cluster, 'app');
  const { consumers } = await app.jetstreamManager();
  for (let count = 0; count < 3000; count += 1)
    await consumers.add('WORK', { durable_name: crypto.randomUUID(), num_replicas: count < 12 ? 3 : 1 });
  await app.close();
  const expectEachOnce = await startCountedTraffic(cluster, { A: 3, B: 3, C: 3 });
  const relay = new Relay(cluster.server('n1').clientPort, () => ({ roundTripMs: 300, bitsPerSecond: 1_000_000 }));
  afterServices(() => relay.close());
  const { conclave } = await serveForScripts(cluster, { urls: [`nats://127.0.0.1:${await relay.port}`] });
  const succeeds = async (words: string) => {
    const begun = Date.now();
    const { code, output } = await conclave(`${words} --timeout 5m`);
    console.log(`${words}: ${Math.round((Date.now() - begun) / 1000)} s\n${output}`);
    expect(code).toBe(0);
  };

  await succeeds('maintenance begin n2 --accept WORK');
  await cluster.restart('n2');
  await succeeds('maintenance end n2');
  await succeeds('check');

  await expectEachOnce();
});
