import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { modelOf, streamIn } from '#testing/replay.ts';
import { serverName } from '#domain/base/ids.ts';
import type { TopologyModel } from '#domain/cluster/topology/topology-model.ts';
import type { DatedComparison } from '#domain/cluster/verification/comparison.ts';
import { assess, type AssessmentSources } from './assess.ts';
import type { Incident } from './incident.ts';

const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']);
const model = modelOf(three.poll(0), 200);
const { key } = streamIn(model, 'S')!;
const assessed = (sources: Partial<AssessmentSources>) =>
  assess({
    model,
    topology: null,
    comparisons: new Map(),
    incidents: [],
    subjectsOf: ({ subjects }) => subjects,
    ...sources,
  });
const incidentsOf = (finding: object) => [
  { findings: [{ phase: 'open', ...finding }], triage: null } as unknown as Incident,
];

describe('cut routes', () => {
  const down = (cluster: TestCluster) => modelOf([...cluster.poll(0), ...cluster.kill('n3').rounds(2000, 3)], 6200);
  const cutsOf = (states: Record<string, string>, sources: Partial<AssessmentSources> = {}) => {
    const links = Object.entries(states).map(([ends, state]) => ({
      kind: 'route',
      from: ends.slice(0, 2),
      to: ends.slice(3),
      state,
    }));
    const { servers } = assessed({ topology: { links } as unknown as TopologyModel, ...sources });
    return [...servers].map(([name, { cutOffFrom }]) => `${name}: ${String(cutOffFrom)}`).sort();
  };

  it('are those that an end does not list', () => {
    expect(cutsOf({ 'n1 n2': 'both', 'n1 n3': 'oneWay', 'n2 n3': 'missing' })).toEqual([
      'n1: n3',
      'n2: n3',
      'n3: n1,n2',
    ]);
  });

  it('lead to a server that does not respond only while another still has a route to it', () => {
    expect(cutsOf({ 'n1 n3': 'oneEnd', 'n2 n3': 'ended' }, { model: down(three) })).toEqual(['n2: n3', 'n3: n2']);
    expect(cutsOf({ 'n1 n3': 'ended', 'n2 n3': 'ended' }, { model: down(three) })).toEqual([]);
  });

  it('include one that works in one direction', () => {
    const incidents = incidentsOf({ code: 'routeOneWay', subjects: [], values: { leader: 'n1', followers: ['n2'] } });
    expect(cutsOf({}, { incidents })).toEqual(['n1: n2', 'n2: n1']);
  });
});

describe('damaged replicas', () => {
  const compared = (...lacking: readonly string[]) => {
    const faults = lacking.map(
      (name) => ({ server: serverName(name), kind: 'missing', count: 1, ranges: [[7, 7]] }) as const,
    );
    const comparison: DatedComparison = {
      at: at(0),
      created: null,
      servers: [...model.servers.keys()],
      messages: 9,
      hasMajority: true,
      faults,
    };
    return new Map([[key, comparison]]);
  };

  it('are those that lack what a complete replica has', () => {
    expect(assessed({ comparisons: compared('n2') }).damage.get(key)).toEqual(['n2']);
    expect(assessed({ comparisons: compared('n1', 'n2', 'n3') }).damage.size).toBe(0);
  });
});
