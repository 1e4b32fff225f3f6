import '#testing/engine/websocket.ts';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { startCluster, type Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { isUnderReplicated } from '#domain/actions/preconditions/group.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import { operate } from '#testing/engine/operate.ts';
import { only } from '#testing/engine/test-page.ts';
import { createCommands } from './create-commands.ts';

interface Jsz {
  readonly meta_cluster?: { readonly cluster_size?: number };
}

describeLines('2.10')('one of three %s servers permanently lost', (line) => {
  let cluster: Cluster;
  const {
    ask,
    api,
    addSpare,
    publish,
    copies: replicas,
    copiesOn: replicasOn,
    connected,
    refusedFor,
    run,
    closePages,
  } = operate(
    line,
    () => cluster,
    () => Promise.resolve(createCommands),
  );

  beforeAll(async () => {
    const { path } = await ensureNatsServer({ line });
    cluster = await startCluster({ binary: path, names: ['n1', 'n2', 'n3'], tags: { n4: ['n4'] } });
    await cluster.waitUntilHealthy();
    await api('STREAM.CREATE.KEPT', { name: 'KEPT', subjects: ['KEPT.>'], num_replicas: 3 });
    await publish('KEPT', 50);
  }, 60_000);
  afterAll(() => cluster.dispose());
  afterEach(closePages);

  // In 2.15 this gap arises only when a server is evacuated, not when a replica is removed; the page's own test covers
  // that.
  if (line === '2.10') {
    it('a replica removed without a replacement is restored with all messages by scaling to R1 and back', async () => {
      const { page, row, until } = await connected((rows) => rows.length === 1 && rows[0]!.config !== null);
      await until((stream) => stream.health === 'healthy', 'KEPT', 'a healthy stream');
      const { key, replicas: all } = row('KEPT')!;
      const peer = all.find(({ role }) => role === 'follower')!.server;
      await ask('$JS.API.STREAM.PEER.REMOVE.KEPT', { peer });
      await until(isUnderReplicated, 'KEPT', 'an under-replicated stream');
      for (const replicas of [1, 3])
        expect(await run(page, { kind: 'streamScale', stream: key, replicas })).toMatchObject({ kind: 'verified' });
      const held = await replicasOn('KEPT', ['n1', 'n2', 'n3'].map(serverName));
      expect(held.map(({ messages }) => messages)).toEqual([50, 50, 50]);
      await until((stream) => !isUnderReplicated(stream), 'KEPT', 'a whole stream');
    }, 120_000);
  }

  it('its replica stays until a fourth server joins; then it is removed and the stream has three healthy replicas again', async () => {
    const { page, row, until } = await connected((rows) => rows.length === 1 && rows[0]!.config !== null);
    await until((stream) => stream.health === 'healthy', 'KEPT', 'a healthy stream');
    const leader = await cluster.waitForMetaLeader();
    const dead = serverName(cluster.servers.find(({ name }) => name !== leader)!.name);
    const { key } = row('KEPT')!;
    await cluster.kill(dead);
    await until((stream) => stream.health === 'reduced', 'KEPT', 'a replica that is not responding');
    // Up to 2.10 this would return an error but remove the replica anyway.
    const eviction: Command = { kind: 'streamPeerRemove', stream: key, server: dead };
    await refusedFor(page, eviction, 'noRoomElsewhere');
    expect((await replicas('KEPT')).length).toBe(2);

    await addSpare('n4');
    const row4 = page.watch('cluster');
    await row4.until((rows) => only(rows).metas[0]?.quorum.of === 4, 'a fourth peer', 30_000);
    const removal: Command = {
      kind: 'serverRemove',
      domain: domainName(''),
      target: { kind: 'server', name: dead },
      givenUp: { streams: 0, accounts: [] },
    };
    expect(await run(page, removal)).toMatchObject({ kind: 'verified', result: { kind: 'removed', of: 3 } });
    const size = async () =>
      ((await cluster.monitor(await cluster.waitForMetaLeader(), '/jsz')) as Jsz).meta_cluster?.cluster_size;
    expect(await size()).toBe(3);
    const whole = async () => {
      const held = await replicas('KEPT');
      return held.length === 3 && held.every(({ messages }) => messages === 50) ? held : null;
    };
    const held = await waitFor(whole, { what: 'three in-sync replicas', timeoutMs: 60_000 });
    expect(held.map(({ server }) => server)).toContain('n4');
    expect(held.map(({ server }) => server)).not.toContain(dead);
    await until((stream) => stream.health === 'healthy', 'KEPT', 'a healthy stream');
  }, 120_000);
});
