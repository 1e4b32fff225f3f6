import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { sourcesOf } from '#testing/rule-sources.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { flawsOf } from './flaws.ts';

function redundancyOf(servers: readonly object[]) {
  const cluster = servers.reduce(
    (built: ReturnType<typeof aCluster>, spec, at) => built.withServer(`n${at + 1}`, spec),
    aCluster(),
  );
  const flaws = flawsOf('redundancy', sourcesOf(modelOf(cluster.poll(0), 100), emptyFacts()), null);
  return flaws.map(({ code, servers: named }) => `${code} ${named.join()}`);
}

const inClusters = (names: string) => names.split(' ').map((cluster) => ({ cluster }));
const inZones = (names: string) => names.split(' ').map((zone) => ({ tags: [`az:${zone}`] }));

it.each([
  ['two regions, one with the quorum', inClusters('east east east west west'), ['metaInOnePlace n1,n2,n3']],
  ['two equal regions', inClusters('east east west west'), ['metaInOnePlace n1,n2,n3,n4']],
  ['two zones', inZones('a a b'), ['metaInOnePlace n1,n2']],
  ['three regions', inClusters('east east west west north'), []],
  ['three zones', inZones('a b c'), []],
  ['one cluster', inClusters('east east east'), []],
  [
    'a hub and an edge with a domain each',
    inClusters('hub hub hub edge edge edge').map((one) => ({ ...one, domain: one.cluster })),
    [],
  ],
])('judges the meta group of %s', (_, servers, flaws) => {
  expect(redundancyOf(servers)).toEqual(flaws);
});

it.each([
  ['in three zones', ['n1', 'n3', 'n5'], []],
  ['with two replicas in one zone', ['n1', 'n3', 'n4'], ['streamsInOnePlace n3,n4']],
  ['with two replicas', ['n1', 'n3'], ['criticalServer n1,n3', 'streamsInOnePlace n1,n2,n3,n4']],
  ['with one replica, which has an item of its own', ['n1'], []],
])('judges a stream %s as Failure impact does', (_, on, expected) => {
  const cluster = inZones('a a b b c').reduce((built, spec, at) => built.withServer(`n${at + 1}`, spec), aCluster());
  const model = modelOf(cluster.withStream('S', on, { config: true }).poll(0), 100);
  const flaws = flawsOf('redundancy', sourcesOf(model, emptyFacts()), null);
  expect(flaws.map(({ code, servers }) => `${code} ${servers.join()}`)).toEqual(expected);
  const { survives, zones } = model.summary.resilience;
  expect(survives > 0 && zones.every(({ stopping }) => stopping.length === 0)).toBe(expected.length === 0);
});
