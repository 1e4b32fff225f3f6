import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Collector } from '#collect/collector.ts';
import type { TopicName } from '#contract/contract.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import {
  accountId,
  consumerKey,
  consumerName,
  serverName,
  domainName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import { trendKinds, type TrendKind } from '#domain/cluster/trends/trend.ts';
import { ok } from '#lib/result.ts';
import { at, live } from '#testing/builders.ts';
import { encodedText, heldSession, recordingPage } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { fc, test, tries } from '#testing/property.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import {
  marker,
  neighbourHistory,
  neighbours,
  pollsOf,
  pollsPerStep,
  serverHistory,
  steps,
  tenant,
  tenantHistory,
  type AccountsHistory,
  type World,
  type WorldPoll,
} from '#testing/tenant-worlds.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import { tenantOf } from './tenants.ts';

/*
 * The whole engine from the observations to the encoded messages. Only the collector is replaced, by polls at fixed
 * times, so that two runs can be compared exactly: real polls follow what any account does.
 */

const keyOf = (account: string, name: string) => streamKey(domainName(''), accountId(account), streamName(name));
const [own, foreign] = [keyOf(tenant, 'S0'), keyOf(neighbours[0], 'S0')];

const trendIds: Record<TrendKind, readonly string[]> = {
  cluster: [''],
  account: [tenant, neighbours[0]],
  server: ['n1'],
  stream: [own, foreign],
  consumer: [consumerKey(own, consumerName('C')), consumerKey(foreign, consumerName(`${marker}C`))],
};

const filters: Record<keyof TopicFilter, readonly TopicFilter[]> = {
  history: [{ history: {} }, { history: { part: { kind: 'stream', stream: foreign } } }],
  run: [{ run: 'none' }],
  server: [{ server: serverName('n1') }],
  stream: [{ stream: own }, { stream: foreign }],
  consumer: [
    { stream: own, consumer: 'C' },
    { stream: foreign, consumer: `${marker}C` },
  ],
  onScreen: [{ onScreen: [consumerKey(foreign, consumerName(`${marker}C`))] }],
  trend: trendKinds.flatMap((kind) =>
    trendIds[kind].map((id) => ({ trend: { kind, id, range: kind === 'account' ? 'day' : 'minutes' } })),
  ),
};

/** Whether a topic reads the filter's `trend`. The others get one of these filters, instead of all. */
const isTrend: Record<TopicName, boolean> = {
  ...{ cluster: false, servers: false, streams: false, firstStreams: false, consumers: false, consumerList: false },
  ...{ consumersBehind: false, trend: true, rowTrends: true, activity: false, advisoryCoverage: false },
  apiEchoes: false,
  losses: false,
  readiness: false,
  findingRecords: false,
  balances: false,
  copies: false,
  consumerTimes: false,
  intents: false,
  ...{ incidents: false, incidentRecords: false, expectedStatus: false, expectedAssets: false },
  stopGrant: false,
  stopDecision: false,
  ...{ audit: false, leaderships: false, evacuation: false, raftLog: false, lag: false, lagHistory: false },
  serverLag: false,
  topology: false,
  runs: false,
  runSteps: false,
  verifications: false,
  move: false,
  handovers: false,
};

const watches = (Object.keys(isTrend) as TopicName[]).flatMap((topic) =>
  [
    {},
    ...filters.stream,
    ...(topic.startsWith('run') ? filters.run : []),
    ...(topic === 'activity' || topic.endsWith('Records') ? filters.history : []),
    ...(topic === 'balances' ? filters.consumer : []),
    ...(topic === 'consumerTimes' ? [...filters.consumer, ...filters.onScreen] : []),
    ...filters.trend.slice(0, isTrend[topic] ? undefined : 1),
  ].map((filter) => ({
    topic,
    filter,
  })),
);

const provider = { person: `${marker} person`, user: `${marker} user`, account: `${marker} system account` };
const basis = { leader: null, members: [] };
const outcome = { kind: 'verified', result: { kind: 'deleted' }, tookMs: 1 } as const;
const commandOf = ({ account, stream }: WorldPoll['actions'][number]) =>
  ({ kind: 'streamDelete', stream: keyOf(account, stream) }) as const;

function auditOf(polls: readonly WorldPoll[]): readonly AuditEntry[] {
  return polls.flatMap(({ actions }, index) =>
    actions.map((action) => ({
      ...{ id: `${index} ${action.account} ${action.stream}`, at: at(-1000), actor: provider },
      ...{ command: commandOf(action), request: null, before: basis, end: null },
    })),
  );
}

beforeAll(() => {
  const identity = { ...provider, role: 'system', missing: [marker], expires: null, permissions: null } as const;
  vi.spyOn(Collector.prototype, 'start').mockResolvedValue(ok(identity));
  vi.spyOn(Collector.prototype, 'pollLinks').mockResolvedValue(false);
  for (const name of ['setDetails', 'setConsumerList', 'setTopology', 'setRaftGroups', 'setUnread'] as const)
    vi.spyOn(Collector.prototype, name).mockReturnValue();
});
afterAll(() => void vi.restoreAllMocks());

/** All messages of a page that opens at this poll and watches everything. `null`: the page is the provider's. */
async function messagesIn(world: World, opensAt: number, account: string | null) {
  const polls = pollsOf(world);
  const clock = fakeClock(at(-1000));
  const cluster = generateCluster({ servers: 5, streams: 0, accounts: [tenant], now: () => clock.now() });
  const { holder, transport, faults, advance, signIn } = heldSession(cluster, clock, auditOf(polls));
  signIn();
  await advance(1100);
  let page: ReturnType<typeof recordingPage> | undefined;
  for (const [index, { observations, advisories, actions }] of polls.entries()) {
    const { host, modules } = holder.session ?? expect.unreachable('no session');
    for (const observation of observations) for (const module of modules!.all) module.observe?.(observation);
    host.take([live(), ...observations], true);
    advisories.forEach(transport.emit);
    for (const action of actions)
      modules!
        .get(ActivityModule)
        .activity.action({ command: commandOf(action), basis }, outcome, clock.now(), provider.person);
    await advance(1000);
    if (index === opensAt) {
      page = recordingPage((account === null ? holder : tenantOf(holder, accountId(account))) ?? expect.unreachable());
      for (const { topic, filter } of watches) page.watch(topic, filter);
    }
    await advance(1000);
  }
  holder.stop();
  // The spies would keep every session alive.
  vi.clearAllMocks();
  expect(faults).toEqual([]);
  return page?.messages ?? [];
}

type Messages = Awaited<ReturnType<typeof messagesIn>>;

const lossesIn = (messages: Messages, wanted: Loss['code']) =>
  messages
    .flatMap((one) => (one.type === 'patch' && one.topic === 'losses' ? one.rows.map(({ row }) => row as Loss) : []))
    .filter(({ code }) => code === wanted);

const timesOfDrops = (messages: Messages) => lossesIn(messages, 'streamsDropped').map(({ at: found }) => found);

/** Whether the streams of several accounts have vanished. That is one finding, which ends when it does for the last. */
async function vanishInSeveral(world: World): Promise<boolean> {
  const losses = lossesIn(await messagesIn(world, 0, null), 'streamsVanished');
  return new Set(losses.map(({ held }) => held.account)).size > 1;
}

const opening = fc.nat(steps * pollsPerStep);

const firstStream = (account: string) => ({ kind: 'create', account, stream: 'S0', on: ['n1'], amount: 1 }) as const;
type Example = [World['servers'], AccountsHistory, AccountsHistory, AccountsHistory, number];
/** The first rate of a new stream must not wait for that of a neighbour. */
const besideStartingNeighbour: Example = [
  [],
  { first: [], steps: [[firstStream(tenant)]] },
  { first: [firstStream(neighbours[0])], steps: [] },
  { first: [], steps: [] },
  0,
];

/** An advisory belongs to the account that it was imported from, whatever it says and whatever the accounts are called. */
const besideStrayAdvisories = neighbours.map((account): Example => [
  [],
  { first: [firstStream(tenant)], steps: [[{ ...firstStream(tenant), kind: 'fail' }]] },
  { first: [firstStream(account)], steps: [[{ ...firstStream(account), kind: 'stray' }]] },
  { first: [], steps: [] },
  0,
]);

/** A stream that is gone must be forgotten, also while a neighbour has one that has never had a leader. */
const besideLeaderlessNeighbour: Example = [
  [[], [{ kind: 'kill', server: 'n3' }]],
  {
    first: [{ ...firstStream(tenant), on: ['n2'] }],
    steps: [[], [], [], [{ ...firstStream(tenant), on: ['n3'] }], [], [{ ...firstStream(tenant), on: ['n4', 'n2'] }]],
  },
  { first: [], steps: [[], [], [{ ...firstStream(neighbours[0]), on: ['n5', 'n3'] }]] },
  { first: [], steps: [] },
  0,
];

test.prop([serverHistory, tenantHistory, neighbourHistory, neighbourHistory, opening], {
  ...tries(15),
  examples: [besideStartingNeighbour, besideLeaderlessNeighbour, ...besideStrayAdvisories],
})(
  'a tenant gets no name of others, and the same messages whatever its neighbours have and do',
  async (servers, ownHistory, others, different, opensAt) => {
    const messages = await messagesIn({ servers, own: ownHistory, others }, opensAt, tenant);
    expect(encodedText(messages)).not.toContain(marker);
    expect(new Set(messages.flatMap((one) => (one.type === 'patch' ? one.watch : []))).size).toBe(watches.length);
    const otherwise = await messagesIn({ servers, own: ownHistory, others: different }, opensAt, tenant);
    // Whether a server has dropped streams is judged by those of all accounts: see docs/embed/tenants.md.
    fc.pre(isDeepStrictEqual(timesOfDrops(otherwise), timesOfDrops(messages)));
    if (lossesIn(messages, 'streamsVanished').length > 0)
      for (const theirs of [others, different])
        fc.pre(!(await vanishInSeveral({ servers, own: ownHistory, others: theirs })));
    expect(otherwise).toEqual(messages);
  },
);

it('has histories that reach the topics, so that the provider sees the neighbours in them', async () => {
  const history = (account: string): AccountsHistory => {
    const about = { account, stream: 'S0', on: ['n1', 'n2', 'n3'], amount: 50 };
    const kinds = ['behind', 'fail', 'action', 'write'] as const;
    return { first: [{ kind: 'create', ...about }], steps: [kinds.map((kind) => ({ kind, ...about }))] };
  };
  const servers = [[], [{ kind: 'kill', server: 'n3' } as const]];
  const world = { servers, own: history(tenant), others: history(neighbours[0]) };
  const topicsWith = async (name: string, account: string | null) => {
    const patches = (await messagesIn(world, 0, account)).filter((one) => one.type === 'patch');
    return [
      ...new Set(patches.filter(({ rows }) => encodedText(rows).includes(name)).map(({ topic }) => topic)),
    ].sort();
  };
  const ofAccount = [
    ...['activity', 'advisoryCoverage', 'audit', 'balances', 'cluster', 'consumerList', 'consumers', 'consumersBehind'],
    ...['firstStreams', 'incidentRecords', 'incidents', 'lag', 'lagHistory', 'readiness', 'rowTrends'],
    ...['streams', 'trend'],
  ];
  expect(await topicsWith(marker, null)).toEqual([...ofAccount, 'raftLog', 'servers'].sort());
  expect(await topicsWith(tenant, tenant)).toEqual(ofAccount);
});
