import type { TestCluster } from '#testing/builders.ts';
import { disconnected, reporting, threeServers, withOrders, withTotals } from '#testing/replica-states.ts';
import { ruleTable, type ClusterState, type RuleCase } from '#testing/rule-table.ts';
import { serverName } from '#domain/base/ids.ts';
import { realSettingsKey } from '#domain/base/temporary-settings.ts';
import type { ReportedStream } from '#domain/replies/jsz.ts';
import { replicaRules } from './rules.ts';

const all = ['n1', 'n2', 'n3'];

/** 100 messages a second, of which `n3` lacks `lag`. */
const lagging =
  (lag: (elapsed: number) => number): ClusterState =>
  (ms, elapsed) => {
    const lastSeq = 100_000 + ms / 10;
    return withOrders.changeStream('ORDERS', { lastSeq, positions: { n3: lastSeq - lag(elapsed) } });
  };

const moving = (cluster: TestCluster, position: (elapsed: number) => number) =>
  reporting(cluster.changeStream('ORDERS', { lastSeq: 900 }), (server, { group, state }, _, elapsed) => ({
    state: server === 'n3' ? { ...state, lastSeq: position(elapsed) } : state,
    group: group && {
      ...group,
      desired: { replicas: all.map(serverName), status: 'catchup', description: 'waiting for n3' },
    },
  }));

function withTemporarySettings({ config }: ReportedStream): Partial<ReportedStream> {
  const metadata = { [realSettingsKey]: '{"retention":"interest","discard":"old"}' };
  return { config: config && { ...config, other: { metadata } } };
}

const alternating =
  (cluster: TestCluster): ClusterState =>
  (ms) =>
    cluster.changeStream('ORDERS', { leader: ms % 40_000 < 20_000 ? 'n1' : 'n2' });

const tagged = (tags: Record<string, string>) =>
  Object.entries(tags).reduce((cluster, [name, tag]) => cluster.withServer(name, { tags: [tag] }), withOrders);
const requiring = (cluster: TestCluster, tag: string) =>
  reporting(cluster, (_, { config }) => ({ config: config && { ...config, placementTags: [tag] } }));
const oneZone = tagged({ n1: 'az:a', n2: 'az:a', n3: 'az:a', n4: 'az:b' });
const spread = tagged({ n1: 'az:a', n2: 'az:b', n3: 'az:c', n4: 'az:b' });
const unique = () => ({ uniqueTag: 'az:' });
const reserving = withOrders.withServer('n4').changeStream('ORDERS', { maxBytes: 1e9 });

const leading = (leaderOf: (index: number) => string) =>
  Array.from({ length: 12 }).reduce<TestCluster>(
    (cluster, _, index) => cluster.withStream(`S${index}`, all, { leader: leaderOf(index) }),
    threeServers,
  );
const assets = (cluster: TestCluster, haAssets: number, maxHaAssets: number | null = null) =>
  withTotals(cluster, (server) => ({ haAssets: server === 'n3' ? haAssets : 1, maxHaAssets }));

const cases: readonly RuleCase[] = [
  {
    code: 'replicaBehind',
    severity: 'P3',
    says: /^APP \/ ORDERS is behind on n3 \| .*: 5,000\. .* direct gets: 0\.$/,
    good: lagging(() => 0),
    bad: lagging(() => 5000),
    unknown: withOrders.kill('n3'),
    harmless: {
      'a small lag': lagging(() => 900),
      'a replica that is catching up': lagging((elapsed) => Math.max(0, 50_000 - elapsed / 4)),
    },
  },
  {
    code: 'catchUpStuck',
    severity: 'P2',
    says: /^APP \/ ORDERS is not catching up on n3 \| .* Lag: 40\. .* direct gets: 1\.$/,
    good: withOrders,
    bad: reporting(
      withOrders.changeStream('ORDERS', { positions: { n3: 60 }, rows: { n3: { lag: 40, current: false } } }),
      (_, { config }) => ({
        config: config && { ...config, other: { allow_direct: true } },
      }),
    ),
    unknown: withOrders.kill('n3'),
    harmless: { 'a replica that is behind but stores messages': lagging(() => 900) },
  },
  {
    code: 'replicaCountShort',
    severity: 'P2',
    says: /^APP \/ ORDERS has fewer replicas than configured \| APP \/ ORDERS is configured as R3 and has 2\./,
    good: withOrders,
    bad: withOrders.changeStream('ORDERS', { on: ['n1', 'n2'] }),
    unknown: withOrders.changeStream('ORDERS', { leader: null }),
    harmless: {
      'a dead server': withOrders.kill('n3'),
      'scaling down, while the configuration is not polled': withOrders.changeStream('ORDERS', {
        on: ['n1', 'n2'],
        config: false,
      }),
      'scaling down, seen a minute before the new configuration': (_, elapsed) =>
        withOrders.changeStream('ORDERS', { on: ['n1', 'n2'], replicas: elapsed < 60_000 ? 3 : 2 }),
    },
  },
  {
    code: 'reconfigurationStuck',
    severity: 'P2',
    says: /^A replica change of APP \/ ORDERS is stuck \| .* Not in sync: n3\. Status: waiting for n3$/,
    good: withOrders,
    bad: moving(withOrders, () => 10),
    unknown: withOrders.changeStream('ORDERS', { leader: null }),
    harmless: { 'a slow move': moving(withOrders, (elapsed) => 10 + elapsed / 2000) },
  },
  {
    code: 'temporarySettings',
    severity: 'P2',
    says: /^APP \/ ORDERS still has the temporary settings of a move \| .* back to Interest\.$/,
    good: withOrders,
    bad: reporting(withOrders, (_, stream) => withTemporarySettings(stream)),
    unknown: reporting(withOrders.changeStream('ORDERS', { leader: null }), (_, stream) =>
      withTemporarySettings(stream),
    ),
    harmless: {
      'a move that is still running': reporting(withOrders, (_, stream, ms) => ({
        ...withTemporarySettings(stream),
        group: stream.group && { ...stream.group, desired: { replicas: [], status: String(ms), description: null } },
      })),
    },
  },
  {
    code: 'leaderUnstable',
    severity: 'P3',
    says: /^The leader of APP \/ ORDERS keeps changing \| APP \/ ORDERS had 4 leader changes within 10 min/,
    good: withOrders,
    bad: alternating(withOrders),
    unknown: disconnected,
    clearsWithin: 660_000,
    harmless: {
      'a server that is down': alternating(withOrders.kill('n3')),
      'a restart': alternating(withOrders.restart('n3', 20_000)),
    },
  },
  {
    code: 'replicasInOneZone',
    severity: 'advice',
    says: /^APP \/ ORDERS has all replicas in one zone \| APP \/ ORDERS is on n1, n2, n3, all in az:a/,
    good: spread,
    bad: oneZone,
    unknown: oneZone.kill('n3'),
    clearsWithin: 100_000,
    harmless: {
      'placement tags that choose the zone': requiring(oneZone, 'az:a'),
      'a cluster with one zone': tagged({ n1: 'az:a', n2: 'az:a', n3: 'az:a', n4: 'az:a' }),
    },
  },
  {
    code: 'uniqueTagShared',
    severity: 'P2',
    says: /APP \/ ORDERS is on n1, n2, which share az:a\./,
    good: withTotals(spread, unique),
    bad: withTotals(tagged({ n1: 'az:a', n2: 'az:a', n3: 'az:c', n4: 'az:b' }), unique),
    unknown: withTotals(spread.kill('n2'), unique),
    clearsWithin: 100_000,
    harmless: { 'servers without unique_tag': tagged({ n1: 'az:a', n2: 'az:a', n3: 'az:c', n4: 'az:b' }) },
  },
  {
    code: 'placementUnmet',
    severity: 'P3',
    says: /APP \/ ORDERS is R3 and requires ssd\. Servers that match: 2\.$/,
    good: requiring(tagged({ n1: 'ssd', n2: 'ssd', n3: 'ssd', n4: 'hdd' }), 'ssd'),
    bad: requiring(tagged({ n1: 'ssd', n2: 'ssd', n3: 'hdd', n4: 'hdd' }), 'ssd'),
    unknown: withOrders.kill('n3'),
    clearsWithin: 100_000,
    harmless: {
      'a spare server that matches': requiring(tagged({ n1: 'ssd', n2: 'ssd', n3: 'hdd', n4: 'ssd' }), 'ssd'),
    },
  },
  {
    code: 'noRoomToRebuild',
    severity: 'P3',
    says: /^No spare server has room for APP \/ ORDERS \| .*: n4\.$/,
    good: reserving,
    bad: withTotals(reserving, (server) => (server === 'n4' ? { maxStorage: 5e8 } : {})),
    unknown: reserving.kill('n3'),
    clearsWithin: 100_000,
    harmless: {
      'one of two spare servers': withTotals(reserving.withServer('n5'), (server) =>
        server === 'n4' ? { maxStorage: 5e8 } : {},
      ),
    },
  },
  {
    code: 'leadersUneven',
    severity: 'advice',
    says: 'n1 is the leader of too many streams | n1 is the leader of 12 replicated streams. An even share would be 4.',
    good: leading((index) => `n${1 + (index % 3)}`),
    bad: leading(() => 'n1'),
    unknown: leading(() => 'n1').kill('n3'),
    harmless: { 'a small surplus': leading((index) => `n${1 + (index % 2)}`) },
  },
  {
    code: 'haAssetsMany',
    severity: 'advice',
    says: 'n3 runs many Raft groups | n3 holds 1,200 replicated streams and consumers.',
    good: threeServers,
    bad: assets(threeServers, 1201),
    unknown: threeServers.kill('n3'),
  },
  {
    code: 'haAssetLimit',
    severity: 'P3',
    says: 'n3 has reached max_ha_assets | Replicated streams and consumers on n3: 50. Limit: 50.',
    good: threeServers,
    bad: assets(threeServers, 51, 50),
    unknown: threeServers.kill('n3'),
    harmless: { 'room for one more': assets(threeServers, 50, 50) },
  },
];

ruleTable(cases, replicaRules);
