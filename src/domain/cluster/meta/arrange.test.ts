import { describe, expect, it } from 'vitest';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { domainName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { arrangeMetaGroup, peerKey, respondingIn } from './arrange.ts';

/** A poll of the cluster, with the given tag added to each server that has one. */
function polled(cluster: TestCluster, tags: Readonly<Record<string, string>>): readonly Observation[] {
  return cluster.poll(0).map((observation) => {
    if (observation.kind !== 'statsz' && observation.kind !== 'placement') return observation;
    const { server } = observation.reply;
    const tag = tags[server.name];
    const tagged = { ...server, tags: tag === undefined ? [] : ['ssd', tag] };
    return { ...observation, reply: { ...observation.reply, server: tagged } } as Observation;
  });
}

function arranged(cluster: TestCluster, tags: Readonly<Record<string, string>> = {}, domain = '') {
  const model = modelOf(polled(cluster, tags), 100);
  const meta = model.metas.get(domainName(domain));
  if (!meta) throw new Error('no meta group');
  return arrangeMetaGroup(meta, [...model.metas.values()], [...model.servers.values()]);
}

/** `C1: az:a[n1 n2] az:b[n3 n4]` */
const drawn = ({ clusters }: ReturnType<typeof arranged>) =>
  clusters.map(
    ({ name, zones }) =>
      `${String(name)}: ${zones.map(({ tag, peers }) => `${tag}[${peers.map(peerKey).join(' ')}]`).join(' ')}`,
  );

const five = aCluster().withServers('n1', 'n2', 'n3', 'n4', 'n5');

describe('meta group peers', () => {
  it('are grouped by zone', () => {
    const group = arranged(five, { n1: 'az:a', n2: 'az:a', n3: 'az:b', n4: 'az:b', n5: 'az:c' });
    expect(group.leader?.server).toBe('n1');
    expect(drawn(group)).toEqual(['C1: az:a[n1 n2] az:b[n3 n4] az:c[n5]']);
    expect(group.clusters[0]?.zones[0]?.servers).toEqual(['n1', 'n2']);
  });

  it('are counted per zone, including the leader', () => {
    const group = arranged(five.kill('n4'), { n1: 'az:a', n2: 'az:a', n3: 'az:b', n4: 'az:b', n5: 'az:c' });
    expect(group.clusters[0]?.zones.map(respondingIn)).toEqual([
      { have: 2, of: 2 },
      { have: 1, of: 1 },
      { have: 1, of: 1 },
    ]);
    // It never reported its zone.
    expect(group.clusters[1]?.zones.map(respondingIn)).toEqual([{ have: 0, of: 1 }]);
  });

  it('keep a zone that contains only the leader', () => {
    expect(drawn(arranged(five, { n1: 'az:a', n2: 'az:b', n3: 'az:b', n4: 'az:b', n5: 'az:b' }))).toEqual([
      'C1: az:a[n1] az:b[n2 n3 n4 n5]',
    ]);
  });

  it('without a tag come last, and names sort numerically', () => {
    const numerous = aCluster().withServers('n1', 'n2', 'n10', 'n9');
    expect(drawn(arranged(numerous, { n9: 'az:a' }))).toEqual(['C1: az:a[n9] [n1 n2 n10]']);
  });

  it('are grouped by cluster', () => {
    const two = five.withServer('w1', { cluster: 'WEST' }).withServer('w2', { cluster: 'WEST' });
    expect(drawn(arranged(two))).toEqual(['C1: [n1 n2 n3 n4 n5]', 'WEST: [w1 w2]']);
  });

  it('that were never seen come last, outside any cluster', () => {
    const ghosts = five.withMembers(['n1', 'n2', 'n3', 'n4', 'n5', 'old1']);
    const group = arranged(ghosts);
    expect(drawn(group)).toEqual(['C1: [n1 n2 n3 n4 n5]', 'null: [old1]']);
    expect(group.clusters[1]?.zones[0]?.peers[0]).toMatchObject({ ghost: true });
  });

  it('are all listed while there is no leader', () => {
    const group = arranged(five.withMetaLeader(null));
    expect(group.leader).toBeNull();
    expect(drawn(group)).toEqual(['C1: [n1 n2 n3 n4 n5]']);
  });
});

describe('JetStream servers outside the meta group', () => {
  const why = ({ outsiders }: ReturnType<typeof arranged>) => outsiders.map((one) => `${one.server.name} ${one.why}`);

  it('are those that the leader does not list', () => {
    expect(why(arranged(five.withMembers(['n1', 'n2', 'n3', 'n4'])))).toEqual(['n5 notMember']);
  });

  it('are not reported while there is no leader to list the peers', () => {
    expect(why(arranged(five.withMembers(['n1', 'n2', 'n3', 'n4']).withMetaLeader(null)))).toEqual([]);
  });

  it('exclude servers in another domain with its own meta group', () => {
    const edge = five.withServer('e1', { domain: 'edge' }).withMembers(['e1'], 'edge').withMetaLeader('e1', 'edge');
    expect(why(arranged(edge))).toEqual([]);
  });
});
