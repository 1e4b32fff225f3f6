import { describe, expect, it } from 'vitest';
import { startCluster } from '#scripts/cluster/cluster.ts';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { leaveDurable, publishMany } from '#scripts/streaming/fill.ts';
import { startStreamingGroup, startStreamingPartitions } from '#scripts/streaming/system.ts';
import { startTestPage } from '#testing/engine/test-page.ts';
import { forThisTest, signInTo, watchSystem } from '#testing/streaming/watched-system.ts';

const { path: binary } = await ensureStreamingServer();
const partitions = { east: ['a.*.c', 'east.>'], west: ['a.b.*'] };

describe.each([
  { sources: 'all sources', change: {} },
  { sources: 'no monitoring ports', change: { monitors: [] } },
  { sources: 'only monitoring ports', change: { urls: ['not a URL'] } },
])('partitions with $sources', ({ sources, change }) => {
  it.each([1, 2])('keep the patterns of one that has stopped, with %i servers each', async (size) => {
    const system = await forThisTest(startStreamingPartitions({ binary, partitions, size }));
    const watch = watchSystem(sources, { ...signInTo(system), ...change });
    const [east, west] = size === 1 ? ['east', 'west'] : ['east-1', 'west-1'];
    const expected = (isServed: boolean) => [
      { member: east, patterns: partitions.east, isServed: true },
      { member: west, patterns: partitions.west, isServed },
    ];
    const both = await watch.shows(new RegExp(`^served: ${east} active.*${west} active`));
    expect(both.partitions).toEqual(expected(true));
    for (const { name } of system.servers.toReversed()) if (name.startsWith('west')) await system.kill(name);
    const one = await watch.shows(new RegExp(`^served: ${east} active.*${west} gone`));
    expect(one.partitions).toEqual(expected(false));
    expect(watch.shown.join('\n')).not.toContain('twoActive');
  });
});

describe('channels', () => {
  it('are listed for each partition that has them, and never said to be absent while one is down', async () => {
    const system = await forThisTest(startStreamingPartitions({ binary, partitions }));
    await publishMany(system, 'a.b.x', 2);
    await publishMany(system, 'a.b.c', 3);
    const watch = watchSystem('partitions', signInTo(system));
    const source = await watch.source();
    const { channels } = await source.refresh();
    expect(channels?.isComplete).toBe(true);
    expect(channels?.channels.map(({ name }) => name).sort()).toEqual(['a.b.c', 'a.b.c', 'a.b.x']);
    expect(await source.readChannel('a.b.c')).toMatchObject({ value: [{ name: 'a.b.c' }, { name: 'a.b.c' }] });
    expect(await source.readChannel('a.b.none')).toEqual({ ok: true, value: [] });
    await system.kill('west');
    expect(await source.readChannel('a.b.x')).toEqual({ ok: false, error: 'unreachable' });
    expect((await source.refresh()).channels).toMatchObject({ isComplete: false, channels: { length: 3 } });
  });

  it('are read from the new active server after a failover', async () => {
    const group = await forThisTest(startStreamingGroup({ binary, size: 2 }));
    await publishMany(group, 'orders', 9);
    await leaveDurable(group, {
      channel: 'orders',
      durable: 'bills',
      clientId: 'billing',
      lastSent: 5,
      unacknowledged: [2, 5],
    });
    const source = await watchSystem('group', signInTo(group)).source();
    const subscriptions = [{ clientId: 'billing', durable: 'bills', isOffline: true, lastSent: 5, pending: 2 }];
    const expected = { ok: true, value: [{ messages: 9, firstSeq: 1, lastSeq: 9, subscriptions }] };
    expect(await source.readChannel('orders')).toMatchObject(expected);
    await group.kill('stan-1');
    expect(await source.readChannel('orders')).not.toEqual({ ok: true, value: [] });
    await group.waitForActive();
    expect(await source.readChannel('orders')).toMatchObject(expected);
  });

  it('have the limits that the server applies, which a standby reports alike', async () => {
    const channels = {
      '*.b': { max_msgs: 2 },
      'a.>': { max_msgs: 3, max_age: '4800h' },
      'a.c': { max_subs: 7 },
      'a.d': { max_msgs: 0 },
    };
    const group = await forThisTest(startStreamingGroup({ binary, size: 2, storeLimits: { max_msgs: 5, channels } }));
    for (const name of ['a.b', 'a.c', 'a.d', 'x.b', 'x']) await publishMany(group, name, 9);
    const { members, channels: list } = await (await watchSystem('group', signInTo(group)).source()).refresh();
    const kept = list?.channels.map(({ messages, limits }) => [messages, limits.maxMessages]);
    expect(kept).toEqual([
      [3, 3],
      [3, 3],
      [9, 0],
      [5, 5],
      [2, 2],
    ]);
    expect(members[1]?.store).toEqual(members[0]?.store);
  });

  it('of a standalone server are listed beyond the first page', async () => {
    const streamingConfig = 'file { sync: false }';
    const options = { binary, size: 1, group: false, storeLimits: { max_channels: 0 }, streamingConfig } as const;
    const server = await forThisTest(startStreamingGroup(options));
    for (let index = 0; index < 1030; index += 1) await publishMany(server, `c${String(index)}`, 1);
    const watch = watchSystem('standalone', signInTo(server));
    await watch.shows('served: stan-1 active');
    expect((await (await watch.source()).refresh()).channels).toMatchObject({
      isComplete: true,
      channels: { length: 1030 },
    });
    await server.freeze('stan-1');
    await watch.shows('activeFrozen: stan-1 frozen');
    await server.kill('stan-1');
    await watch.shows('noServers: stan-1 gone');
  });
});

describeLines()('a group on external %s servers', (line) => {
  async function startExternal() {
    const cluster = await forThisTest(startCluster({ binary: (await ensureNatsServer({ line })).path, names: ['n1'] }));
    const { user, password } = cluster.logins.app;
    const { clientPort, wsUrl, monitorUrl } = cluster.server('n1');
    const natsUrl = `nats://${user}:${password}@127.0.0.1:${String(clientPort)}`;
    const group = await forThisTest(startStreamingGroup({ binary, natsUrl }));
    const signIn = { ...signInTo(group), urls: [wsUrl], credentials: { kind: 'password', user, password } } as const;
    return { cluster, group, signIn, monitorUrl };
  }

  it.each([true, false])('has each member once through a freeze and a crash; monitoring ports: %s', async (has) => {
    const { group, signIn } = await startExternal();
    const watch = watchSystem(
      `external, ${has ? 'all sources' : 'no monitoring ports'}`,
      has ? signIn : { ...signIn, monitors: [] },
    );
    const reaches = async (state: string, roles: readonly string[]) => {
      await watch.shows(new RegExp(`^${state}`));
      await watch.until(
        roles.join(),
        ({ members }) =>
          members
            .map(({ role }) => role)
            .sort()
            .join() === roles.join(),
      );
    };
    await reaches('served', ['active', 'standby', 'standby']);
    const active = await group.waitForActive();
    await group.freeze(active);
    await reaches('activeFrozen', ['frozen', 'standby', 'standby']);
    await group.kill(active);
    await group.waitForActive();
    await reaches('served', ['active', 'gone', 'standby']);
    await group.start(active);
    await reaches('served', ['active', 'standby', 'standby']);
    await Promise.all(group.servers.map(({ name }) => group.kill(name)));
    await reaches('noServers', ['gone', 'gone', 'gone']);
    expect(watch.shown.filter((summary) => /twoActive|,.*,.*,/.test(summary))).toEqual([]);
  });

  it('is found in the cluster, and connected by a page', async () => {
    const { cluster, group, signIn, monitorUrl } = await startExternal();
    const page = startTestPage();
    try {
      const credentials = { kind: 'password', ...cluster.logins.admin } as const;
      await page.call('connect', {
        urls: signIn.urls,
        credentials,
        inboxPrefix: null,
        accountPrefix: '{account}.$JS.API',
      });
      const found = [{ clusterId: group.clusterId, account: 'APP' }];
      expect(await page.call('findStreaming', null)).toEqual({ ok: true, value: { found, connected: [] } });
      const wrong = { ...signIn, credentials: { ...signIn.credentials, password: 'wrong' } };
      expect(await page.call('connectStreaming', wrong)).toMatchObject({
        error: { problem: { code: 'wrongPassword' } },
      });

      await group.kill('stan-3');
      await group.waitForActive();
      await page.call('connectStreaming', { ...signIn, monitors: [...signIn.monitors, monitorUrl] });
      expect(await page.call('findStreaming', null)).toMatchObject({ value: { connected: ['legacy'] } });
      const monitors = [null, null, 'unreachable', 'notStreaming'].map((failure) => ({ failure }));
      const look = () => page.call('streamingSystem', 'legacy');
      await expect.poll(look).toMatchObject({ value: { service: { kind: 'served' }, monitors } });
      expect(JSON.stringify(await look())).not.toContain(signIn.credentials.password);
      await page.call('disconnectStreaming', 'legacy');
      expect(await look()).toEqual({ ok: true, value: null });
    } finally {
      page.close();
    }
  });
});
