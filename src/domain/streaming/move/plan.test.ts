import { describe, expect, it } from 'vitest';
import { domainName, streamName } from '#domain/base/ids.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import type { AccountLimits } from '#domain/config/stream/context.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import type { StreamingChannel } from '#domain/streaming/system/channel.ts';
import { caveatsOf } from './caveats.ts';
import { copyingStream, streamWithInFlight, switchedStream } from './configs.ts';
import { consumerStart, planConsumers, rangesText } from './durables.ts';
import { hindrancesBetween } from './hindrances.ts';
import { readStreamMark } from './marks.ts';
import type { MovedDurable, MovePlan } from './move.ts';
import { paceOf, withSample, type PaceSample } from './pace.ts';
import { planChannels } from './plan.ts';
import { copiesAmong, type TargetAccount, type TargetStream } from './target.ts';

const limits = { maxMessages: 0, maxBytes: 0, maxAge: 0, maxSubscriptions: 0, maxInactivity: 0 };
const channel = (name: string, more = {}) => ({
  ...{ name, messages: 10, bytes: 100, firstSeq: 11, lastSeq: 20, subscriptions: [], monitor: 'http://a', limits },
  ...more,
});
const subscription = (more = {}) => ({
  ...{ clientId: 'app', durable: 'work', queue: null, isOffline: true, isStalled: false },
  ...{ maxInFlight: 10, ackWait: 30_000, lastSent: 15, pending: 0, ...more },
});
const stream = (config: Partial<StreamConfig>, more = {}) => ({
  name: streamName(config.name ?? ''),
  config: streamConfig(config),
  created: 'then',
  firstSeq: 11,
  lastSeq: 15,
  messages: 5,
  bytes: 900,
  consumers: 0,
  ...more,
});
const accountLimits = (more: Partial<AccountLimits> = {}): AccountLimits => ({
  maxMemory: 'unlimited',
  maxStorage: 'unlimited',
  maxStreams: 'unlimited',
  maxConsumers: 'unlimited',
  maxAckPending: 'unlimited',
  memoryMaxStreamBytes: 'unlimited',
  storageMaxStreamBytes: 'unlimited',
  maxBytesRequired: false,
  ...more,
});
const flat = (more: Partial<AccountLimits>) => ({ limits: { kind: 'flat', limits: accountLimits(more) } as const });
const tier = (replicas: number, more: Partial<AccountLimits> = {}) => ({
  limits: { kind: 'tiered', tiers: new Map([[replicas, accountLimits(more)]]) } as const,
});
const unlimited: TargetAccount = {
  ...flat({}),
  streams: [],
  consumers: new Map(),
  holders: new Map(),
  serverLimits: { maxAckPending: 0, maxConsumers: 0 },
  room: { fit: placementContext([]), domain: domainName(''), cluster: null },
  apiPrefix: '$JS.API',
  mayPublish: () => true,
};
const planIn = (target: Partial<TargetAccount>, channels: StreamingChannel[], choices = {}, clusterId = 'old') =>
  planChannels(
    { prefix: '', skipped: [], replicas: 3, ...choices },
    { clusterId, channels, connected: new Set(['busy']) },
    { ...unlimited, ...target },
  );
const plan = (channels: StreamingChannel[], streams: TargetStream[] = [], choices = {}) =>
  planIn({ streams }, channels, choices);
const created = (text: string, more = {}) => stream(readStreamConfig(JSON.parse(text)).config, more);
const copyOf = (one: StreamingChannel, more = {}) =>
  created(copyingStream(plan([one])[0]!, { clusterId: 'old', replicas: 3 }), more);
const marked = (copy: TargetStream) => [...copiesAmong([copy], 'old').values()][0]!;
const proof = { switchedAt: 'then', firstSeq: 11, lastSeq: 20, messages: 10, channelDigest: 'd', streamDigest: 'd' };

describe('the plan of a move', () => {
  it('gives every channel a stream name of its own', () => {
    const names = ['a.b', 'a_b', 'Log', 'log', 'orders.eu', 'x'.repeat(300), 'größe/1'];
    const streams = plan(
      names.map((name) => channel(name)),
      [],
      { prefix: 'P-' },
    ).map((one) => one.stream);
    expect(new Set(streams.map((name) => name.toLowerCase())).size).toBe(names.length);
    expect(streams).toEqual(expect.arrayContaining(['P-orders_eu', 'P-gr__e_1']));
    for (const name of streams) expect(name).toMatch(/^[\w-]{1,130}$/);
  });

  it('finds a begun copy under any prefix, and takes no other cluster’s for its own', () => {
    const copy = copyOf(channel('a'));
    expect(plan([channel('a')], [copy], { prefix: 'P' })).toMatchObject([
      { stream: 'a', progress: { kind: 'begun', through: 15 }, obstacle: null },
    ]);
    expect(planIn({ streams: [copy] }, [channel('a')], {}, 'other')).toMatchObject([
      { obstacle: { kind: 'streamExists' } },
    ]);
  });

  it.each([
    ['subjectTaken', [channel('a.b')], [stream({ name: 'S', subjects: ['a.*'] })]],
    ['subjectTaken', [channel('a')], [stream({ name: 'S', subjects: ['conclave.>'] })]],
    ['servedTwice', [channel('a'), channel('a', { monitor: 'http://b' })], []],
    ['streamAhead', [channel('a')], [copyOf(channel('a'), { lastSeq: 21 })]],
    ['badSubject', [channel('$SYS.x')], []],
    ['badSubject', [channel('a.$1')], []],
    ['badSubject', [channel('conclave.copy.a')], []],
    ['streamEdited', [channel('a')], [stream({ ...copyOf(channel('a')).config, retention: 'interest' })]],
    ['clientConnected', [channel('a', { subscriptions: [subscription({ clientId: 'busy', pending: 1 })] })], []],
    [
      'subscriptionLimit',
      [channel('a', { subscriptions: [subscription()], limits: { ...limits, maxSubscriptions: 1 } })],
      [],
    ],
    ['badSubject', [channel('a.{{wildcard(1)}}')], []],
  ])('names the obstacle %s', (kind, channels, streams) => {
    expect(plan(channels, streams)).toMatchObject([{ obstacle: { kind } }]);
  });

  it('is not blocked by a client that has to stop anyway, for a durable that moves', () => {
    const channels = [
      channel('a', { subscriptions: [subscription({ clientId: 'busy', pending: 1 })] }),
      channel('b', { subscriptions: [subscription({ clientId: 'busy', isOffline: false })] }),
    ];
    expect(plan(channels)[0]?.obstacle).toBeNull();
    expect(plan(channels, [], { skipped: ['b'] })[0]?.obstacle).toEqual({ kind: 'clientConnected', client: 'busy' });
  });

  it('leaves a stream alone whose proof is unreadable', () => {
    const { metadata } = copyOf(channel('a')).config;
    expect(readStreamMark({ ...metadata, 'conclave.streaming.proof': '{' })).toBeNull();
  });

  it('counts what does not map only among the channels that move', () => {
    const subscriptions = [subscription({ durable: null }), subscription({ queue: 'q', pending: 2 })];
    const channels = ['a', 'b'].map((name) => channel(name, { subscriptions, limits: { ...limits, maxAge: 1 } }));
    expect(caveatsOf(plan(channels, [], { skipped: ['b'] }), channels).filter((one) => 'count' in one)).toEqual(
      ['maxAge', 'notDurable', 'redeliveries', 'queueLimit'].map((kind) => ({ kind, count: 1 })),
    );
  });

  it('says how much storage the byte limits will reserve', () => {
    const empty = { messages: 0, limits: { ...limits, maxBytes: 1000 } };
    const channels = [channel('a', empty), channel('b', empty), channel('c')];
    expect(caveatsOf(plan(channels), channels)).toContainEqual({ kind: 'byteLimits', count: 2, bytes: 2000 });
  });
});

describe('the limits of the target', () => {
  const busy = channel('b', { subscriptions: [subscription({ pending: 5 })] });
  const required = { maxBytesRequired: true, storageMaxStreamBytes: 1000 };

  it.each<[string, Partial<TargetAccount>, Partial<TargetAccount>]>([
    ['noTier', tier(1), tier(3)],
    ['streamLimit', flat({ maxStreams: 1 }), flat({ maxStreams: 2 })],
    ['accountStorage', flat({ maxStorage: 599 }), flat({ maxStorage: 600 })],
    ['accountStorage', tier(3, { maxStorage: 199 }), tier(3, { maxStorage: 200 })],
    ['accountStorage', flat({ ...required, maxStorage: 5999 }), flat({ ...required, maxStorage: 6000 })],
    ['needsMaxBytes', flat({ maxBytesRequired: true }), flat(required)],
    ['byteLimit', flat({ storageMaxStreamBytes: 99 }), flat({ storageMaxStreamBytes: 100 })],
    ['consumerLimit', flat({ maxConsumers: 1 }), flat({ maxConsumers: 2 })],
    ['consumerLimit', { serverLimits: { maxAckPending: 0, maxConsumers: 1 } }, {}],
    ['pendingLimit', flat({ maxAckPending: 5 }), flat({ maxAckPending: 6 })],
    ['consumerExists', { consumers: new Map([['b', new Map([['app_work', null]])]]) }, {}],
    ['notPermitted', { mayPublish: (subject) => !subject.startsWith('$JS.ACK.b.') }, {}],
  ])('are the obstacle %s for the second of two channels, until they suffice', (kind, tight, enough) => {
    expect(planIn(tight, [channel('a'), busy])[1]?.obstacle).toMatchObject({ kind });
    expect(planIn(enough, [channel('a'), busy])[1]?.obstacle).toBeNull();
  });

  it('leave a stream without the byte limit that the account cannot reserve for all replicas', () => {
    const channels = ['a', 'b'].map((name) => channel(name, { messages: 0, limits: { ...limits, maxBytes: 1000 } }));
    const plans = planIn(flat({ maxStorage: 5999 }), channels);
    expect(plans).toMatchObject([1000, 0].map((maxBytes) => ({ maxBytes, obstacle: null })));
    expect(caveatsOf(plans, channels)).toContainEqual({ kind: 'bytesDropped', count: 1 });
  });

  it('block a copy in an account that has reserved more than it has', () => {
    const streams = [copyOf(channel('a')), stream({ name: 'S', maxBytes: 1000 })];
    expect(planIn({ ...flat({ maxStorage: 999 }), streams }, [channel('a')])[0]?.obstacle).toEqual({
      kind: 'accountStorage',
    });
  });

  it('are not used up by a channel that is left out', () => {
    expect(planIn(flat({ maxStreams: 1 }), [channel('a'), busy], { skipped: ['a'] })[1]?.obstacle).toBeNull();
  });

  it('lower those of the stream and its consumers, and the plan says so', () => {
    const large = { ...busy, limits: { ...limits, maxBytes: 5000, maxSubscriptions: 1000 } };
    const plans = planIn(flat({ maxConsumers: 100, maxAckPending: 8, ...required }), [large]);
    const { config } = created(copyingStream(plans[0]!, { clusterId: 'old', replicas: 3 }));
    expect(config).toMatchObject({ maxConsumers: 100, maxBytes: 1000, discard: 'new' });
    expect(plans[0]?.consumers).toMatchObject([{ maxAckPending: 8 }]);
    for (const kind of ['ackPendingCapped', 'bytesCapped'])
      expect(caveatsOf(plans, [large])).toContainEqual({ kind, count: 1 });
  });
});

describe('a stream', () => {
  const limited = channel('a', { limits: { ...limits, maxMessages: 3, maxBytes: 10, maxAge: 5000 } });

  it('has no limit and hears no application until the switch', () => {
    expect(copyOf(limited).config).toMatchObject({
      ...{ subjects: ['conclave.copy.a', 'conclave.gap.a'], firstSeq: 11 },
      ...{ maxMsgs: 'unlimited', maxBytes: 'unlimited', maxAge: 0 },
    });
  });

  it('then gets limits that remove nothing, and shows what the channel receives later', () => {
    const copy = copyOf(limited, { messages: 10, bytes: 9000 });
    const switched = created(switchedStream(plan([limited])[0]!, marked(copy), proof));
    expect(switched.config).toMatchObject({
      subjects: ['a'],
      subjectTransform: null,
      maxMsgs: 10,
      maxBytes: 9000,
      maxAge: 5e9,
    });
    expect(plan([{ ...limited, lastSeq: 23 }], [switched])[0]?.progress).toEqual({
      kind: 'switched',
      through: 20,
      late: 3,
    });
    const recreated = { ...limited, firstSeq: 1, lastSeq: 2, messages: 2 };
    expect(plan([recreated], [switched])[0]?.progress).toMatchObject({ late: 2 });
  });

  it('remembers the limit of a queue group whose members have left', () => {
    const members = ['a', 'b'].map((clientId) => subscription({ clientId, queue: 'q', isOffline: false }));
    const copy = copyOf(channel('a', { subscriptions: members }));
    const [later] = plan([channel('a', { subscriptions: [subscription({ queue: 'q', maxInFlight: 1 })] })], [copy]);
    expect(later?.consumers).toMatchObject([
      { consumer: 'q_work', clientId: null, maxAckPending: 20, isOnline: false },
    ]);
    expect(streamWithInFlight(later!, marked(copy))).toBeNull();
  });
});

describe('a durable', () => {
  it('keeps a consumer of its own beside one with a similar name', () => {
    const alike = [subscription({ clientId: 'a_b', durable: 'c' }), subscription({ clientId: 'a', durable: 'b_c' })];
    expect(new Set(planConsumers(alike, new Map()).map(({ consumer }) => consumer)).size).toBe(2);
  });

  it.each([
    [107, [3, 50, 106, 107], { start: 3, lastAcknowledged: 105 }],
    [107, [106, 107], { start: 106, lastAcknowledged: 105 }],
    [0, [], { start: 1, lastAcknowledged: 0 }],
  ])('sent %i with %j open starts its consumer at the first open message', (lastSent, unacknowledged, expected) => {
    expect(consumerStart({ lastSent, unacknowledged })).toEqual(expected);
  });

  it('lists its open messages in at most 50 ranges', () => {
    expect(rangesText([3, 5, 6, 7])).toBe('3, 5-7');
    expect(rangesText(Array.from({ length: 60 }, (_, index) => index * 2))).toMatch(/, 98, …$/);
  });
});

it('a switch is hindered by a new message, a channel that is new or gone, and a durable that is online or has moved on', () => {
  const whole = (...channels: StreamingChannel[]) => ({ channels: plan(channels) }) as MovePlan;
  const withDurable = (more = {}) => whole(channel('a', { subscriptions: [subscription(more)] }));
  const kinds = (now: MovePlan, moved: Map<string, MovedDurable[]> | null = null) =>
    hindrancesBetween(withDurable(), now, moved).map(({ kind }) => kind);
  const moved = new Map([['a', [{ consumer: 'app_work', lastSent: 15, pending: 0 } as MovedDurable]]]);
  expect(kinds(withDurable(), moved)).toEqual([]);
  expect(kinds(whole(channel('a', { lastSeq: 21 }), channel('b')))).toEqual(['stillPublishing', 'stillPublishing']);
  expect(kinds(whole())).toEqual(['changed']);
  expect(kinds(withDurable({ isOffline: false }))).toEqual(['durableOnline']);
  expect(kinds(withDurable({ lastSent: 16 }), moved)).toEqual(['durableOnline']);
});

it('the time left allows for publishers, and is unknown while they are faster', () => {
  const pace = (...samples: PaceSample[]) => paceOf(samples.reduce<readonly PaceSample[]>(withSample, []));
  const start = { at: 20_000, copied: 0, left: 9000 };
  expect(pace(start)).toEqual({ rate: null, timeLeft: null });
  expect(pace({ ...start, at: 0 }, start, { at: 22_000, copied: 4000, left: 6000 })).toEqual({
    rate: 2000,
    timeLeft: 4000,
  });
  expect(pace(start, { at: 22_000, copied: 4000, left: 9500 })).toEqual({ rate: 2000, timeLeft: null });
});
