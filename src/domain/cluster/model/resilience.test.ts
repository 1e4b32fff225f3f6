import { describe, expect, it } from 'vitest';
import { anyScenario } from '#testing/arbitrary.ts';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { anyLargeCluster, rowsOf, subsetsUpTo } from '#testing/failure-impact.ts';
import { test, tries } from '#testing/property.ts';
import { modelOf, Replay } from '#testing/replay.ts';
import { clusterName, type ServerName } from '#domain/base/ids.ts';
import { failureImpactOf, type FailureImpactCluster } from '#domain/cluster/failure-impact/failure-impact.ts';
import type { ServerModel } from './cluster-model.ts';
import { resilience } from './resilience.ts';
import { isReplicated } from './votes.ts';
import { zoneKinds } from './zones.ts';

const ask = (cluster: FailureImpactCluster) => resilience({ ...cluster, streams: [cluster.streams] });
const respondingOf = ({ servers }: FailureImpactCluster) =>
  servers.filter(({ presence }) => presence.kind === 'answering').map(({ name }) => name);

function stopsSomething(cluster: FailureImpactCluster, lost: readonly ServerName[]): boolean {
  const { streams, metas } = failureImpactOf(cluster, lost);
  return streams.stops.some(isReplicated) || metas.some(({ fate }) => fate === 'stops');
}

function expectBruteForce(cluster: FailureImpactCluster) {
  const { survives, responding } = ask(cluster);
  const names = respondingOf(cluster);
  expect(responding).toBe(names.length);
  const sets = subsetsUpTo(names, names.length);
  expect(sets.filter((set) => set.length <= survives && stopsSomething(cluster, set))).toEqual([]);
  if (survives < responding)
    expect(sets.some((set) => set.length === survives + 1 && stopsSomething(cluster, set))).toBe(true);
}

describe('the fault tolerance of a cluster', () => {
  test.prop([anyScenario], tries(1_000))(
    'is exactly the number of arbitrary servers it can lose, for any history',
    ({ polls }) => {
      const replay = new Replay();
      polls.forEach((poll, index) => replay.then(index * 2_000 + 500, poll));
      expectBruteForce(rowsOf(replay.model));
    },
  );

  test.prop([anyLargeCluster])('is exact in clusters of up to eight servers', (cluster) => {
    expectBruteForce(rowsOf(modelOf(cluster.poll(0), 500)));
  });
});

const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');
const zones: Readonly<Record<string, string>> = { n1: 'az:a', n2: 'az:a', n3: 'az:b', n4: 'az:b', n5: 'az:c' };
const tagged = (cluster: TestCluster, tags = zones): FailureImpactCluster => {
  const rows = rowsOf(modelOf(cluster.poll(0), 100));
  const withTag = (server: ServerModel) => ({ ...server, tags: [tags[server.name] ?? [], 'ssd'].flat() });
  return { ...rows, servers: rows.servers.map(withTag) };
};

describe('zones', () => {
  it('are listed with their impact when their loss stops something', () => {
    const cluster = five
      .withStream('A', ['n1', 'n2', 'n3'])
      .withStream('B', ['n1', 'n3', 'n5'])
      .withStream('ONE', ['n5']);
    expect(ask(tagged(cluster))).toMatchObject({
      survives: 1,
      single: 1,
      zones: [{ kind: 'az', of: 3, stopping: [{ name: 'az:a', streams: 1, metas: 0 }] }],
    });
  });

  it('stop the meta group when they hold half of its peers', () => {
    const halves = { n1: 'az:a', n2: 'az:a', n3: 'az:a', n4: 'az:b', n5: 'az:b' };
    expect(ask(tagged(five, halves)).zones).toEqual([
      { kind: 'az', of: 2, stopping: [{ name: 'az:a', streams: 0, metas: 1 }] },
    ]);
  });

  it('are ignored when there is only one', () => {
    expect(zoneKinds(tagged(five, { n1: 'az:a', n2: 'az:a' }).servers)).toEqual([]);
  });

  it('are grouped by tag key, with clusters as a separate kind', () => {
    const servers = tagged(five, { n1: 'az:a', n2: 'AZ:b', n3: 'region=eu', n4: 'region=us' }).servers.map((server) =>
      server.name === 'n5' ? { ...server, cluster: clusterName('C2') } : server,
    );
    expect(
      zoneKinds(servers).map(({ kind, zones: own }) => [kind, own.map(({ name, servers: at }) => [name, at.length])]),
    ).toEqual([
      [
        'az',
        [
          ['AZ:b', 1],
          ['az:a', 1],
        ],
      ],
      [
        'region',
        [
          ['region=eu', 1],
          ['region=us', 1],
        ],
      ],
      [
        'cluster',
        [
          ['C1', 4],
          ['C2', 1],
        ],
      ],
    ]);
  });
});

describe('resilience', () => {
  it('is reported separately for a meta group', () => {
    expect(ask(rowsOf(modelOf(five.poll(0), 100))).metas).toEqual([{ domain: '', survives: 2, of: 5 }]);
  });

  it('counts meta groups in an unknown state', () => {
    const rows = rowsOf(modelOf(five.poll(0), 100));
    const metas = rows.metas.map((meta) => ({ ...meta, quorum: { ...meta.quorum, have: null } }));
    expect(ask({ ...rows, metas })).toMatchObject({ metasNotKnown: 1, metas: [] });
  });

  it('tolerates losing every server when nothing can stop', () => {
    expect(resilience({ servers: [], metas: [], streams: [] })).toMatchObject({ survives: 0, responding: 0 });
  });
});
