import '#testing/engine/websocket.ts';
import { expect, it, onTestFinished } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { moving, range, sequencesOf } from '#testing/engine/move.ts';
import { simulateStreamingServer } from '#testing/fakes/streaming-server.ts';
import { createCommands } from '#commands/create-commands.ts';

describeLines('2.10')('a move from a simulated NATS Streaming server to nats-server %s', (line) => {
  it('skips gaps and what has expired, makes up for lost messages, and places a durable exactly', async () => {
    const cluster = await startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1', 'n2', 'n3'] });
    onTestFinished(() => cluster.dispose());
    await cluster.waitUntilHealthy();
    const client = await connectAs(cluster, 'app');
    onTestFinished(() => client.close());
    const holed = [...range(11, 40), ...range(46, 60), ...range(62, 90)];
    const durables = { work: { lastSent: 64, unacknowledged: [12, 47, 63, 64] } };
    const channels = {
      'a.holed': { sequences: holed, durables, lost: new Set([11, 30, 46]) },
      'b.outrun': { sequences: range(1, 10), durables: {} },
    };
    const old = await simulateStreamingServer(client, channels);
    onTestFinished(old.close);
    const { open, closePages, delivered } = moving(
      () => cluster,
      () => Promise.resolve(createCommands),
    );
    onTestFinished(closePages);
    const { user, password } = cluster.logins.app;
    const move = await open({
      ...{ name: 'old', clusterId: 'simulated', credentials: { kind: 'password', user, password }, inboxPrefix: null },
      ...{ urls: cluster.servers.map(({ wsUrl }) => wsUrl), monitors: [old.monitorUrl] },
    });

    expect(await move.copy()).toBeNull();
    await move.following();
    await move.control({ kind: 'pause' });
    const paused = await move.until('the copy is paused', ({ phase }) => phase === 'paused');
    await move.plan();
    expect(await move.until('its state is read again', () => true), 'as old as the pause').toEqual(paused);
    channels['b.outrun'].sequences = range(501, 510);
    expect(await move.copy()).toBeNull();
    await move.following();
    // All that was compared expires, so none of it may be in the report.
    channels['b.outrun'].sequences = range(511, 520);
    const { report, hindrances, channels: progress } = await move.switchOver();

    expect(hindrances).toEqual([]);
    expect(progress[1]).toMatchObject({ expired: 490, through: 520 });
    expect(report?.channels).toMatchObject([
      { firstSeq: 11, lastSeq: 90, messages: holed.length, consumers: [{ pendingRanges: '12, 47, 63-64' }] },
      { firstSeq: 511, lastSeq: 520, messages: 10 },
    ]);
    expect(await delivered('a_holed')).toEqual(
      holed.map((sequence) => ({ sequence, subject: 'a.holed', data: `a.holed ${sequence}` })),
    );
    expect(sequencesOf(await delivered('b_outrun'))).toEqual(range(511, 520));
    const next = sequencesOf(await delivered('a_holed', 'app_work'));
    // An election in between would change the order of the redeliveries.
    expect(next.sort((a, b) => a - b)).toEqual([12, 47, ...range(63, 90)]);
    const audited = ['streamCreate', 'consumerCreate', 'consumerUpdate', 'streamUpdate'];
    await move.page
      .watch('audit')
      .until((rows) => audited.every((kind) => rows.some(({ command }) => command.kind === kind)), 'all are audited');
  }, 240_000);
});
