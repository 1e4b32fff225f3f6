import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { changed, evacuationOf } from '#testing/evacuate.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import type { EvacuationCluster } from './evacuation.ts';
import { evacuation } from './plan.ts';

const { cluster } = evacuationOf(
  aCluster().withServers('n2', 'n1', 'n3', 'n4').withStream('S', ['n2', 'n3', 'n4'], { config: true }),
);
const remains = (of: EvacuationCluster) => evacuation(of, serverName('n1'), domainName(''), null).remains;
const n1 = cluster.servers.find(({ name }) => name === serverName('n1'))!;

describe('stopping a server', () => {
  it('is empty when it holds nothing and leads nothing', () => {
    expect(remains(cluster)).toEqual({ kind: 'nothing' });
  });

  it('is not empty while it is the meta leader, or counts a replica or consumer that no other server knows of', () => {
    expect(remains(changed(cluster, { n1: { metaRole: 'leader' } }))).toMatchObject({ kind: 'left', leadsMeta: true });
    const totals = (change: object) => changed(cluster, { n1: { totals: { ...n1.totals!, ...change } } });
    expect(remains(totals({ consumers: 2 }))).toMatchObject({ kind: 'left', consumers: 2 });
    expect(remains(totals({ streams: 1 }))).toMatchObject({ kind: 'left', replicas: 1 });
    expect(remains(changed(cluster, { n1: { leads: 1 } }))).toMatchObject({ kind: 'left', leads: 1 });
  });

  it.each([
    ['it is not responding', changed(cluster, { n1: { presence: { kind: 'neverHeard' } } })],
    ['it has not reported its replicas', changed(cluster, { n1: { replicaCount: null } })],
    ['its totals are not known', changed(cluster, { n1: { totals: null } })],
    ['no server reports a meta leader', changed(cluster, { n1: { metaRole: 'unknown' } })],
    ['the link is down', { ...cluster, link: 'reconnecting' as const }],
  ])('has unknown contents when %s', (_, of) => {
    expect(remains(of)).toEqual({ kind: 'notKnown' });
  });
});
