import { describe, expect, it } from 'vitest';
import { aCluster, at, streamConfig } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { englishTranslator } from '#testing/messages.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { ruleTable, Watch, type ClusterState, type RuleCase } from '#testing/rule-table.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { AccountUsage, Quota } from '#domain/cluster/model/account-usage.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { accountRules } from './rules.ts';
import { roomOf } from './stream-room.ts';
import type { RefusedSignIn } from './sources.ts';

const [minute, hour, day] = [60_000, 3_600_000, 86_400_000];
const MiB = 1024 ** 2;
/** Its one stream has 10 messages of 1,000 bytes on three servers. */
const three = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('ORDERS', ['n1', 'n2', 'n3'], { lastSeq: 10, bytes: 10_000, config: true });

const given =
  (sources: (ms: number, elapsed: number) => Partial<RuleSources>, cluster = three): ClusterState =>
  (ms, elapsed) => ({ observations: cluster.poll(ms), sources: sources(ms, elapsed) });
const noSurvey = given(() => ({}));

function accountsAt(ms: number, quota: Partial<Quota> = {}, change: Partial<AccountUsage> = {}) {
  const free = { used: 0, limit: 'unlimited' } as const;
  const rest = { domain: domainName(''), tier: null, factor: 1, reservedStorage: null, reservedMemory: null };
  const quotas = [{ ...rest, infoAt: null, storage: free, memory: free, streams: free, consumers: free, ...quota }];
  const totals = { storage: 0, memory: 0, streams: 1, consumers: 0, apiRequests: 0, apiErrors: 0 };
  const account: AccountUsage = {
    ...{ id: accountId('APP'), name: 'APP', traffic: null, maxConnections: null, maxLeafNodes: null, expires: null },
    ...{ jetStream: { ...totals, quotas }, ...change },
  };
  const asOf = at(ms - (ms % 30_000));
  return {
    accounts: () => ({ asOf, value: { at: asOf, unresponsive: [], trafficFailure: null, accounts: [account] } }),
  };
}

const withQuota = (quota: Partial<Quota>) => given((ms) => accountsAt(ms, quota));
const withAccount = (change: Partial<AccountUsage>) => given((ms) => accountsAt(ms, {}, change));
const storing = (used: number | null) => withQuota({ storage: { used, limit: 100 * MiB } });
const traffic = (connections: number, leafNodes = 0) => ({
  ...{ connections, leafNodes, subscriptions: 0, slowConsumers: 0 },
  ...{ inMessages: 0, outMessages: 0, inBytes: 0, outBytes: 0 },
});
const connected = (count: number) => withAccount({ traffic: traffic(count), maxConnections: 20 });
const expiring = (left: number) => withAccount({ expires: at(left) });

/** A stream without a known configuration may grow without a limit. */
const unbounded = three.changeStream('ORDERS', { config: false });
const growing = (used: (ms: number) => number, cluster = unbounded) =>
  given(
    (ms) => ({
      ...accountsAt(ms, { storage: { used: Math.round(used(ms - (ms % 30_000))), limit: 100 * MiB } }),
      thresholds: { 'account-growth-window': 2 * minute },
    }),
    cluster,
  );

const users = (jwts: Readonly<Record<string, number>>) =>
  given((ms) => {
    const value = Object.entries(jwts).map(([user, left]) => ({ account: accountId('APP'), user, expires: at(left) }));
    return { ...accountsAt(ms), userJwts: () => ({ asOf: at(ms - (ms % minute)), value }) };
  });

/** Refusals at a steady interval since the state began. */
const refusing = (every: number, one: (index: number) => Partial<RefusedSignIn>, hasService: boolean | null = true) =>
  given((ms, elapsed) => ({
    hasCalloutService: () => (hasService === null ? null : { asOf: at(ms), value: hasService }),
    refusedSignIns: () =>
      Array.from({ length: Math.floor(elapsed / every) }, (_, index) => ({
        ...{ at: at(ms - elapsed + index * every), user: 'ada', address: '192.0.2.1', waited: 3 },
        ...one(index),
      })),
  }));
const noRefusals = refusing(Infinity, () => ({}));
const fourUsers = (index: number) => ({ user: `u${index % 4}` });
const slow = (index: number) => ({ ...fourUsers(index), waited: 2001 });

const cases: readonly RuleCase[] = [
  {
    code: 'clientPortProbed',
    severity: 'advice',
    says: /sent something other than CONNECT/,
    good: noRefusals,
    bad: refusing(500, () => ({ user: null, isProbe: true })),
    unknown: noSurvey,
    harmless: { 'wrong passwords': refusing(500, fourUsers) },
  },
  {
    code: 'accountFull',
    severity: 'P1',
    says: /^Account APP is full and rejecting messages \| 100.* of 100.* is used \(max_file\)/,
    good: storing(MiB),
    bad: storing(100 * MiB - 2999),
    unknown: noSurvey,
    harmless: { 'room for one more message on all replicas': storing(100 * MiB - 3000), 'no limit': withQuota({}) },
  },
  {
    code: 'accountFull',
    when: 'in memory',
    severity: 'P1',
    says: /\(max_mem\)/,
    good: withQuota({ memory: { used: 0, limit: MiB } }),
    bad: withQuota({ memory: { used: MiB, limit: MiB } }),
    unknown: withQuota({ memory: { used: null, limit: MiB } }),
    harmless: { 'a kind of storage that it may not use': withQuota({ memory: { used: 0, limit: 0 } }) },
  },
  {
    code: 'accountFull',
    when: 'in a tier whose usage only its streams show',
    severity: 'P1',
    says: /\(max_file \(R3\)\)/,
    good: withQuota({ tier: 'R3', storage: { used: null, limit: MiB } }),
    bad: withQuota({ tier: 'R3', storage: { used: null, limit: 31_000 } }),
    unknown: withQuota({ tier: 'R3', storage: { used: null, limit: 31_000 }, streams: { used: null, limit: null } }),
    harmless: { 'the streams of another tier': withQuota({ tier: 'R1', storage: { used: null, limit: 31_000 } }) },
  },
  {
    code: 'accountNearlyFull',
    severity: 'P3',
    says: /^Account APP is 90\s?% full/,
    good: storing(89 * MiB),
    bad: storing(90 * MiB),
    repaired: storing(80 * MiB),
    unknown: storing(null),
  },
  ...(['storage', 'memory'] as const).map((resource): RuleCase => {
    const reserving = (bytes: number) =>
      withQuota({
        [resource]: { used: 0, limit: 100 * MiB },
        [resource === 'storage' ? 'reservedStorage' : 'reservedMemory']: bytes,
      });
    return {
      code: 'accountReserved',
      when: resource,
      severity: 'P3',
      says: /^Account APP has little storage left to reserve \| Its streams reserve 100\sMiB of the 100\sMiB in max_/,
      good: reserving(80 * MiB),
      bad: reserving(100 * MiB),
      unknown: noSurvey,
    };
  }),
  {
    code: 'accountFullSoon',
    severity: 'P3',
    says: /^Account APP will be full in about .* grows by 30.* an hour\.$/,
    good: growing(() => 10 * MiB),
    bad: growing((ms) => 10 * MiB + (30 * MiB * ms) / hour),
    unknown: noSurvey,
    clearsWithin: 2 * minute,
    harmless: {
      'a single jump': growing((ms) => (ms > minute ? 60 : 10) * MiB),
      'slow growth': growing((ms) => 10 * MiB + (5 * MiB * ms) / hour),
      'streams that will not grow': growing((ms) => 10 * MiB + (30 * MiB * ms) / hour, three),
    },
  },
  {
    code: 'accountConnections',
    severity: 'P2',
    says: /^Account APP uses 100\s?% of its connections \| Connections: 20 of 20\.$/,
    good: connected(17),
    bad: connected(20),
    repaired: connected(16),
    unknown: withAccount({ traffic: null, maxConnections: 20 }),
    harmless: { 'an account that allows no connections': withAccount({ traffic: traffic(0), maxConnections: 0 }) },
  },
  {
    code: 'accountLeafNodes',
    severity: 'P2',
    says: /Leaf node connections: 10 of 10\.$/,
    good: withAccount({ traffic: traffic(0, 1), maxLeafNodes: 10 }),
    bad: withAccount({ traffic: traffic(0, 10), maxLeafNodes: 10 }),
    unknown: noSurvey,
    harmless: { 'an account for one leaf node': withAccount({ traffic: traffic(0, 1), maxLeafNodes: 1 }) },
  },
  {
    code: 'accountStreams',
    severity: 'P3',
    says: /Streams: 9 of 10 \(max_streams\)/,
    good: withQuota({ streams: { used: 8, limit: 10 } }),
    bad: withQuota({ streams: { used: 9, limit: 10 } }),
    unknown: withQuota({ streams: { used: 9, limit: null } }),
    harmless: { 'an account for three streams': withQuota({ streams: { used: 3, limit: 3 } }) },
  },
  {
    code: 'accountConsumers',
    severity: 'P2',
    says: /Consumers on ORDERS: 10 of 10 \(max_consumers\)/,
    good: withQuota({ consumers: { used: 2, limit: 10 } }),
    bad: withQuota({ consumers: { used: 10, limit: 10 } }),
    unknown: withQuota({ consumers: { used: null, limit: 10 } }),
  },
  {
    code: 'accountJwtExpiring',
    severity: 'P3',
    says: /^The JWT of account APP expires soon \| Expiry: /,
    good: expiring(15 * day),
    bad: expiring(13 * day),
    unknown: withAccount({ expires: null }),
    harmless: { 'a JWT that never expires': withAccount({ expires: 'never' }) },
  },
  {
    code: 'accountJwtExpired',
    severity: 'P1',
    says: /^The JWT of account APP has expired/,
    good: expiring(15 * day),
    bad: expiring(0),
    unknown: noSurvey,
  },
  {
    code: 'userJwtExpiring',
    severity: 'P2',
    says: /^User JWTs in account APP expire soon \| Connected users: bob, ada \(2 in all\)/,
    good: users({ ada: 15 * day, eve: Infinity }),
    bad: users({ ada: 10 * day, bob: 2 * day, eve: Infinity }),
    unknown: noSurvey,
    clearsWithin: 2 * minute,
  },
  {
    code: 'userJwtExpired',
    severity: 'P2',
    says: /have expired \| Users who have not connected with a new JWT yet: ada \(1 in all\)/,
    good: users({ ada: 40_000 }),
    bad: users({ bob: day }),
    repaired: users({ ada: Infinity }),
    unknown: noSurvey,
    clearsWithin: 2 * minute,
    harmless: { 'a client that reconnects with a new JWT': users({ ada: 90 * day }) },
  },
  {
    code: 'authCalloutDown',
    severity: 'P1',
    says: /^Sign-ins time out, and no auth callout service is connected \| Sign-ins refused after waiting about 2/,
    good: noRefusals,
    bad: refusing(4000, slow, false),
    repaired: refusing(4000, slow, true),
    unknown: noSurvey,
    harmless: {
      'wrong passwords without an auth callout': refusing(4000, () => ({}), false),
      'a few slow wrong passwords': refusing(10_000, slow, false),
      'one slow client in a loop': refusing(4000, () => slow(0), false),
      'connections that were refused much later': refusing(4000, (one) => ({ ...slow(one), waited: hour }), false),
      'a service that ignores wrong passwords': refusing(4000, slow, true),
      'subscriptions that cannot be read': refusing(4000, slow, null),
    },
  },
  {
    code: 'signInsFailing',
    severity: 'P1',
    says: /is refusing the sign-ins of many users \| Sign-ins refused in the last minute: at least \d+\. Users: u0, u1, u2, u3\./,
    good: noRefusals,
    bad: refusing(250, fourUsers),
    unknown: noSurvey,
    harmless: {
      'one user in a loop': refusing(250, () => ({})),
      'a few mistakes': refusing(2000, fourUsers),
      'one burst': refusing(250, (index) => ({ ...fourUsers(index), at: at(20_000) })),
    },
  },
  {
    code: 'signInsRefused',
    severity: 'P3',
    says: /^Sign-ins of ada keep being refused \| Sign-ins refused in the last 15\smin: at least \d+\..*Addresses: 192\.0\.2\.1\.$/,
    good: noRefusals,
    bad: refusing(1100, () => ({})),
    unknown: noSurvey,
    harmless: { 'a few mistakes': refusing(10_000, () => ({})) },
  },
];

ruleTable(cases, accountRules);

it.each([
  [2001, /^Check that your auth callout service is running/],
  [3, /^Open Activity/],
])('the first step for one user who is refused after %i ms', async (waited, step) => {
  const watch = new Watch(accountRules).keep(
    refusing(1100, () => ({ waited }), false),
    minute,
  );
  expect(describeFinding(await englishTranslator(), watch.find('signInsRefused')!).steps[0]).toMatch(step);
});

it('keeps one finding while an account fills up', () => {
  const watch = new Watch().keep(storing(95 * MiB), minute);
  const { id, firstSeen } = watch.find('accountNearlyFull')!;
  expect(watch.keep(storing(85 * MiB), minute).replay.findings).toMatchObject([{ id, phase: 'open' }]);
  expect(watch.keep(storing(100 * MiB), minute).replay.findings).toMatchObject([{ id, firstSeen, severity: 'P1' }]);
});

it('does not blame each user for a general failure of sign-ins, during it or after it', () => {
  const refusals = Array.from({ length: 400 }, (_, index) => ({
    ...{ at: at(index * 250), address: null, waited: 3, ...fourUsers(index) },
  }));
  const state = given((ms) => ({ refusedSignIns: () => refusals.filter((one) => one.at <= at(ms)) }));
  const watch = new Watch().keep(state, 100_000);
  expect(watch.replay.findings).toMatchObject([{ code: 'signInsFailing' }]);
  expect(watch.keep(state, 3 * minute).replay.findings).toEqual([]);
});

describe('the room of a stream', () => {
  const stream = new Replay().then(100, three.poll(0)).streams.values().next().value!;
  const now = localMs(hour);
  const room = (limits: object, lastTime = hour) => {
    const config = { ...streamConfig({ name: 'S', replicas: 3 }), ...limits };
    const state = { ...stream.state!, firstTime: 0, lastTime };
    return roomOf({ ...stream, config, state, clockShift: 0 } as typeof stream, now, minute);
  };

  it('ends at the first of its limits, on all replicas', () => {
    expect(room({})).toBe(Infinity);
    expect(room({ maxBytes: 11_000, maxMessages: 20 })).toBe(3000);
    expect(room({ maxMessages: 20 })).toBe(30_000);
    expect(room({ maxAge: 1.5 * hour })).toBe(15_000);
  });

  it('does not count while it is idle', () => expect(room({}, 0)).toBe(0));
});
