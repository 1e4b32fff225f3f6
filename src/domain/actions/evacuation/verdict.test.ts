import { describe, expect, it } from 'vitest';
import { aCluster } from '../../../testing/builders';
import { changed, evacuationOf } from '../../../testing/evacuate';
import { domainName, serverName } from '../../base/ids';
import type { EvacuationCluster } from './evacuation';
import { evacuation } from './plan';

const { cluster } = evacuationOf(
  aCluster().withServers('n2', 'n1', 'n3', 'n4').withStream('S', ['n2', 'n3', 'n4'], { config: true }),
);
const verdict = (of: EvacuationCluster) => evacuation(of, serverName('n1'), domainName(''), null).verdict;
const n1 = cluster.servers.find(({ name }) => name === serverName('n1'))!;

describe('stopping a server', () => {
  it('is safe when it holds nothing and leads nothing', () => {
    expect(verdict(cluster)).toEqual({ kind: 'safe' });
  });

  it('is not safe while it is the meta leader, or counts a replica or consumer that no other server knows of', () => {
    expect(verdict(changed(cluster, { n1: { metaRole: 'leader' } }))).toMatchObject({ kind: 'left', leadsMeta: true });
    const totals = (change: object) => changed(cluster, { n1: { totals: { ...n1.totals!, ...change } } });
    expect(verdict(totals({ consumers: 2 }))).toMatchObject({ kind: 'left', consumers: 2 });
    expect(verdict(totals({ streams: 1 }))).toMatchObject({ kind: 'left', replicas: 1 });
    expect(verdict(changed(cluster, { n1: { leads: 1 } }))).toMatchObject({ kind: 'left', leads: 1 });
  });

  it.each([
    ['it is not responding', changed(cluster, { n1: { presence: { kind: 'neverHeard' } } })],
    ['it has not reported its replicas', changed(cluster, { n1: { replicaCount: null } })],
    ['its totals are not known', changed(cluster, { n1: { totals: null } })],
    ['no server reports a meta leader', changed(cluster, { n1: { metaRole: 'unknown' } })],
    ['the link is down', { ...cluster, link: 'reconnecting' as const }],
  ])('is of unknown safety when %s', (_, of) => {
    expect(verdict(of)).toEqual({ kind: 'notKnown' });
  });
});
