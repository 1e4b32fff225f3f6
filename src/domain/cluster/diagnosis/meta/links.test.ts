import { describe, expect, it } from 'vitest';
import { aCluster, at, type TestCluster } from '#testing/builders.ts';
import { ruleTable, Watch, type ClusterState, type PolledMoment, type RuleCase } from '#testing/rule-table.ts';
import { TestTopology } from '#testing/topology.ts';
import type { VarzReply } from '#domain/replies/servers.ts';
import { groupByCause } from '#domain/cluster/diagnosis/causes.ts';
import { metaRules } from './rules.ts';

const names = ['n1', 'n2', 'n3'];
const three = aCluster().withServers(...names);
const mesh = new TestTopology().mesh('C1', names);
const cut = (a: string, b: string) => mesh.link(a, b, { seenBy: 'nobody' });
const disconnected: ClusterState = (ms) => ({ observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }] });

type Polls = (ms: number, elapsed: number) => PolledMoment;

/** The links are polled every `period` ms. */
function linked(
  cluster: TestCluster,
  links: TestTopology | ((ms: number, elapsed: number) => TestTopology),
  period = 6000,
): Polls {
  return (ms, elapsed) => {
    const polled =
      ms % period === 0 ? (typeof links === 'function' ? links(ms, elapsed) : links).poll(cluster, ms + 30) : [];
    return { observations: [...cluster.poll(ms), ...polled] };
  };
}
const calmly = (cluster: TestCluster, links: TestTopology) => linked(cluster, links, 60_000);

/** Conclave is connected to n1, and so does not reach n2. */
const cutOffFromN2 = (cluster: TestCluster) =>
  linked(cluster.kill('n2'), (ms) => cut('n1', 'n2').link('n2', 'n3', { inMessages: ms }), 2000);

const both = aCluster().withServers('n1', 'n2').withServer('m1', { cluster: 'C2' });
const apart = new TestTopology().mesh('C1', ['n1', 'n2'], { gateway: 'C1' }).with('C2', ['m1'], { gateway: 'C2' });
const joined = apart.join('gateway', 'n1', 'm1').join('gateway', 'n2', 'm1').join('gateway', 'm1', 'n1');
const withLeaf = (hub: string) => mesh.join('leaf', 'shop', hub);
const expectsLeafs =
  (state: Polls): Polls =>
  (ms, elapsed) => ({
    ...state(ms, elapsed),
    sources: { thresholds: { 'leaf-expected-after': 0 } },
  });

const withRemote =
  (state: Polls): Polls =>
  (ms, elapsed) => {
    const remotes = [{ account: 'SYS', addresses: ['hub:7422'] }];
    const value = [{ server: three.info('n1', ms), remotes, meta: null } as unknown as VarzReply];
    return { ...state(ms, elapsed), sources: { varz: { asOf: at(ms), value } } };
  };

const namingC2 =
  (state: Polls): Polls =>
  (ms, elapsed) => {
    const value = [{ server: both.info('n1', ms), gateways: ['C2'], meta: null } as unknown as VarzReply];
    return { ...state(ms, elapsed), sources: { varz: { asOf: at(ms), value } } };
  };
const onlyC1 = aCluster().withServers('n1', 'n2');
const alone = new TestTopology().mesh('C1', ['n1', 'n2'], { gateway: 'C1' });

const cases: readonly RuleCase[] = [
  {
    code: 'routeMissing',
    when: 'between followers',
    severity: 'P2',
    says: 'Running servers have no route to each other: n2 – n3 | Routes missing in cluster C1: 1.',
    good: linked(three, mesh),
    bad: linked(three, cut('n2', 'n3')),
    unknown: linked(three.kill('n3'), cut('n2', 'n3').link('n1', 'n3', { seenBy: 'nobody' })),
    harmless: {
      'one poll without it': linked(three, (_, elapsed) => (elapsed < 6000 ? cut('n2', 'n3') : mesh)),
      'a server that is starting': linked(three.changeServer('n3', { started: 20_000 }), (_, elapsed) =>
        elapsed < 25_000 ? cut('n2', 'n3') : mesh,
      ),
      'a frozen server that only one peer has given up': linked(three.kill('n3'), cut('n2', 'n3')),
    },
  },
  {
    code: 'routeMissing',
    when: 'at the meta leader, and listed by one end',
    severity: 'P1',
    says: /: n1 – n2 \|/,
    good: linked(three, mesh),
    bad: linked(three, mesh.link('n1', 'n2', { seenBy: 'to' })),
    unknown: disconnected,
  },
  {
    code: 'routeMissing',
    when: "between a stream's leader and its follower",
    severity: 'P1',
    says: /: n2 – n3 \|/,
    good: linked(three, mesh),
    bad: linked(three.withStream('S', ['n2', 'n3', 'n1']), cut('n2', 'n3')),
    unknown: disconnected,
  },
  {
    code: 'routeMissing',
    when: "at Conclave's own server",
    severity: 'P1',
    says: /: n1 – n2 \|/,
    good: linked(three, mesh),
    bad: cutOffFromN2(three),
    unknown: disconnected,
  },
  {
    code: 'routeOneWay',
    severity: 'P1',
    says: 'Meta leader n1 receives nothing from n3 | Peers that still follow n1, but that it has not seen for more than 10 s: n3.',
    good: three,
    bad: three.withMetaRow('n3', { active: 12_000, current: false }),
    unknown: three.withMetaLeader(null),
    harmless: {
      'a dead server': three.kill('n3'),
      'a server that has just started': (_, elapsed) =>
        three.restart('n3', 20_000).withMetaRow('n3', { active: elapsed < 25_000 ? 60_000 : 300 }),
    },
  },
  {
    code: 'routeSlow',
    when: 'an outlier',
    severity: 'P3',
    says: 'Slow route: n2 – n3 | The round-trip time of n2 – n3 is 45 ms.',
    good: calmly(three, mesh),
    bad: calmly(three, mesh.link('n2', 'n3', { rtt: 45 })),
    unknown: three,
    harmless: {
      'one below the threshold': calmly(three, mesh.link('n2', 'n3', { rtt: 12 })),
      'servers that are all far apart': calmly(
        three,
        mesh.link('n1', 'n2', { rtt: 40 }).link('n1', 'n3', { rtt: 50 }).link('n2', 'n3', { rtt: 45 }),
      ),
      'an old measurement by 2.9': calmly(
        three.changeServer('n3', { version: '2.9.25' }),
        mesh.link('n2', 'n3', { rtt: 45 }),
      ),
    },
    clearsWithin: 100_000,
  },
  {
    code: 'routeSlow',
    when: 'very slow',
    severity: 'P2',
    says: /is 300 ms\.$/,
    good: calmly(three, mesh),
    bad: calmly(three, mesh.link('n2', 'n3', { rtt: 300 })),
    unknown: disconnected,
    clearsWithin: 100_000,
  },
  {
    code: 'linkCongested',
    severity: 'P2',
    says: 'Data is piling up between servers: n1 – n2 | 16.0 MiB pending on n1 – n2.',
    good: calmly(three, mesh),
    bad: calmly(three, mesh.link('n1', 'n2', { pendingBytes: 2 ** 21 })),
    unknown: disconnected,
    harmless: {
      'a burst': linked(three, (ms) => mesh.link('n1', 'n2', { pendingBytes: ms === 60_000 ? 2 ** 21 : 0 }), 60_000),
    },
    clearsWithin: 100_000,
  },
  {
    code: 'gatewayMissing',
    when: 'from one server',
    severity: 'P2',
    says: 'No gateway from n2 to cluster C2 | Servers without a gateway to it: n2. Servers with one: 1.',
    good: calmly(both, joined),
    bad: calmly(both, joined.link('n2', 'm1', { seenBy: 'nobody' })),
    unknown: disconnected,
    clearsWithin: 100_000,
  },
  {
    code: 'gatewayMissing',
    when: 'to a cluster that is in no report any more',
    severity: 'P2',
    says: 'No gateway from 2 servers to cluster C2 | Servers without a gateway to it: n1, n2. Servers with one: 0.',
    good: calmly(both, joined),
    bad: calmly(both.kill('m1'), apart),
    unknown: disconnected,
    clearsWithin: 100_000,
  },
  {
    code: 'gatewayMissing',
    when: 'to a configured cluster that was never reached',
    severity: 'P2',
    says: 'No gateway from 2 servers to cluster C2 | Servers without a gateway to it: n1, n2. Servers with one: 0.',
    good: calmly(onlyC1, alone),
    bad: namingC2(calmly(onlyC1, alone)),
    repaired: namingC2(calmly(both, joined)),
    unknown: disconnected,
    harmless: { 'one that is reached': namingC2(calmly(both, joined)) },
    clearsWithin: 100_000,
  },
  {
    code: 'leafMissing',
    severity: 'P2',
    says: 'Leaf node disconnected: shop | Leaf nodes that no server lists any more: 1. Last connected to n2.',
    good: expectsLeafs(calmly(three, withLeaf('n2'))),
    bad: expectsLeafs(calmly(three, mesh)),
    unknown: expectsLeafs(calmly(three.kill('n2'), mesh)),
    harmless: {
      'one that has moved to another hub': expectsLeafs(calmly(three, withLeaf('n3'))),
      'one that is back under a new name': expectsLeafs(calmly(three, mesh.join('leaf', 'shop-7f9c', 'n1'))),
      'one that was connected only briefly': calmly(three, mesh),
    },
    clearsWithin: 100_000,
  },
  {
    code: 'leafRemoteDown',
    severity: 'P2',
    says: 'n1 has not reached its hub | Leaf node remotes connected: 0 of 1. Not connected: hub:7422, for the accounts SYS.',
    good: withRemote(calmly(three, mesh.join('leaf', 'n1', 'hub'))),
    bad: withRemote(calmly(three, mesh)),
    unknown: withRemote(calmly(three.kill('n1').withMetaLeader('n2'), mesh)),
    harmless: { 'a server without remotes': calmly(three, mesh) },
    clearsWithin: 100_000,
  },
];

ruleTable(cases, metaRules);

describe('a broken route', () => {
  const streams = three.withStream('A', ['n1', 'n2', 'n3']).withStream('B', ['n3', 'n1', 'n2']).withStream('C', ['n2']);
  const lost = { active: 20_000, current: false, lag: 5000 };
  const seenFromN3 = streams
    .withMetaRow('n2', lost)
    .changeStream('A', { rows: { n2: lost }, lastSeq: 9000, positions: { n2: 100 } });

  it.each<[string, ClusterState]>([
    ['Conclave is connected to one end', cutOffFromN2(streams.changeStream('A', { rows: { n2: lost } }))],
    ['both ends respond', linked(seenFromN3, cut('n1', 'n2'))],
  ])('is one incident that names its servers if %s', (_, state) => {
    const { findings } = new Watch().keep(linked(streams, mesh), 20_000).keep(state, 400_000).replay;
    expect(findings.length).toBeGreaterThan(1);
    expect(groupByCause(findings, []).map(({ cause }) => cause)).toMatchObject([
      { code: 'routeMissing', subjects: [{ name: 'n1' }, { name: 'n2' }] },
    ]);
  });
});

describe('a leaf node that does not return', () => {
  it('is not replaced by a new one of another account', () => {
    const other = mesh.join('leaf', 'lab', 'n1', { accounts: ['LAB'] });
    const watch = new Watch().keep(expectsLeafs(linked(three, withLeaf('n2'))), 20_000);
    expect(watch.keep(expectsLeafs(linked(three, other)), 40_000).find('leafMissing')?.values['leafs']).toEqual([
      'shop',
    ]);
  });

  it('does not keep the finding about another while its own hub is silent', () => {
    const lab = (links: TestTopology) => links.join('leaf', 'lab', 'n1', { accounts: ['LAB'] });
    const watch = new Watch().keep(expectsLeafs(linked(three, lab(withLeaf('n2')))), 20_000);
    watch.keep(expectsLeafs(linked(three.kill('n2'), mesh)), 60_000);
    expect(watch.find('leafMissing')?.values['leafs']).toEqual(['lab']);
    expect(watch.keep(expectsLeafs(linked(three.kill('n2'), lab(mesh))), 60_000).find('leafMissing')).toBeUndefined();
  });

  it.each([
    ['responds', three],
    ['is silent', three.kill('n2')],
  ])('is forgotten if its hub %s', (_, later) => {
    const sources = { thresholds: { 'leaf-expected-after': 0, 'link-forgotten-after': 100_000 } };
    const state =
      (links: TestTopology, cluster = three) =>
      (ms: number) => ({
        observations: [...cluster.poll(ms), ...links.poll(cluster, ms + 30)],
        sources,
      });
    const watch = new Watch().keep(state(withLeaf('n2')), 20_000).keep(state(mesh), 60_000);
    expect(watch.find('leafMissing')).toBeDefined();
    expect(watch.keep(state(mesh, later), 80_000).find('leafMissing')).toBeUndefined();
  });
});
