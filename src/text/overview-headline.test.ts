import { beforeAll, describe, expect, it, test } from 'vitest';
import { accountId, domainName, peerId, serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { tenantFacts } from '#domain/cluster/facts/tenant-facts.ts';
import { emptyInventory } from '#domain/cluster/inventory/inventory.ts';
import type { Summary } from '#domain/cluster/model/summary.ts';
import type { Leadership } from '#domain/cluster/raft/leadership.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import { aCluster, at, live } from '#testing/builders.ts';
import { englishTranslator } from '#testing/messages.ts';
import { fixtureNames, fixtureNow, modelFixture } from '#testing/model-fixtures.ts';
import { fc, test as property } from '#testing/property.ts';
import { fold } from '#testing/replay.ts';
import type { Translate } from '#ui/translate.ts';
import { overviewHeadline, type OverviewHeadlineInput } from './overview-headline.ts';

let t: Translate;
beforeAll(async () => {
  t = await englishTranslator();
});

const now = localMs(1_700_000_100_000);
const n = (...names: readonly string[]) => names.map(serverName);
const unresponsive = (...entries: readonly (readonly [string, number | null])[]) =>
  entries.map(([server, ago]) => ({ server: serverName(server), since: ago === null ? null : localMs(now - ago) }));
const single = (...entries: readonly (readonly [string, number])[]) =>
  entries.map(([server, streams]) => ({ server: serverName(server), streams }));
const losses = (...entries: readonly (readonly [string, number])[]) =>
  entries.map(([server, stops]) => ({ server: serverName(server), stops }));

const quiet: Summary = {
  mark: 'ok',
  unresponsive: [],
  leaving: [],
  unnamedPeers: [],
  unknownServers: [],
  connections: null,
  servers: 5,
  alone: [],
  streams: 34,
  buckets: { keyValue: 0, objects: 0 },
  surviveOne: 26,
  replicated: 26,
  uncertain: 0,
  single: single(['n4', 5], ['n1', 3]),
  unreachable: 0,
  stranded: 0,
  unknown: 0,
  noQuorum: 0,
  electing: 0,
  leaderless: 0,
  underReplicated: 0,
  consumers: 0,
  reading: null,
  readingConsumers: null,
  nextLoss: [],
  metaNextLoss: [],
  resilience: { responding: 5, survives: 1, metas: [], single: 8, zones: [], metasNotKnown: 0 },
  unseenAccounts: [],
};

const quorum: Quorum = { have: 5, need: 3, of: 5 };
const led: Leadership = { kind: 'led', by: serverName('n1'), since: null };
const group = (leadership: Leadership, have: number | null = 5, domain = '') => ({
  domain: domainName(domain),
  leadership,
  quorum: { ...quorum, have },
});

/** The mark that goes with these counts, unless a test sets its own. */
function markOf({ unreachable, noQuorum, unresponsive: gone }: Summary): Summary['mark'] {
  return unreachable + noQuorum > 0 ? 'crit' : gone.length > 0 ? 'warn' : 'ok';
}

function reported(summary: Partial<Summary>, rest: Partial<OverviewHeadlineInput> = {}): string {
  const input: OverviewHeadlineInput = {
    summary: { ...quiet, mark: markOf({ ...quiet, ...summary }), ...summary },
    metas: [group(led)],
    accounts: [{ id: accountId('ACC123'), name: 'ORDERS' }],
    problems: { count: 0, worst: null, setAside: 0 },
    stale: null,
    now,
    ...rest,
  };
  const { verdict, reason, rest: more } = overviewHeadline(t, input);
  const head = `${verdict}. ${reason}`;
  return more === '' ? head : `${head} | ${more}`;
}

const healthy = 'Healthy. 5/5 servers responding, 34/34 streams available.';
const good = 'All 26 replicated streams tolerate any one server failure.';
const stillGood = 'All 26 replicated streams tolerate one more server failure.';
const noSingles = { single: [] } as const;

it('reports a missing meta group except for a standalone server', () => {
  const missing = 'No responding server is in a meta group.';
  expect(reported({}, { metas: [] })).toContain(missing);
  expect(reported({ alone: n('hub') }, { metas: [] })).not.toContain(missing);
});

describe('the overview headline', () => {
  const table: readonly (readonly [string, Partial<Summary>, string])[] = [
    ['says what a cluster in good order can lose', {}, `${healthy} | ${good} 8 streams are not replicated.`],
    ['leaves out what there is none of', noSingles, `${healthy} | ${good}`],
    [
      'speaks of one stream in the singular',
      { replicated: 1, surviveOne: 1, single: single(['n1', 1]) },
      `${healthy} | 1 replicated stream tolerates any one server failure. 1 stream is not replicated.`,
    ],
    [
      'says which loss would stop what',
      { surviveOne: 23, nextLoss: losses(['n2', 3]), single: [] },
      `${healthy} | Losing n2 would stop 3 replicated streams.`,
    ],
    [
      'says where all copies of a stream are that cannot be reached',
      {
        unresponsive: unresponsive(['n3', 14_000]),
        unreachable: 3,
        stranded: 3,
        surviveOne: 10,
        nextLoss: losses(['n4', 7]),
        ...noSingles,
      },
      `Outage. 3 streams are unavailable: their only replica is on n3. | n3 has not responded for 14 s. Losing n4 as well would stop 7 replicated streams.`,
    ],
    [
      'does not call it the only copy when several servers are silent',
      {
        unresponsive: unresponsive(['n3', 14_000], ['n4', 3_000]),
        unreachable: 1,
        stranded: 1,
        surviveOne: 10,
        ...noSingles,
      },
      `Outage. 1 stream is unavailable: it has no replica on a responding server. | n3 and n4 have not responded for up to 14 s.`,
    ],
    [
      'does not say where, when a copy was on a server that is no longer known',
      { unresponsive: unresponsive(['n3', 14_000]), unreachable: 3, stranded: 2, surviveOne: 10, ...noSingles },
      `Outage. 3 streams are unavailable. | n3 has not responded for 14 s.`,
    ],
    [
      'gives no age to a server that was never heard',
      { unresponsive: unresponsive(['n9', null], ['n3', 14_000]), surviveOne: 10, ...noSingles },
      `Degraded. n3 has not responded for 14 s. | n9 is in the cluster but has not responded since Conclave connected.`,
    ],
    [
      'tells of a member that no server can name',
      { unnamedPeers: [peerId('C8OtEtgR')], unreachable: 1, surviveOne: 10, ...noSingles },
      `Outage. 1 stream is unavailable. | C8OtEtgR is in the cluster but has not responded since Conclave connected.`,
    ],
    [
      'names the servers that would each stop something',
      {
        unresponsive: unresponsive(['n3', 14_000]),
        surviveOne: 10,
        nextLoss: losses(['n2', 7], ['n4', 4]),
        ...noSingles,
      },
      `Degraded. n3 has not responded for 14 s. | Losing one more server would stop replicated streams (7 on n2, 4 on n4).`,
    ],
    [
      'names together the servers that would each stop as much',
      { surviveOne: 25, nextLoss: losses(['n2', 1], ['n5', 1]), ...noSingles },
      `${healthy} | Losing n2 or n5 would stop 1 replicated stream.`,
    ],
    [
      'says all that is wrong before what could be',
      {
        unresponsive: unresponsive(['n3', 14_000]),
        unreachable: 3,
        stranded: 3,
        noQuorum: 4,
        surviveOne: 10,
        ...noSingles,
      },
      `Outage. 4 streams have lost quorum; writes fail. | 3 streams are unavailable: their only replica is on n3. n3 has not responded for 14 s.`,
    ],
    [
      'puts what takes no writes before what waits for a leader',
      { noQuorum: 2, electing: 1, surviveOne: 0, ...noSingles },
      'Outage. 2 streams have lost quorum; writes fail. | 1 stream is electing a leader; writes are paused.',
    ],
    [
      'claims nothing of streams whose state is not known',
      { uncertain: 6, unknown: 7, surviveOne: 20, unknownServers: n('n2'), ...noSingles },
      'Unknown. The state of n2 is unknown. | 7 streams are in an unknown state.',
    ],
    [
      'claims nothing of survival when no quorum is known',
      { uncertain: 26, unknown: 26, surviveOne: 0, ...noSingles },
      'Unknown. 26 streams are in an unknown state.',
    ],
    [
      'says which accounts hide streams, by their names',
      {
        unresponsive: unresponsive(['n3', 14_000]),
        surviveOne: 10,
        unseenAccounts: [accountId('ACC123')],
        ...noSingles,
      },
      `Degraded. n3 has not responded for 14 s. | Streams of ORDERS on servers that are not responding are not visible.`,
    ],
    [
      'does not blame silent servers when there are none',
      { unseenAccounts: [accountId('OTHER')], ...noSingles },
      `Unknown. The list of streams in OTHER may be incomplete. | ${good}`,
    ],
    [
      'says when there are no streams',
      { streams: 0, replicated: 0, surviveOne: 0, ...noSingles },
      'Healthy. 5/5 servers responding. | There are no streams.',
    ],
    [
      'does not say that there are none while some cannot be seen',
      { streams: 0, replicated: 0, surviveOne: 0, unseenAccounts: [accountId('ACC123')], ...noSingles },
      'Unknown. The list of streams in ORDERS may be incomplete. | No streams found.',
    ],
    [
      'says what would stop the meta group',
      { metaNextLoss: n('n1', 'n2', 'n5'), ...noSingles },
      `${healthy} | ${good} Losing n1, n2 or n5 would stop the meta group.`,
    ],
    [
      'names as many servers as a sentence can hold',
      {
        unresponsive: unresponsive(...['a', 'b', 'c', 'd', 'e', 'f'].map((name) => [name, 9_000] as const)),
        ...noSingles,
      },
      `Degraded. a, b, c and d (+2) have not responded for up to 9 s. | ${stillGood}`,
    ],
    [
      'shows a hostile name as it is',
      { unresponsive: unresponsive(['a\u202Eb', 2_000]), ...noSingles },
      `Degraded. a\\u202eb has not responded for 2 s. | ${stillGood}`,
    ],
  ];
  it.each(table)('%s', (_, summary, texts) => {
    expect(reported(summary)).toBe(texts);
  });

  it('makes no claims while the cluster state is unknown', () => {
    const worst = { ...quiet, unresponsive: unresponsive(['n3', 1]), noQuorum: 7 };
    expect(reported(worst, { stale: 'link' })).toMatch(
      /^Unknown\. Disconnected from the cluster\. Its current state is unknown/,
    );
    expect(reported(worst, { stale: 'engine' })).toMatch(
      /^Unknown\. The background worker is not responding\. .* state is unknown/,
    );
    expect(reported({ ...quiet, servers: 0, streams: 0 })).toBe('Unknown. No server has responded yet.');
  });

  it('does not mistake streams that are still loading for no streams', () => {
    const before = { ...noSingles, streams: 0, replicated: 0, surviveOne: 0 };
    expect(reported({ ...before, reading: { read: 0, of: null } })).toBe('Checking. Streams are loading.');
  });
});

describe('the verdict', () => {
  const details = 'See Streams and Meta group for details.';
  const open = { count: 1, worst: 'P2', setAside: 0 } as const;
  const none = { count: 0, worst: null, setAside: 0 };
  it.each<readonly [string, Partial<Summary>, OverviewHeadlineInput['problems']]>([
    [`Outage. ${details}`, { mark: 'crit' }, none],
    [`Degraded. ${details}`, { mark: 'warn' }, none],
    [`Settling. ${details}`, { mark: 'busy' }, none],
    [`Unknown. ${details}`, { mark: 'unknown' }, none],
    [`Unknown. ${details}`, { uncertain: 1 }, none],
    ['Degraded. 1 open problem.', { mark: 'warn' }, open],
    ['Degraded. 1 open problem.', {}, open],
    ['Checking. Consumers are loading (50%).', { readingConsumers: { read: 1, of: 2 } }, none],
    ['Critical. 1 open problem.', {}, { ...open, worst: 'P1' }],
    [healthy, {}, none],
    [healthy, {}, { ...open, worst: 'P3' }],
    [`Checking. ${details}`, {}, null],
  ])('is "%s" for %j with problems %j', (head, summary, problems) => {
    expect(reported(summary, { problems }).split(' | ')[0]).toBe(head);
  });
});

describe('the meta group in the headline', () => {
  const since = localMs(now - 5_000);
  test.each([
    [
      'an election',
      [group({ kind: 'electing', last: null, since })],
      `Degraded. The meta group is electing a leader; nothing can be created or changed until it has one. | ${good}`,
    ],
    [
      'a lost quorum',
      [group({ kind: 'noQuorum', last: null, since }, 2)],
      `Degraded. The meta group has lost quorum (2/5 peers up, 3 needed); nothing can be created or changed. | ${good}`,
    ],
    ['not knowing', [group({ kind: 'unknown', last: null }, null)], `Degraded. The meta leader is unknown. | ${good}`],
    [
      'which of several',
      [group(led), group({ kind: 'electing', last: null, since }, 3, 'leaf')],
      `Degraded. The meta group of domain leaf is electing a leader; nothing can be created or changed there until it has one. | ${good}`,
    ],
    [
      'which of several, without a domain',
      [group({ kind: 'unknown', last: null }, null), group(led, 5, 'leaf')],
      `Degraded. The leader of the meta group without a domain is unknown. | ${good}`,
    ],
    ['that there is none', [], `Degraded. No responding server is in a meta group. | ${good}`],
  ])('reports %s', (_, metas, texts) => {
    expect(reported(noSingles, { metas })).toBe(texts);
  });
});

const few = fc.nat({ max: 3 });
const names = fc.uniqueArray(fc.constantFrom('n1', 'n2', 'n3', 'n4', 'n5'), { maxLength: 5 });
const anySummary = fc.record({
  unresponsive: names.chain((list) =>
    fc.tuple(...list.map((name) => fc.tuple(fc.constant(name), fc.option(fc.nat())))),
  ),
  uncertain: few,
  lost: few,
  survive: few,
  unreachable: few,
  stranded: few,
  unknown: few,
  noQuorum: few,
  electing: few,
  unseen: fc.boolean(),
});

property.prop([anySummary])(
  'whatever is counted, no sentence says zero, claims more than is known, or leaves a gap',
  (any) => {
    const summary = {
      unresponsive: unresponsive(...any.unresponsive),
      uncertain: any.uncertain,
      surviveOne: any.survive,
      replicated: any.uncertain + any.survive + any.lost,
      unreachable: any.unreachable,
      stranded: Math.min(any.stranded, any.unreachable),
      unknown: any.unknown,
      noQuorum: any.noQuorum,
      electing: any.electing,
      unseenAccounts: any.unseen ? [accountId('ACC123')] : [],
      streams: any.uncertain + any.survive + any.lost + any.unreachable + 1,
      single: [],
    };
    const text = reported(summary);
    expect(text).not.toMatch(/\b0 (of|stream|replicated)|\{\{|undefined|NaN|sentence\./);
    if (any.uncertain + any.lost > 0) expect(text).not.toMatch(/(All \d+|\| 1) replicated streams? tolerate/);
    if (summary.unresponsive.length !== 1) expect(text).not.toContain('only replica is on');
    if (summary.unresponsive.length > 0) expect(text).not.toContain('any one server');
    for (const [count, texts] of [
      [any.unreachable, 'unavailable'],
      [any.noQuorum, 'lost quorum'],
      [any.electing, 'electing'],
      [any.unknown, 'in an unknown state'],
    ] as const)
      expect(text.includes(texts), texts).toBe(count > 0);
  },
);

test.each(fixtureNames)('every number for the fixture %s matches a count of its rows', (name) => {
  const model = modelFixture(name);
  const streams = [...model.streams.values()];
  const stale = model.link === 'live' ? null : ('link' as const);
  const lists = { metas: [...model.metas.values()], accounts: [...model.accounts.values()] };
  const text = reported(model.summary, { ...lists, stale, now: fixtureNow });
  const number = (pattern: RegExp) => Number(pattern.exec(text)?.[1] ?? 0);
  const counted = (health: string) =>
    stale === null ? streams.filter((stream) => stream.health === health).length : 0;
  expect(number(/(\d+) streams? (?:is|are) unavailable: /)).toBe(counted('unreachable'));
  expect(number(/(\d+) streams? (?:has|have) lost quorum/)).toBe(counted('noQuorum'));
  expect(text.startsWith('Healthy'), text).toBe(stale === null && model.summary.mark === 'ok');
  expect(number(/(\d+) streams? (?:is|are) electing/)).toBe(counted('electing'));
});

it.each([
  ['APP', 'Healthy', /^3\/3 servers responding/],
  ['APPP', 'Unknown', /^No server reports JetStream for the account APPP\. Check its name\.$/],
])('the verdict for a tenant of the account %s is %s', (name, verdict, reason) => {
  const cluster = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3'], { config: true });
  const tenant = accountId(name);
  const model = assemble(tenantFacts(fold([live(), ...cluster.poll(0)]), tenant), emptyInventory(), null, at(100));
  const parts = { summary: model.summary, metas: [...model.metas.values()], accounts: [...model.accounts.values()] };
  const problems = { count: 0, worst: null, setAside: 0 };
  const headline = overviewHeadline(t, { ...parts, tenant, problems, stale: null, now: model.now });
  expect([headline.verdict, headline.reason]).toEqual([verdict, expect.stringMatching(reason)]);
});
