import { describe, expect, it } from 'vitest';
import { aCluster, streamConfig } from '#testing/builders.ts';
import { aRun, changed, evacuationIn, evacuationOf } from '#testing/evacuate.ts';
import { atAssetLimit } from '#testing/placement.ts';
import { modelOf } from '#testing/replay.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { EvacuationCluster } from './evacuation.ts';
import { evacuation } from './plan.ts';

const n1 = serverName('n1');
const hub = domainName('');
const keyOf = (name: string) => streamKey(hub, accountId('APP'), streamName(name));
const five = aCluster().withServers('n2', 'n1', 'n3', 'n4', 'n5');
const behind = { current: false, lag: 50 };
const phases = (cluster: EvacuationCluster) =>
  Object.fromEntries(evacuation(cluster, n1, hub, null).rows.map(({ stream, phase }) => [stream.name, phase]));
const withConfig = (stream: StreamModel, change: Partial<NonNullable<StreamModel['config']>>) => ({
  config: { ...streamConfig({ name: stream.name, replicas: stream.configuredReplicas ?? 1 }), ...change },
});

describe('an evacuation plan', () => {
  it('has a row with candidate targets for each stream on the server', () => {
    const { rows, remains } = evacuationOf(
      five
        .withStream('THREE', ['n1', 'n2', 'n3'], { config: true })
        .withStream('ONE', ['n1'], { config: true })
        .withStream('ELSEWHERE', ['n2', 'n3', 'n4'], { config: true }),
    );
    expect(rows.map(({ stream, candidates, leads, phase }) => [stream.name, candidates, leads, phase])).toEqual([
      ['THREE', ['n5', 'n4'], true, { kind: 'waits', why: 'turn' }],
      ['ONE', ['n4', 'n2', 'n3', 'n5'], true, { kind: 'waits', why: 'turn' }],
    ]);
    expect(remains).toEqual({
      kind: 'left',
      replicas: 2,
      singleReplicas: 1,
      leads: 2,
      consumers: 0,
      leadsMeta: false,
      filling: 0,
    });
  });

  it('explains why a stream stays: on all servers, pinned by tags, unique tag exhausted, no space', () => {
    const { cluster } = evacuationOf(
      ['TAGS', 'NOT', 'ROOM', 'UNREAD'].reduce(
        (all, name) => all.withStream(name, ['n1', 'n2', 'n3'], { config: name !== 'UNREAD' }),
        five.withStream('WIDE', ['n1', 'n2', 'n3', 'n4', 'n5'], { config: true }),
      ),
    );
    const find = (name: string) => cluster.streams.find((stream) => stream.name === name)!;
    const tagged = changed(
      cluster,
      { n1: { tags: ['ssd'] }, n4: { tags: ['hot'] }, n5: { tags: ['hot'] } },
      {
        TAGS: withConfig(find('TAGS'), { placementTags: ['ssd'] }),
        NOT: withConfig(find('NOT'), { placementTags: ['!hot'] }),
        ROOM: withConfig(find('ROOM'), { maxBytes: 1e12 }),
      },
    );
    expect(phases(tagged)).toEqual({
      WIDE: { kind: 'stays', why: { kind: 'everywhere' } },
      TAGS: { kind: 'stays', why: { kind: 'tags', tags: ['ssd'] } },
      NOT: { kind: 'stays', why: { kind: 'tags', tags: ['!hot'] } },
      ROOM: { kind: 'stays', why: { kind: 'noRoom' } },
      UNREAD: { kind: 'waits', why: 'unread' },
    });
    const zones = { n1: 'az:a', n2: 'az:b', n3: 'az:c', n4: 'az:b', n5: 'az:c' };
    const unique = changed(
      cluster,
      Object.fromEntries(
        cluster.servers.map((server) => [
          server.name,
          { tags: [zones[server.name as keyof typeof zones]], totals: { ...server.totals!, uniqueTag: 'az:' } },
        ]),
      ),
    );
    expect(phases(unique)).toMatchObject({ TAGS: { kind: 'stays', why: { kind: 'uniqueTag' } } });
  });

  it('counts the space taken by earlier moves, since streams that fit individually may not fit together', () => {
    const { cluster } = evacuationOf(
      ['A', 'B', 'C'].reduce((all, name) => all.withStream(name, ['n1', 'n2', 'n3'], { config: true }), five),
    );
    const bytes = { maxBytes: 6e9 };
    const wide = changed(
      cluster,
      {},
      Object.fromEntries(cluster.streams.map((one) => [one.name, withConfig(one, bytes)])),
    );
    expect(Object.values(phases(wide)).map(({ kind }) => kind)).toEqual(['waits', 'waits', 'stays']);
  });

  it.each([
    ['2.14.10', { kind: 'stays', why: { kind: 'noneFits' } }],
    ['2.15.3', { kind: 'waits', why: 'turn' }],
  ])('moves an R1 stream at the HA asset limit from 2.15 on: %s', (version, phase) => {
    const streams = five.withStream('ONE', ['n1'], { config: true }).withStream('THREE', ['n1', 'n2', 'n3'], {
      config: true,
    });
    const { rows } = evacuationIn(atAssetLimit(modelOf(streams.poll(0), 100), version));
    expect(Object.fromEntries(rows.map((row) => [row.stream.name, row.phase]))).toEqual({
      ONE: phase,
      THREE: { kind: 'stays', why: { kind: 'noneFits' } },
    });
  });

  it('counts the current size of a stream without a limit', () => {
    const { cluster } = evacuationOf(five.withStream('BIG', ['n1', 'n2', 'n3'], { config: true }));
    const state = { ...cluster.streams[0]!.state!, bytes: 2e10 };
    expect(phases(changed(cluster, {}, { BIG: { state } }))).toEqual({
      BIG: { kind: 'stays', why: { kind: 'noRoom' } },
    });
  });

  it('leaves an R1 stream in place while a server is old enough to lose it after the move', () => {
    const { rows } = evacuationOf(
      five
        .changeServer('n5', { version: '2.10.8' })
        .withStream('ONE', ['n1'], { config: true })
        .withStream('THREE', ['n1', 'n2', 'n3'], { config: true }),
    );
    expect(rows.map(({ phase, candidates }) => [phase, candidates.length > 0])).toEqual([
      [{ kind: 'stays', why: { kind: 'onlyCopyAtRisk' } }, false],
      [{ kind: 'waits', why: 'turn' }, true],
    ]);
  });

  it('makes a stream wait while it has no leader or a replica lacks messages', () => {
    const late = five.withStream('S', ['n1', 'n2', 'n3'], { config: true, positions: { n2: 1 }, rows: { n2: behind } });
    expect(evacuationOf(late).rows[0]?.phase).toEqual({ kind: 'waits', why: 'incomplete' });
    const headless = five.withStream('S', ['n1', 'n2', 'n3'], { config: true, leader: null });
    expect(evacuationOf(headless).rows[0]?.phase).toEqual({ kind: 'waits', why: 'noLeader' });
  });
});

describe('a running evacuation', () => {
  const stream = five.withStream('S', ['n1', 'n2', 'n3'], { config: true });

  it("is detected by a page that did not start it, from the leader's desired peers or surplus replicas", () => {
    const { cluster } = evacuationOf(stream);
    const { group } = cluster.streams[0]!;
    const desired = (names: readonly string[]) => ({
      S: { group: { ...group, desired: { replicas: names.map(serverName), status: 'catchup', description: null } } },
    });
    expect(phases(changed(cluster, {}, desired(['n2', 'n3', 'n4'])))['S']).toMatchObject({ kind: 'moves' });
    // A different change, such as scaling the replicas: the server remains a peer.
    expect(phases(changed(cluster, {}, desired(['n1', 'n2', 'n3', 'n4', 'n5'])))['S']).toEqual({
      kind: 'waits',
      why: 'changing',
    });
    const older = stream.changeStream('S', {
      on: ['n1', 'n2', 'n3', 'n4'],
      replicas: 3,
      positions: { n4: 25 },
      rows: { n4: behind },
    });
    const { rows } = evacuationOf(older);
    expect(rows[0]?.phase).toEqual({
      kind: 'moves',
      desired: null,
      filling: { server: 'n4', share: 0.25, left: null },
    });
  });

  it('keeps listing a stream until its new replica is in sync, since up to 2.10 the old one is removed first', () => {
    const run = aRun({ streams: [keyOf('S')] });
    const filling = stream.changeStream('S', {
      on: ['n2', 'n3', 'n4'],
      leader: 'n2',
      positions: { n4: 25 },
      rows: { n4: behind },
    });
    const { rows, remains } = evacuationOf(filling, run);
    expect(rows[0]?.phase).toEqual({ kind: 'fills', filling: { server: 'n4', share: 0.25, left: null } });
    expect(remains).toMatchObject({ kind: 'left', replicas: 0, filling: 1 });
    const done = evacuationOf(filling.changeStream('S', { positions: {}, rows: {} }), run);
    expect(done.rows[0]?.phase).toEqual({ kind: 'gone' });
    expect(done.remains).toEqual({ kind: 'nothing' });
  });

  it('shows sent moves as moving, and failed ones with their outcome', () => {
    const sent = evacuationOf(stream, aRun({ sent: [keyOf('S')] }));
    expect(sent.rows[0]?.phase).toEqual({ kind: 'moves', desired: null, filling: null });
    const outcome = { kind: 'failed', code: 10_005, description: 'no suitable peers' } as const;
    const failed = evacuationOf(stream, aRun({ failed: [{ stream: keyOf('S'), outcome }] }));
    expect(failed.rows[0]?.phase).toEqual({ kind: 'failed', outcome });
  });
});
