import { describe, expect, it } from 'vitest';
import { brokenConsumer, consumerBreakages } from '#testing/asset-config/consumer-breakages.ts';
import { accountOf, consumerContext, type ConsumerCase } from '#testing/asset-config/consumer-world.ts';
import { Random } from '#testing/asset-config/random.ts';
import { testbedLimits } from '#testing/asset-config/stream-world.ts';
import { minute, second } from '#domain/config/schema/duration.ts';
import { consumerConfig, type ConsumerConfig } from './fields.ts';
import { consumerRules, type ConsumerRule } from './rules.ts';
import { validateConsumer } from './validate.ts';

const problemsOf = (tried: ConsumerCase, version = '2.15.3') =>
  validateConsumer(tried.config, consumerContext(tried, testbedLimits[accountOf(tried.home)], version));
const tryOf = (config: Partial<ConsumerConfig>, before: ConsumerConfig | null = null): ConsumerCase => ({
  home: 'PLAIN',
  before,
  config: consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ...config }),
});
const rulesOf = (...args: Parameters<typeof problemsOf>) => problemsOf(...args).map(({ rule }) => rule);

describe('a single violated rule is the only one reported, with its error code', () => {
  const rules = Object.keys(consumerBreakages) as (keyof typeof consumerBreakages)[];
  it.each(rules)('%s', (rule) => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const errors = problemsOf(brokenConsumer(rule, new Random(seed))).filter(({ severity }) => severity === 'error');
      expect([...new Set(errors.map((error) => error.rule))]).toEqual([rule]);
      expect(errors[0]?.code).toBe(consumerRules[rule].code);
    }
  });
});

it('a plain consumer has no problems', () => {
  expect(problemsOf(tryOf({}))).toEqual([]);
});

it('a different consumer with the same name is rejected, but an identical one is not', () => {
  expect(problemsOf(tryOf({ durableName: 'THERE', description: 'other' }))).toMatchObject([
    { rule: 'nameInUse', code: 10148, fields: ['durableName'] },
  ]);
  expect(rulesOf(tryOf({ durableName: 'THERE' }))).toEqual(['sameConsumerExists']);
});

describe('version-dependent rules', () => {
  it.each(['2.14.11', '2.15.4'])('%s keeps a flow control heartbeat of up to a minute', (version) => {
    const rules = (heartbeat: number) =>
      rulesOf(tryOf({ ackPolicy: 'flow_control', deliverSubject: 'to.me', heartbeat }), version);
    expect([0, second, 60 * second].flatMap(rules)).toEqual([]);
    for (const heartbeat of [second - 1, 61 * second]) expect(rules(heartbeat)).toEqual(['flowHeartbeatOutOfRange']);
  });

  it('a reserved subject is rejected by patch releases that reserve it, and accepted earlier', () => {
    const tried = tryOf({ deliverSubject: '$JS.EVENT.A' });
    expect(problemsOf(tried, '2.14.10')).toMatchObject([{ rule: 'deliverSubjectReserved', code: 10112 }]);
    expect(rulesOf(tried, '2.15.2')).toEqual([]);
  });

  it('partially overlapping filters are accepted from 2.12.5 on', () => {
    const tried = tryOf({ filterSubjects: ['plain.*.a', 'plain.b.*'] });
    expect(rulesOf(tried, '2.12.5')).toEqual([]);
    expect(rulesOf(tried, '2.12.4')).toEqual(['filtersOverlap']);
  });

  it('pull request limits cannot be negative before 2.12', () => {
    for (const field of ['maxWaiting', 'maxRequestBatch', 'maxRequestExpires']) {
      const tried = tryOf({ [field]: -1 });
      expect(rulesOf(tried, '2.12.0')).toEqual([]);
      expect(problemsOf(tried, '2.11.17')).toMatchObject([{ rule: 'negativeNotTaken', fields: [field] }]);
    }
    const push = tryOf({ deliverSubject: 'to.me', maxWaiting: -1, maxRequestBatch: -1 });
    expect(problemsOf(push, '2.11.17')).toMatchObject([{ rule: 'negativeNotTaken', fields: ['maxWaiting'] }]);
  });

  it.each([
    ['unlimited', '2.10.12', '2.10.14'],
    [2, '2.10.22', '2.10.23'],
  ] as const)(
    'two backoff intervals with %s deliveries are rejected by %s, but not by %s',
    (maxDeliver, old, fixed) => {
      const tried = tryOf({ ackPolicy: 'explicit', backoff: [1e9, 2e9], maxDeliver });
      expect(problemsOf(tried, old)).toMatchObject([{ rule: 'backoffNeedsMoreDeliveries', parameters: { least: 3 } }]);
      expect(rulesOf(tried, fixed)).toEqual([]);
    },
  );

  it('a negative max deliver with a backoff is rejected before 2.12', () => {
    const tried = tryOf({ maxDeliver: -3, backoff: [1_000_000_000] });
    expect(rulesOf(tried, '2.12.0')).toEqual(['limitBelowMinusOne']);
    expect(rulesOf(tried, '2.11.17')).toEqual(['limitBelowMinusOne', 'backoffLongerThanDeliveries']);
    expect(rulesOf(tryOf({ maxDeliver: -3 }), '2.11.17')).toEqual(['limitBelowMinusOne']);
  });

  it("a filter outside the stream's subjects is rejected only by 2.9", () => {
    expect(problemsOf(tryOf({ filterSubject: 'elsewhere' }), '2.9.10')).toMatchObject([
      { code: 10093, severity: 'error' },
    ]);
    expect(rulesOf(tryOf({ filterSubject: 'elsewhere' }))).toEqual(['filterMatchesNothing']);
  });

  it('an enum value may be newer than its field', () => {
    const tried = tryOf({ priorityPolicy: 'prioritized', priorityGroups: ['g'] });
    expect(problemsOf(tried, '2.11.3')).toMatchObject([
      { rule: 'notSupported', fields: ['priorityPolicy'], code: null },
    ]);
    expect(rulesOf(tried, '2.12.0')).toEqual([]);
  });
});

describe('warnings', () => {
  it.each<[ConsumerRule, Partial<ConsumerConfig>]>([
    ['metadataReserved', { metadata: { '_nats.level': '1' } }],
    ['ackWaitOverruled', { ackWait: second, backoff: [minute], maxDeliver: 4 }],
    ['flowHeartbeatOverruled', { ackPolicy: 'flow_control', deliverSubject: 'to.me', heartbeat: 5 * second }],
    ['limitBelowMinusOne', { maxDeliver: -4 }],
    ['filterMatchesNothing', { filterSubjects: ['elsewhere'] }],
    ['nameNotSendable', { durableName: 'a\u0001b' }],
  ])('%s', (rule, config) => {
    expect(rulesOf(tryOf(config))).toEqual([rule]);
  });

  it('a changed delivery subject, and a pause', () => {
    const push = consumerConfig({ durableName: 'C', ackPolicy: 'explicit', deliverSubject: 'to.me' });
    expect(rulesOf(tryOf({ deliverSubject: 'to.you' }, push))).toEqual(['deliverSubjectMoves']);
    expect(rulesOf(tryOf({ deliverSubject: 'to.me', pauseUntil: '2030-01-01T00:00:00Z' }, push))).toEqual([
      'pauseNotByEdit',
    ]);
  });

  it('the same time in another notation is not a change', () => {
    const by = { deliverPolicy: 'by_start_time', optStartTime: '2026-01-02T03:04:05Z' } as const;
    const before = consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ...by });
    expect(rulesOf(tryOf({ ...by, optStartTime: '2026-01-02T04:04:05.000+01:00' }, before))).toEqual([]);
  });
});
