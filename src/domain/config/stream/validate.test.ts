import { describe, expect, it } from 'vitest';
import { aServer } from '#testing/asset-config/cluster.ts';
import { Random } from '#testing/asset-config/random.ts';
import { brokenStream } from '#testing/asset-config/random-stream.ts';
import { source } from '#testing/asset-config/sources.ts';
import { streamBreakages } from '#testing/asset-config/stream-breakages.ts';
import { contextOf, testbedLimits, type StreamCase } from '#testing/asset-config/stream-world.ts';
import { fc, test } from '#testing/property.ts';
import { limitsOf } from '#testing/server-limits.ts';
import { isToken } from '#transport/subject.ts';
import { clusterName, domainName } from '#domain/base/ids.ts';
import { placementContext } from '#domain/cluster/placement/constraints.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import { minute } from '#domain/config/schema/duration.ts';
import type { PlacementScope, StreamContext } from './context.ts';
import { streamConfig, type StreamConfig } from './fields.ts';
import { streamRules, type StreamRule } from './rules.ts';
import { isRefused, validateStream } from './validate.ts';

/** Three servers in three zones, as in the tests against real servers. */
function room(totals: Partial<JszTotals> = {}, names = ['n1', 'n2', 'n3']): PlacementScope {
  const servers = names.map((name, index) =>
    aServer({ name, tags: [`az:${'abc'.charAt(index % 3)}`], leads: name === 'n1', totals }),
  );
  return { fit: placementContext(servers), domain: domainName(''), cluster: clusterName('C1') };
}

const contextFor = (tried: StreamCase, version = '2.15.1') => contextOf(tried, testbedLimits, room(), version);
const tryOf = (config: Partial<StreamConfig>, before: StreamConfig | null = null): StreamCase => ({
  account: 'APP',
  before,
  consumer: null,
  config: streamConfig({ name: 'S', subjects: ['s.>'], ...config }),
});
const problemsOf = (tried: StreamCase, version?: string, change: Partial<StreamContext> = {}) =>
  validateStream(tried.config, { ...contextFor(tried, version), ...change });
const rulesOf = (...args: Parameters<typeof problemsOf>) => problemsOf(...args).map(({ rule }) => rule);

describe('a single violated rule is the only one reported, with its error code', () => {
  const rules = Object.keys(streamBreakages) as (keyof typeof streamBreakages)[];
  it.each(rules)('%s', (rule) => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const tried = brokenStream(rule, new Random(seed));
      const errors = problemsOf(tried).filter(({ severity }) => severity === 'error');
      expect([...new Set(errors.map((error) => error.rule))]).toEqual([rule]);
      expect(errors[0]?.code).toBe(streamRules[rule].code);
      expect(isRefused(errors)).toBe(true);
    }
  });
});

it('a stream without a name reports only that, although its subject would default to the name', () => {
  expect(rulesOf(tryOf({ name: '', subjects: [] }))).toEqual(['nameMissing']);
});

it('a plain stream has no problems', () => {
  expect(problemsOf(tryOf({}))).toEqual([]);
});

describe('version-dependent rules', () => {
  it('a field newer than the oldest server is rejected from 2.12 on and silently dropped before', () => {
    const reported = (version: string) => problemsOf(tryOf({ allowBatchPublish: true }), version)[0];
    expect(reported('2.12.3')).toMatchObject({ rule: 'notSupported', code: 10025, parameters: { since: '2.14' } });
    expect(reported('2.11.0')).toMatchObject({ rule: 'notSupported', code: null, fields: ['allowBatchPublish'] });
    expect(reported('2.14.0')).toBeUndefined();
    expect(rulesOf(tryOf({ allowBatchPublish: true }), '2.10.0', { version: null })).toEqual([]);
  });

  it('a nested field may be newer than its parent', () => {
    const consumer = { name: 'C', deliverSubject: 'to.me' };
    const tried = tryOf({ sources: [source({ name: 'GONE', consumer })] });
    const problems = problemsOf(tried, '2.12.0').filter(({ severity }) => severity === 'error');
    expect(problems).toMatchObject([{ rule: 'notSupported', fields: ['sources.0.consumer'] }]);
  });

  it.each<[StreamRule, Partial<StreamConfig>, Partial<StreamConfig>, string, string]>([
    ['maxConsumersChanged', { maxConsumers: 5 }, {}, '2.12.4', '2.12.5'],
    ['retentionChanged', { retention: 'interest' }, {}, '2.9.25', '2.10.0'],
    [
      'republishChanged',
      { republish: { source: 's.>', destination: 'r.>', headersOnly: false } },
      {},
      '2.9.25',
      '2.10.0',
    ],
    ['mirrorChanged', {}, { subjects: [], mirror: source({ name: 'ORIGIN' }) }, '2.11.9', '2.12.0'],
    [
      'transformDestination',
      { subjectTransform: { source: 's.*', destination: 'x.{{left(1,2)}}' } },
      {},
      '2.14.2',
      '2.15.0',
    ],
  ])('%s applies only to older servers', (rule, after, before, old, young) => {
    const was = streamConfig({ name: 'S', subjects: ['s.>'], ...before });
    const tried = tryOf({ subjects: ['s.>'], ...after }, was);
    expect(rulesOf(tried, old)).toContain(rule);
    expect(rulesOf(tried, young)).not.toContain(rule);
  });
});

describe('warnings', () => {
  it.each<[StreamRule, Partial<StreamConfig>]>([
    ['metadataReserved', { metadata: { '_nats.level': '1' } }],
    ['replicasEven', { replicas: 2 }],
    ['limitBelowMinusOne', { maxMsgs: -5 }],
    ['denyPurgeLifted', { denyPurge: true, subjectDeleteMarkerTtl: minute }],
    ['originMissing', { sources: [source({ name: 'GONE' })] }],
    [
      'startGivenTwice',
      { sources: [source({ name: 'ORIGIN', optStartSeq: 4, optStartTime: '2026-01-02T03:04:05Z' })] },
    ],
    [
      'originNameDoubtful',
      { subjects: [], mirror: source({ name: 'a.b', external: { api: 'hub.api', deliver: '' } }) },
    ],
  ])('%s', (rule, config) => {
    const problems = problemsOf(tryOf(config));
    expect(problems.map((problem) => problem.rule)).toEqual([rule]);
    expect(isRefused(problems)).toBe(false);
  });

  it('an identical existing stream', () => {
    expect(rulesOf(tryOf({ name: 'TAKEN', subjects: ['taken.>', 'also.*.taken'] }))).toEqual(['sameStreamExists']);
  });

  it('a higher first sequence after creation, which is refused because a restart would purge the stream', () => {
    const problems = problemsOf(tryOf({ firstSeq: 9 }, streamConfig({ name: 'S', subjects: ['s.>'] })));
    expect([problems.map(({ rule }) => rule), isRefused(problems)]).toEqual([['firstSeqRaised'], true]);
  });

  it('a name that a server accepts but the console cannot send', () => {
    expect(problemsOf(tryOf({ name: 'a\u0001b' }))).toMatchObject([{ rule: 'nameNotSendable', code: null }]);
  });
});

describe('replica placement', () => {
  const withUnresponsive = (...unresponsive: readonly string[]): PlacementScope => {
    const { fit, ...rest } = room();
    const servers = [...fit.servers.values()].map((server) =>
      unresponsive.includes(server.name) ? { ...server, presence: { kind: 'neverHeard' as const } } : server,
    );
    return { ...rest, fit: placementContext(servers) };
  };

  it('the meta leader counts an unresponsive server while the rest form a quorum', () => {
    expect(rulesOf(tryOf({ replicas: 3 }), '2.15.1', { room: withUnresponsive('n3') })).toEqual(['placementOnSilent']);
    expect(rulesOf(tryOf({ replicas: 3 }), '2.15.1', { room: withUnresponsive('n2', 'n3') })).toEqual([
      'placementImpossible',
    ]);
  });

  it('servers in the same zone count once when zones must be unique', () => {
    const unique = room({ uniqueTag: 'az:' }, ['n1', 'n2', 'n3', 'n4']);
    expect(rulesOf(tryOf({ replicas: 3 }), '2.15.1', { room: unique })).toEqual([]);
    expect(rulesOf(tryOf({ replicas: 4 }), '2.15.1', { room: unique })).toContain('placementImpossible');
  });

  it('obstacles are reported with the fields that cause them', () => {
    const [problem] = problemsOf(tryOf({ placement: { cluster: '', tags: ['gpu'], preferred: '' } }));
    expect(problem).toMatchObject({
      fields: ['replicas', 'placement.tags'],
      parameters: { fitting: 0, replicas: 1, obstacles: ['missingTag'] },
    });
  });

  it('the duplicate window cannot exceed the server limit', () => {
    const limited = room({ limits: limitsOf({ duplicateWindow: minute }) });
    expect(problemsOf(tryOf({ duplicateWindow: minute + 1 }), '2.15.3', { room: limited })).toMatchObject([
      { rule: 'duplicateWindowBeyondServer', code: 10052, parameters: { most: '1m' } },
    ]);
    for (const duplicateWindow of [0, minute])
      expect(rulesOf(tryOf({ duplicateWindow }), '2.15.3', { room: limited })).toEqual([]);
  });

  it('a tiered account rejects a replica count that it has no tier for', () => {
    const limits = { kind: 'tiered', tiers: new Map() } as const;
    expect(problemsOf(tryOf({}), '2.15.1', { limits })).toMatchObject([{ rule: 'accountHasNoTier', code: 10120 }]);
  });
});

test.prop([fc.string({ unit: 'grapheme', maxLength: 20 })])('every valid name is a valid subject token', (name) => {
  const bad = problemsOf(tryOf({ name })).filter(({ fields: [first] }) => first === 'name');
  if (bad.length === 0) expect(isToken(name)).toBe(true);
});

test.prop([fc.integer({ min: 0, max: 2 ** 31 })])('no combination of settings makes the rules throw', (seed) => {
  const random = new Random(seed);
  const rules = Object.keys(streamBreakages) as (keyof typeof streamBreakages)[];
  const merged = {
    ...brokenStream(random.pick(rules), random).config,
    ...brokenStream(random.pick(rules), random).config,
  };
  expect(Array.isArray(problemsOf({ account: 'APP', before: null, consumer: null, config: merged }))).toBe(true);
});

describe('what depends on the version of the servers', () => {
  const withoutSource = source({ name: 'HELD1', subjectTransforms: [{ source: '', destination: '' }] });

  it.each<[StreamRule, string, string, Partial<StreamConfig>]>([
    ['tagExclusionNotSupported', '2.11.17', '2.12.0', { placement: { cluster: '', tags: ['!az:b'], preferred: '' } }],
    ['transformNeedsSource', '2.10.29', '2.11.0', { sources: [withoutSource] }],
    ['transformNeedsSource', '2.10.29', '2.11.0', { subjects: [], mirror: withoutSource }],
    // The account has 10 MB, of which two R1 streams reserve 8.
    ['accountMiscounted', '2.10.8', '2.10.7', { replicas: 2 }],
    ['accountMiscounted', '2.11.14', '2.11.15', { replicas: 2 }],
    ['accountMiscounted', '2.12.4', '2.12.5', { replicas: 2 }],
    ['accountStorage', '2.12.9', '2.12.8', { replicas: 3, maxBytes: 1_000_000 }],
    ['accountStorage', '2.14.1', '2.14.0', { replicas: 3, maxBytes: 1_000_000 }],
  ])('%s applies to %s, but not to %s', (rule, rejecting, accepting, config) => {
    const tried: StreamCase = { ...tryOf(config), account: 'LIMITED' };
    expect(rulesOf(tried, rejecting)).toContain(rule);
    expect(isRefused(problemsOf(tried, accepting))).toBe(false);
  });
});
