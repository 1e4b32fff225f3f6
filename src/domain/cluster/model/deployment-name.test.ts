import { expect, test } from 'vitest';
import { clusterName, domainName } from '#domain/base/ids.ts';
import { deploymentName, serversOfLargestDomain } from './deployment-name.ts';

const servers = (cluster: string | null, count: number, domain = '', jetstream: boolean | null = true) =>
  Array.from({ length: count }, () => ({
    cluster: cluster === null ? null : clusterName(cluster),
    domain: domainName(domain),
    jetstream,
  }));

test('a single cluster gives its name', () => {
  expect(deploymentName(servers('C1', 5))).toBe('C1');
});

test('joined clusters share one name, whichever responded first', () => {
  const [east, west] = [servers('EAST', 3), servers('WEST', 3)];
  expect(deploymentName([...east, ...west])).toBe('EAST+WEST');
  expect(deploymentName([...west, ...east])).toBe('EAST+WEST');
});

test('leaf nodes with their own domain do not affect the name', () => {
  const hub = servers('C1', 3, 'hub');
  expect(deploymentName([...hub, ...servers('leaf1', 1, 'edge1'), ...servers('leaf2', 1, 'edge2')])).toBe('C1');
  expect(deploymentName([...servers('leaf1', 1, 'edge1'), ...servers('C1', 1)])).toBe('C1');
});

test('the domain to which Conclave is connected gives the name, whatever its size', () => {
  const [hub, edge] = [servers('hub', 1, 'hub'), servers('edge', 3, 'edge1')];
  const connected = (all: typeof hub) =>
    all.map((one, at) => ({ ...one, ...(at === 0 && { isConnected: true as const }) }));
  expect(deploymentName([...edge, ...connected(hub)])).toBe('hub');
  expect(deploymentName([...connected(edge), ...hub])).toBe('edge');
  expect(deploymentName([...connected(servers('gate', 1, '', false)), ...hub])).toBe('hub');
  expect(deploymentName(serversOfLargestDomain([...edge, ...connected(hub)]))).toBe('edge');
});

test('a server without JetStream does not affect the name unless there are no others', () => {
  const plain = servers('gate', 1, '', false);
  expect(deploymentName([...servers('C1', 3), ...plain])).toBe('C1');
  expect(deploymentName(plain)).toBe('gate');
  expect(deploymentName(servers('C1', 1, '', null))).toBe('C1');
});

test('a standalone server has no name, whatever its leaf nodes are called', () => {
  expect(deploymentName([...servers(null, 1), ...servers('leaf1', 1, 'edge1')])).toBeNull();
});

test('there is no name when no server has reported a cluster', () => {
  expect(deploymentName([])).toBeNull();
  expect(deploymentName(servers(null, 2))).toBeNull();
});
