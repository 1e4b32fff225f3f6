import './engine/websocket.ts';
import { headers } from 'nats.ws';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { createCommands } from '#commands/create-commands.ts';
import { moving, range, sequencesOf } from './engine/move.ts';
import { simulateStreamingServer, type SimulatedChannel } from './fakes/streaming-server.ts';
import { retryingPublishOptions } from './new-stream.ts';
import released from './second-release/streaming-move.json';

it('a move that the second release began is finished, and its first stage still reported', async () => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'] });
  onTestFinished(() => cluster.dispose());
  await cluster.waitUntilHealthy();
  const client = await connectAs(cluster, 'app');
  onTestFinished(() => client.close());
  const { api, open, closePages, delivered } = moving(
    () => cluster,
    () => Promise.resolve(createCommands),
  );
  onTestFinished(closePages);

  const channels: Record<string, SimulatedChannel> = {};
  for (const [name, { stream, consumers, messages }] of Object.entries(released.channels)) {
    await api(`STREAM.CREATE.${stream.name}`, stream);
    for (const message of messages) {
      const own = headers();
      for (const [key, value] of Object.entries(message.headers)) own.set(key, value);
      await client.jetstream().publish(stream.subjects[0]!, message.body, { ...retryingPublishOptions, headers: own });
    }
    for (const config of consumers)
      await api(`CONSUMER.CREATE.${stream.name}.${config.name}`, { stream_name: stream.name, config });
    channels[name] = {
      sequences: range(1, name === 'begun' ? 7 : 5),
      times: messages.map((message) => BigInt(message.headers['Stan-Timestamp'])),
      durables: { work: { lastSent: 4, unacknowledged: [2] } },
    };
  }
  const old = await simulateStreamingServer(client, channels);
  onTestFinished(old.close);
  const { user, password } = cluster.logins.app;
  const move = await open(
    {
      name: 'old',
      clusterId: 'simulated',
      credentials: { kind: 'password', user, password },
      inboxPrefix: null,
      urls: cluster.servers.map(({ wsUrl }) => wsUrl),
      monitors: [old.monitorUrl],
    },
    { prefix: 'STAN_', replicas: 3 },
  );

  expect((await move.plan()).channels).toMatchObject([
    { stream: 'STAN_begun', obstacle: null, progress: { kind: 'begun', through: 5 } },
    { stream: 'STAN_done', obstacle: null, progress: { kind: 'switched', through: 5, late: 0 } },
  ]);
  expect(await move.copy()).toBeNull();
  await move.following();
  const { report, hindrances } = await move.switchOver();
  expect(hindrances).toEqual([]);
  expect((await delivered('STAN_begun')).map(({ data }) => data)).toEqual(range(1, 7).map((at) => `begun ${at}`));
  expect(sequencesOf(await delivered('STAN_begun', 'app_work')).sort((a, b) => a - b)).toEqual([2, 5, 6, 7]);
  expect(report?.channels).toMatchObject([
    { channel: 'begun', messages: 7 },
    { channel: 'done', streamDigest: released.report.channels[0]?.stream_sha256, consumers: [{ pendingRanges: '2' }] },
  ]);
}, 240_000);
