import { expect, it } from 'vitest';
import { aCluster, type TestCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { placeServers } from './places.ts';

const three = () => aCluster().withServers('n10', 'n2', 'n1');

function placed(cluster: TestCluster, hasMetas = true) {
  const model = modelOf(cluster.poll(0), 100);
  return placeServers([...model.servers.values()], hasMetas ? [...model.metas.values()] : []);
}

const names = (groups: ReturnType<typeof placed>) =>
  groups.map(({ zones }) => zones.map(({ servers }) => servers.map(({ key }) => key).join(' ')));

it('keeps each server in its place, whoever leads', () => {
  expect(names(placed(three().withMetaLeader('n10')))).toEqual([['n1 n2 n10']]);
  expect(names(placed(three().withMetaLeader(null)))).toEqual([['n1 n2 n10']]);
});

it('divides a super-cluster by cluster, also for a user who sees no meta group', () => {
  const cluster = three().withServer('w1', { cluster: 'WEST' });
  expect(names(placed(cluster))).toEqual([['n1 n2 n10', 'w1']]);
  expect(names(placed(cluster, false))).toEqual([['n1 n2 n10', 'w1']]);
});

it('has a place for a peer that never responded, and for a server that is no peer', () => {
  const [group] = placed(three().withMembers(['n1', 'n2', 'old']).withMetaLeader('n1'));
  const servers = group!.zones.flatMap((zone) => zone.servers);
  expect(servers.map(({ key, peer }) => [key, peer?.ghost])).toEqual([
    ['n1', false],
    ['n2', false],
    ['n10', undefined],
    ['old', true],
  ]);
});
