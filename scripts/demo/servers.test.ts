import { expect, test } from 'vitest';
import type { ServerInfo } from '#scripts/cluster/server.ts';
import { oneCluster, superCluster, type Topology } from '#scripts/cluster/topology.ts';
import { describeServers } from './servers.ts';

const described = ({ names, placeOf }: Topology) =>
  describeServers(names.map((name) => ({ name, ...placeOf(name) }) as ServerInfo));

test.each([
  [oneCluster('C1'), 'n1 to n5 in C1'],
  [oneCluster('C1', ['n1', 'n2', 'n4', 'n7']), 'n1, n2, n4, n7 in C1'],
  [oneCluster('C1', ['n1', 'n2']), 'n1, n2 in C1'],
  [oneCluster('C1', ['east', 'west', 'north']), 'east, west, north in C1'],
  [superCluster(), 'n1-c1 to n3-c1 in c1; n1-c2 to n3-c2 in c2; leaf node leaf1'],
  [superCluster(['n1-c1', 'n1-c2', 'leaf1', 'leaf2']), 'n1-c1 in c1; n1-c2 in c2; leaf node leaf1, leaf2'],
])('servers are described by cluster', (topology, text) => expect(described(topology)).toBe(text));
