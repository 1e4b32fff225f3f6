import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';
import { startStreamingGroup } from '#scripts/streaming/system.ts';
import { forThisTest, signInTo, watchSystem } from '#testing/streaming/watched-system.ts';

const { path: binary } = await ensureStreamingServer();
const healthy = 'served: stan-1 active, stan-2 standby, stan-3 standby';

describe.each([
  { sources: 'all sources', change: {} },
  { sources: 'no monitoring ports', change: { monitors: [] } },
  { sources: 'only monitoring ports', change: { urls: ['not a URL'] } },
])('a fault-tolerant group with $sources', ({ sources, change }) => {
  async function watchGroup() {
    const group = await forThisTest(startStreamingGroup({ binary }));
    const watch = watchSystem(sources, { ...signInTo(group), ...change });
    await watch.shows(healthy);
    return { group, watch };
  }

  it('shows the crash of the active server and the takeover', async () => {
    const { group, watch } = await watchGroup();
    await group.kill('stan-1');
    await watch.shows(/stan-1 gone/);
    const active = await group.waitForActive();
    const roles = ['stan-2', 'stan-3'].map((name) => `${name} ${name === active ? 'active' : 'standby'}`).join(', ');
    await watch.shows(`served: stan-1 gone, ${roles}`);
    await group.start('stan-1');
    await watch.shows(`served: stan-1 standby, ${roles}`);
    expect(watch.shown.join('\n')).not.toMatch(/twoActive|active,.* active/);
  });

  it('shows a frozen active server until it continues', async () => {
    const { group, watch } = await watchGroup();
    await group.freeze('stan-1');
    await watch.shows(/^activeFrozen/);
    await watch.shows('activeFrozen: stan-1 frozen, stan-2 standby, stan-3 standby');
    await group.resume('stan-1');
    await watch.shows(healthy);
    expect(watch.shown.join('\n')).not.toMatch(/twoActive|noServers|onlyStandbys/);
  });

  it('shows that all have stopped, and that one is back', async () => {
    const { group, watch } = await watchGroup();
    await Promise.all(group.servers.map(({ name }) => group.kill(name)));
    await watch.shows(/^noServers/);
    await group.start('stan-2');
    await watch.shows('served: stan-1 gone, stan-2 active, stan-3 gone');
  });

  it('shows only standbys while a server that is out of sight holds the store', async () => {
    const group = await forThisTest(startStreamingGroup({ binary, size: 2, routes: false }));
    const { wsUrl, monitorUrl } = group.server('stan-2');
    const watch = watchSystem(sources, { ...signInTo(group), urls: [wsUrl], monitors: [monitorUrl], ...change });
    await watch.shows('onlyStandbys: stan-2 standby');
  });

  it('tells a wrong cluster id, and finds the right one', async () => {
    const group = await forThisTest(startStreamingGroup({ binary }));
    const wrong = watchSystem(sources, { ...signInTo(group), clusterId: 'other', ...change });
    const system = await wrong.shows('wrongClusterId: ');
    expect(system).toMatchObject({ seenClusterIds: [group.clusterId], channels: null });
    await wrong.until('other ports', ({ monitors }) => monitors.every(({ failure }) => failure === 'otherClusterId'));
    const open = watchSystem(sources, { ...signInTo(group), clusterId: null, ...change });
    expect(await open.shows(healthy)).toMatchObject({ clusterId: group.clusterId });
  });
});

describe('a fault-tolerant group', () => {
  it('has a name, a store and the time since which it is served', async () => {
    const begun = Date.now();
    const group = await forThisTest(startStreamingGroup({ binary, group: 'shop' }));
    const watch = watchSystem('group', signInTo(group));
    await watch.shows(healthy);
    const { members, partitions } = await watch.until(
      'a heartbeat and the connections',
      (system) => system.members[0]?.activeSince != null && system.members.every((one) => one.group !== null),
    );
    const common = { group: 'shop', version: '0.25.6', clients: 0, store: { type: 'FILE' } };
    expect(members).toMatchObject(group.servers.map(({ monitorUrl }) => ({ ...common, monitor: monitorUrl })));
    expect(members[0]?.activeSince).toBeGreaterThan(begun);
    expect(members[0]?.activeSince).toBeLessThan(Date.now());
    expect(partitions).toEqual([]);
  });

  it('shows an active server that was frozen before the first look', async () => {
    const group = await forThisTest(startStreamingGroup({ binary }));
    await group.freeze('stan-1');
    const watch = watchSystem('group', signInTo(group));
    await watch.shows(/^activeFrozen: 127\.0\.0\.1:\d+ frozen, stan-2 standby, stan-3 standby$/);
  });

  it('is served while a standby is frozen', async () => {
    const group = await forThisTest(startStreamingGroup({ binary }));
    const watch = watchSystem('group', signInTo(group));
    await watch.shows(healthy);
    await group.freeze('stan-2');
    await watch.shows('served: stan-1 active, stan-2 frozen, stan-3 standby');
  });

  it('has two active servers with separate stores', async () => {
    const group = await forThisTest(startStreamingGroup({ binary, size: 2, routes: false, separateStores: true }));
    const watch = watchSystem('group', signInTo(group));
    const { service } = await watch.shows('twoActive: stan-1 active, stan-2 active');
    expect(service).toMatchObject({ members: ['stan-1', 'stan-2'] });
    await group.kill('stan-2');
    await watch.shows('served: stan-1 active, stan-2 gone');
  });

  it('has two active servers after the loss of the lock', async () => {
    const group = await forThisTest(startStreamingGroup({ binary, size: 2, routes: false }));
    const watch = watchSystem('group', signInTo(group));
    await watch.shows('served: stan-1 active, stan-2 standby');
    rmSync(join(group.server('stan-1').storeDir, '.rootdir.lck'));
    await watch.shows('twoActive: stan-1 active, stan-2 active');
  });
});
