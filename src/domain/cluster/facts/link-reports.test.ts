import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { TestTopology } from '#testing/topology.ts';
import { accountId, serverId, serverName } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { RouteFacts } from '#domain/replies/servers.ts';
import { emptyFacts, type ClusterFacts } from './facts.ts';
import { routePeersOf } from './link-reports.ts';
import { observe } from './observe.ts';

const n1 = serverName('n1');
const fold = (...observations: readonly Observation[]): ClusterFacts => observations.reduce(observe, emptyFacts());
const pair = new TestTopology().mesh('C1', ['n1', 'n2']);
const apart = pair.link('n1', 'n2', { seenBy: 'nobody' }).server('n1', { said: 5 });

function route(change: Partial<RouteFacts> = {}): RouteFacts {
  return {
    remoteId: serverId('N2'),
    remote: serverName('n2'),
    rtt: 1,
    pendingBytes: 0,
    inMessages: 0,
    outMessages: 0,
    account: null,
    compression: null,
    ...change,
  };
}

describe('the connections to one peer', () => {
  it('are combined into one sighting, covering the pool and per-account routes', () => {
    const rows = [route({ rtt: 3 }), route(), route({ rtt: 2 }), route({ account: accountId('SYS'), rtt: null })];
    expect(routePeersOf(rows)).toEqual([
      {
        remoteId: 'N2',
        remote: 'n2',
        pool: 3,
        accounts: ['SYS'],
        rtts: [1, 2, 3],
        pendingBytes: 0,
        compression: null,
      },
    ]);
  });

  it('sum their pending bytes exactly', () => {
    const huge = 2n ** 60n;
    expect(routePeersOf([route({ pendingBytes: huge }), route({ pendingBytes: 7 })])[0]?.pendingBytes).toBe(huge + 7n);
  });

  it('are grouped by id, so a restarted server is a different peer', () => {
    const both = routePeersOf([route({ remoteId: serverId('N3') }), route()]);
    expect(both.map(({ remoteId }) => remoteId)).toEqual(['N2', 'N3']);
  });

  it('take the name and compression from whichever connection reports them', () => {
    const rows = [route({ remote: null }), route({ compression: 's2_fast' })];
    expect(routePeersOf(rows)).toMatchObject([{ remote: 'n2', compression: 's2_fast' }]);
  });
});

describe("a server's report on its links", () => {
  it('is the newest one, in any order of arrival', () => {
    const [older, newer] = [pair.words(), apart.words()];
    for (const order of [
      [...older, ...newer],
      [...newer, ...older],
    ])
      expect(fold(...order).links.routes.get(n1)).toMatchObject({ stamp: { at: at(5) }, value: [] });
  });

  it('is a sign of life and identifies the server', () => {
    expect(fold(...apart.words()).servers.get(n1)).toMatchObject({ receivedAt: at(5), info: { cluster: 'C1' } });
  });

  it('maps ids to names permanently, since 2.9 does not report peer names', () => {
    const old = pair.server('n1', { names: false });
    const { names, routes } = fold(...old.words()).links;
    expect(routes.get(n1)?.value).toMatchObject([{ remote: null, remoteId: 'n2-run1' }]);
    expect(names.get(serverId('n2-run1'))).toBe('n2');
  });

  it('changes nothing when repeated', () => {
    const once = fold(...pair.words());
    expect(fold(...pair.words(), ...pair.words()).links).toEqual(once.links);
    expect(pair.words().reduce(observe, once).links).toBe(once.links);
  });
});
