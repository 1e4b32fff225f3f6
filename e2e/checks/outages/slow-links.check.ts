import { setTimeout as delay } from 'node:timers/promises';
import { AckPolicy } from 'nats.ws';
import { startCluster, type Cluster, type ClusterOptions } from '#scripts/cluster/cluster.ts';
import { Relay } from '#scripts/cluster/relay.ts';
import type { LineSpeed } from '#scripts/cluster/slow-line.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { FetchResult } from '#domain/account/consume.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { createStream } from '#testing/account-api.ts';
import { visit } from '#e2e/support/operations.ts';
import { serveForScripts } from '#e2e/support/scripted-service.ts';
import { afterServices, clientUrl, startService } from '#e2e/support/service.ts';
import { buildOf, signIn } from '#e2e/support/service-client.ts';
import { expect, test } from '#e2e/support/test.ts';

const seconds = 80;

async function start(options: Omit<ClusterOptions, 'binary'> = { names: ['n1', 'n2', 'n3'] }) {
  const cluster = await startCluster({ binary: (await ensureNatsServer({ line: newestLine })).path, ...options });
  afterServices(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  return cluster;
}

function slowRelay(target: number, speed: LineSpeed) {
  const relay = new Relay(target, () => speed);
  afterServices(() => relay.close());
  return relay;
}

/** Watches a service for a while. Fails if any server is ever down or unknown, or any incident opens. */
async function expectCalm(cluster: Cluster, url: string, eachSecond?: (second: number) => Promise<void>) {
  const { service, conclave } = await serveForScripts(cluster, { urls: [url] });
  const headers = await signIn(service, service.address);
  const page = await visit(service, headers, await buildOf(service, headers));
  for (const topic of ['servers', 'incidents'] as const) await page.watch(topic);
  // The dearest page: it polls its account with all consumers.
  await page.watch('consumers', { stream: '\nAPP\nWORK' });
  const countUp = async () => (await page.http('GET', '/metrics')).body.match(/^conclave_server_up.* 1$/gm)?.length;
  await expect.poll(countUp).toBe(cluster.servers.length);

  const first = page.rows('servers').length;
  const counts: (number | undefined)[] = [];
  const disturbances: (Promise<void> | undefined)[] = [];
  while (counts.length < seconds) {
    disturbances.push(eachSecond?.(counts.length));
    counts.push(await countUp());
    await delay(1000);
  }
  for (const disturbance of disturbances) await disturbance;

  const rows = page.rows<ServerModel>('servers');
  const roundTrips = Object.fromEntries(rows.map(({ name, responseTime }) => [name, responseTime]));
  expect(rows.filter(({ presence }) => isNotResponding(presence)).map(({ name }) => name)).toEqual([]);
  expect(new Set(rows.slice(first).map(({ presence }) => presence.kind))).toEqual(new Set(['answering']));
  expect(new Set(counts)).toEqual(new Set([cluster.servers.length]));
  const findings = page.rows<Incident>('incidents').flatMap((incident) => incident.findings);
  expect([...new Set(findings.flatMap(({ severity, code }) => (severity === 'advice' ? [] : code)))]).toEqual([]);
  return { page, roundTrips, conclave };
}

test('a leaf node at 1.2 s round trip', async () => {
  const speed = { roundTripMs: 0 };
  const relay = slowRelay(0, speed);
  const cluster = await start({ topology: 'single', leafRelayPort: await relay.port });
  const varz = () => cluster.monitor('hub', '/varz') as Promise<{ leaf: { port: number }; leafnodes: number }>;
  relay.leadTo((await varz()).leaf.port);
  await expect.poll(async () => (await varz()).leafnodes).toBe(2);
  speed.roundTripMs = 1200;
  const { roundTrips } = await expectCalm(cluster, clientUrl(cluster.server('hub')));
  expect(roundTrips['leaf1']).toBeGreaterThanOrEqual(1200);
});

test('a link of 300 ms and 1 Mbit/s, with 3,000 consumers, over which a script then restarts a server', async () => {
  const cluster = await start();
  await createStream(cluster, { name: 'WORK', subjects: ['work.>'], num_replicas: 3, max_consumers: 10_000 });
  const app = await connectAs(cluster, 'app');
  const { consumers } = await app.jetstreamManager();
  for (let count = 0; count < 3000; count += 1) {
    const device = crypto.randomUUID();
    await consumers.add('WORK', {
      durable_name: device,
      filter_subject: `work.${device}`,
      num_replicas: count < 12 ? 3 : 1,
    });
  }
  await app.close();
  const relay = slowRelay(cluster.server('n1').clientPort, { roundTripMs: 300, bitsPerSecond: 1_000_000 });
  const { page, conclave } = await expectCalm(cluster, `nats://127.0.0.1:${await relay.port}`);
  expect(new Set(page.rows<{ name: string }>('consumers').map(({ name }) => name)).size).toBe(3000);

  const succeeds = async (words: string) => expect(await conclave(`${words} --timeout 5m`)).toMatchObject({ code: 0 });
  await succeeds('maintenance begin n2 --accept WORK');
  await cluster.restart('n2');
  await succeeds('maintenance end n2');
  await succeeds('check');
});

test('the connected server frozen for 1.2 s every 20 s', async () => {
  const cluster = await start();
  await createStream(cluster, { name: 'WORK', subjects: ['work.>'], num_replicas: 3 });
  await expectCalm(cluster, clientUrl(cluster.server('n1')), async (second) => {
    if (second % 20 !== 0) return;
    // Each freeze meets the polls, which are 2 s apart, at another point.
    await delay((second * 13) % 2000);
    await cluster.freeze('n1');
    await delay(1200);
    await cluster.thaw('n1');
  });
});

test('a fetch over a round trip of 600 ms ends before its own messages are redelivered', async () => {
  const cluster = await start();
  await createStream(cluster, { name: 'WORK', subjects: ['work'], num_replicas: 3 });
  const app = await connectAs(cluster, 'app');
  afterServices(() => app.close());
  const { consumers } = await app.jetstreamManager();
  await consumers.add('WORK', { durable_name: 'reader', ack_policy: AckPolicy.Explicit, ack_wait: 10e9 });
  for (let count = 0; count < 100; count += 1) await app.jetstream().publish('work');
  const relay = slowRelay(cluster.server('n1').clientPort, { roundTripMs: 600 });
  const service = await startService({ urls: [`nats://127.0.0.1:${await relay.port}`], login: cluster.logins.app });
  const headers = await signIn(service, service.address);
  const page = await visit(service, headers, await buildOf(service, headers));
  await page.watch('consumers', { stream: '\nAPP\nWORK' });
  await expect.poll(() => page.rows('consumers').length).toBeGreaterThan(0);
  const args = { consumer: '\nAPP\nWORK\nreader', batch: 100, wait: 1000, group: null };
  const { deliveries, end } = await page.value<FetchResult>('accountQuery', { name: 'fetchNext', args });
  expect(await consumers.info('WORK', 'reader')).toMatchObject({
    num_ack_pending: deliveries.length,
    num_redelivered: 0,
  });
  expect(end).toBe('limitReached');
  await expect.poll(() => service.output()).toContain('INFO Ended: fetch');
});
