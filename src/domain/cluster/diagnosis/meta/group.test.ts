import { describe, expect, it } from 'vitest';
import { aCluster, at, clockSkew, peerRow, type TestCluster } from '#testing/builders.ts';
import { ruleTable, Watch, type ClusterState, type RuleCase } from '#testing/rule-table.ts';
import { serverName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { MetaFacts } from '#domain/replies/raft.ts';
import { metaRules } from './rules.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const five = three.withServers('n4', 'n5');
const disconnected: ClusterState = (ms) => ({ observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }] });
const leaderless = three.withMetaLeader(null);

type Views = Readonly<Record<string, Partial<MetaFacts> | null>>;

/** A cluster in which some servers report something else about the meta group. `null`: they are in none. */
function reporting(cluster: TestCluster, viewsAt: Views | ((ms: number, elapsed: number) => Views)): ClusterState {
  return (ms, elapsed) => {
    const views = typeof viewsAt === 'function' ? viewsAt(ms, elapsed) : viewsAt;
    const change = <Reply extends { server: { name: string }; meta: MetaFacts | null }>(reply: Reply): Reply => {
      const view = views[reply.server.name];
      return view === undefined ? reply : { ...reply, meta: view && reply.meta && { ...reply.meta, ...view } };
    };
    const observations = cluster.poll(ms).map((one): Observation => {
      if (one.kind === 'statsz') return { ...one, reply: change(one.reply) };
      return one.kind === 'placement' ? { ...one, reply: change(one.reply) } : one;
    });
    return { observations };
  };
}

const n3 = serverName('n3');
const leadsAlone = { leader: n3, replicas: [peerRow('n1', { active: 60_000 }), peerRow('n2', { active: 60_000 })] };
const rescued = reporting(three.kill('n2', 'n3'), { n1: { rescue: true, quorumNeeded: 1 } });
const leaderAt = (ms: number, every: number) => `n${(Math.floor(ms / every) % 3) + 1}`;
const queued = (pendingRequests: number) => reporting(three, { n1: { pendingRequests } });

const snapshot = (lastDuration: number, age = 1000, pendingBytes = 0) =>
  reporting(three, (ms) => ({
    n1: { snapshot: { lastDuration, lastTime: serverMs(at(ms - age) + clockSkew), pendingBytes, pendingEntries: 9 } },
  }));

function dropped(server: string, ms: number, count = 20): Observation {
  const advisory = { kind: 'apiLimitReached', id: `${server}${ms}`, time: null, server: serverName(server) } as const;
  return { kind: 'advisory', at: at(ms), advisory: { ...advisory, dropped: count } };
}

/** The servers restart in turn, one every 20 s. Each hands over its leadership first. */
function rollingRestart(ms: number, elapsed: number): TestCluster {
  const step = Math.floor(elapsed / 20_000);
  const nameOf = (index: number) => `n${(index % 3) + 1}`;
  const done = Array.from({ length: step }, (_, index) => index);
  const cluster = done.reduce((all, index) => all.restart(nameOf(index), ms - elapsed + index * 20_000), three);
  return cluster.withMetaLeader(nameOf(step + 1));
}

const cases: readonly RuleCase[] = [
  {
    code: 'metaLeaderless',
    severity: 'P1',
    says: 'The meta group has no leader | 3/3 peers up, 2 needed. Last leader: n1.',
    good: three,
    bad: leaderless,
    unknown: disconnected,
    harmless: {
      'a hand-over': (_, elapsed) => (elapsed < 4000 ? leaderless : three.withMetaLeader('n2')),
      'a lost quorum, which is another finding': three.kill('n2', 'n3'),
    },
  },
  {
    code: 'metaNoQuorum',
    severity: 'P1',
    says: 'The meta group has lost quorum | 2/5 peers up, 3 needed. Missing: n2, n3, n4.',
    good: five,
    bad: five.kill('n2', 'n3', 'n4'),
    unknown: disconnected,
    harmless: { 'three of five': five.kill('n4', 'n5') },
  },
  {
    code: 'metaOneShort',
    severity: 'P2',
    says: 'The meta group has no fault tolerance left | 3/5 peers up, 3 needed. Missing: n2, n3.',
    good: five,
    bad: five.kill('n2', 'n3'),
    unknown: disconnected,
    harmless: { 'four of five': five.kill('n5'), 'two of five': five.kill('n3', 'n4', 'n5') },
  },
  {
    code: 'metaRescue',
    severity: 'P1',
    says: 'The meta group is running without a majority | A rescue has lowered its quorum to 1 of 3 peers. 1/3 peers up.',
    good: three,
    bad: rescued,
    unknown: disconnected,
  },
  {
    code: 'metaSplit',
    severity: 'P1',
    says: 'The servers follow different meta leaders: n1, n3 | Servers and the leader that they report: n1 + n2 → n1, n3 → n3.',
    good: three,
    bad: reporting(three, { n3: leadsAlone }),
    unknown: three.kill('n3'),
    harmless: {
      'a former leader that takes 12 s to notice': reporting(three, (_, elapsed) =>
        elapsed < 12_000 ? { n3: leadsAlone } : {},
      ),
      'a server that knows no leader': reporting(three, { n3: { leader: null } }),
      'a server that has just restarted': reporting(three.restart('n3', 19_000), { n3: { leader: serverName('n2') } }),
      'another domain': three.withServer('l1', { domain: 'EDGE' }),
    },
  },
  {
    code: 'metaDomainShared',
    when: 'two meta groups',
    severity: 'P2',
    says: /^Separate JetStream systems use the same domain \| .*: n1, n3\.$/,
    good: three,
    bad: reporting(three.withMembers(['n1', 'n2']), { n3: { leader: n3, replicas: [], size: 1 } }),
    unknown: (ms) => ({ observations: three.kill('n3').poll(ms) }),
  },
  {
    code: 'metaDomainShared',
    when: 'a standalone leaf node',
    severity: 'P2',
    says: /: l1, n1\.$/,
    good: three,
    bad: reporting(three.withServer('l1').withMembers(['n1', 'n2', 'n3']), { l1: null }),
    repaired: reporting(three.withServer('l1', { domain: 'EDGE' }), { l1: null }),
    unknown: disconnected,
    harmless: {
      'one without JetStream': three.withServer('l1', { jetstream: false }),
      'a peer whose JetStream is still starting': reporting(three, { n3: null }),
    },
  },
  {
    code: 'metaLeaderUnstable',
    severity: 'P2',
    says: 'The meta leader keeps changing | Changes within 10 min, apart from those at a shutdown: 5. Leaders: n1, n2, n3.',
    good: three,
    bad: (_, elapsed) => three.withMetaLeader(leaderAt(elapsed + 110_000, 110_000)),
    unknown: leaderless,
    harmless: {
      'rolling restarts': rollingRestart,
      'a change every three minutes': (ms) => three.withMetaLeader(leaderAt(ms, 180_000)),
    },
    clearsWithin: 520_000,
  },
  {
    code: 'metaPeerGone',
    severity: 'P2',
    says: 'Meta peer n3 has been missing for a long time | It still counts as one of 3 peers, of which 2 are needed.',
    good: three,
    bad: three.kill('n3'),
    repaired: three.kill('n3').withMembers(['n1', 'n2']),
    unknown: disconnected,
    harmless: { 'a server that its leader sees': three.kill('n3').withMetaRow('n3', { active: 300 }) },
  },
  {
    code: 'metaPeerBehind',
    severity: 'P2',
    says: 'n3 is behind the meta leader | Raft log entries that it lacks, according to n1: 150.',
    good: three,
    bad: three.withMetaRow('n3', { lag: 150, current: false }),
    unknown: three.kill('n3').withMetaRow('n3', { lag: 150 }),
    harmless: { 'a few entries in flight': three.withMetaRow('n3', { lag: 20, current: false }) },
  },
  {
    code: 'metaNotPeer',
    severity: 'P2',
    says: 'n5 runs JetStream outside the meta group | Meta leader n1 does not list it as a peer.',
    good: five,
    bad: five.withMembers(['n1', 'n2', 'n3', 'n4']),
    unknown: five.withMetaLeader(null),
    harmless: {
      'a server that joins': (_, elapsed) => (elapsed < 20_000 ? five.withMembers(['n1', 'n2', 'n3', 'n4']) : five),
      'a server without JetStream': five.withServer('core', { jetstream: false }),
    },
  },
  {
    code: 'metaSizeWrong',
    severity: 'P2',
    says: /^The size .* \| The leader counts with a size of 5 and a quorum of 3\. Peers that it lists: 3\.$/,
    good: three,
    bad: reporting(three, { n1: { size: 5 } }),
    unknown: leaderless,
  },
  {
    code: 'metaSnapshotSlow',
    severity: 'P3',
    says: 'Snapshots of the meta group are slow | The last one on n1 took 6.0 s.',
    good: snapshot(40),
    bad: snapshot(6000),
    unknown: leaderless,
    harmless: { 'one an hour ago': snapshot(6000, 3_600_000) },
  },
  {
    code: 'metaLogLarge',
    severity: 'P3',
    says: /^The log of the meta group has grown large \| Size on n1 .*: 100 MiB\. Entries: 9\.$/,
    good: snapshot(40),
    bad: snapshot(40, 1000, 100 * 2 ** 20),
    unknown: leaderless,
  },
  ...(
    [
      [200, 'P3'],
      [2000, 'P2'],
      [6000, 'P1'],
    ] as const
  ).map(([pending, severity]) => ({
    code: 'apiQueueLong' as const,
    when: severity,
    severity,
    says: /^JetStream API requests are queuing up on n1 \| Requests waiting on n1: [\d,]+\.$/,
    good: three,
    bad: queued(pending),
    unknown: three.kill('n1'),
    harmless: {
      'a burst': reporting(three, (_, elapsed) => ({ n1: { pendingRequests: elapsed < 8000 ? pending : 0 } })),
    },
  })),
  {
    code: 'apiLimitReached',
    severity: 'P1',
    says: /^2 servers dropped JetStream API requests \| The queue on n3 last .*\. Requests dropped then: 20\.$/,
    good: three,
    bad: (ms) => ({ observations: [...three.poll(ms), dropped('n3', ms + 9), dropped('n2', ms, 10)] }),
    unknown: disconnected,
    clearsWithin: 310_000,
  },
];

ruleTable(cases, metaRules);

describe('the meta group', () => {
  const after = (state: ClusterState, duration: number, before = three) =>
    new Watch().keep(before, 2000).keep(state, duration);

  it('has no finding for 5 s without a leader, then one of P2, and of P1 after 15 s', () => {
    const severities = [6000, 8000, 16_000, 18_000].map((ms) => after(leaderless, ms).find('metaLeaderless')?.severity);
    expect(severities).toEqual([undefined, 'P2', 'P2', 'P1']);
    expect(after(leaderless, 8000).find('metaLeaderless')?.firstSeen).toBe(at(2020));
  });

  it('blames an election on the leader that died', () => {
    expect(after(three.kill('n1'), 10_000).find('metaLeaderless')?.causedBy).toContain('serverDown:n1');
  });

  it('says how many peers must return', () => {
    expect(after(five.kill('n2', 'n3', 'n4'), 4000, five).find('metaNoQuorum')?.values['short']).toBe(1);
  });

  it('is not one short with one or two peers that all respond, or during a rescue', () => {
    for (const cluster of [aCluster().withServers('a', 'b'), aCluster().withServers('a')])
      expect(after(cluster, 10_000, cluster).replay.findings).toEqual([]);
    expect(after(rescued, 10_000).find('metaOneShort')).toBeUndefined();
  });

  it('is judged separately for each domain', () => {
    const both = three.withServer('l1', { domain: 'EDGE' }).withServer('l2', { domain: 'EDGE' });
    const watch = after(both.kill('l2'), 6000, both);
    expect(watch.find('metaNoQuorum')).toMatchObject({ id: 'metaNoQuorum:EDGE', values: { servers: ['l2'] } });
    expect(watch.find('metaOneShort')).toBeUndefined();
  });

  it('has a peer that is gone at once if its leader has not seen it for an hour', () => {
    const renamed = three.withMembers(['n1', 'n2', 'n3', 'old']).withMetaRow('old', { active: 3_600_000 });
    expect(after(renamed, 20_000, renamed).find('metaPeerGone')?.values['peer']).toBe('old');
  });

  it('has a peer that is gone after 15 min if nothing is known about it', () => {
    const nameless = three.withMembers(['n1', 'n2', 'n3', 'old']).withMetaRow('old', { name: null, active: null });
    const watch = after(nameless, 880_000, nameless);
    expect(watch.find('metaPeerGone')).toBeUndefined();
    expect(watch.keep(nameless, 40_000).find('metaPeerGone')).toBeDefined();
  });

  it('keeps the finding about dropped requests for five minutes', () => {
    const watch = after((ms) => ({ observations: [...three.poll(ms), dropped('n3', ms)] }), 2000).keep(three, 296_000);
    expect(watch.find('apiLimitReached')).toMatchObject({ phase: 'open', firstSeen: at(2000) });
  });
});
