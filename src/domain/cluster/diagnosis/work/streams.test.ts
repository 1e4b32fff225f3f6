import { describe, expect, it } from 'vitest';
import { at } from '#testing/builders.ts';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import {
  link,
  monitored,
  serverDown as unknown,
  serverTime,
  twoStreams,
  work,
  worker,
  type WorkChange,
} from '#testing/work-states.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { ReportedStreamConfig, SourceFacts } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { workRules } from './rules.ts';

const good = work({});
const stream = (S: WorkChange) => work({ S });
const rejecting = { discard: 'new', maxMessages: 100 } as const;

/** Gains a message a second. */
const growing = (config: Partial<ReportedStreamConfig>, count = (elapsed: number) => 100 + elapsed / 1000) =>
  work((ms, elapsed) => ({
    S: { config, state: { messages: count(elapsed), firstTime: serverTime(0), lastTime: serverTime(ms) } },
  }));

const mirror = (change: Partial<SourceFacts> = {}, rest: WorkChange = {}): WorkChange => ({
  config: { mirrorOf: 'UP' },
  mirror: link(change),
  ...rest,
});
const behindUpstream = (settings: object) =>
  work({
    S: mirror({}, { config: { mirrorOf: 'UP', other: { mirror: { name: 'UP', ...settings } } } }),
    UP: { state: { messages: 50_000, lastSeq: 50_000 } },
  });
const source: WorkChange = { config: { sourcesOf: ['UP'] }, sources: [link()] };
const recreated: WorkChange = { created: serverTime(20_000), state: { messages: 3, lastSeq: 3 } };
const older = twoStreams.changeServer('n1', { version: '2.14.10' });
const ephemerals = (count: number, waiting = 0) =>
  Array.from({ length: count }, (_, index) => worker({ waiting }, { durable: false }, `e${index}`));
const quickLeak = { other: monitored({ 'idle-ephemerals-warn': '5', 'growth-window': '1m' }) };
const leaking = (waiting: number) =>
  work((_, elapsed) => ({
    S: { config: quickLeak, consumers: ephemerals(Math.min(12, 5 + Math.floor(elapsed / 20_000)), waiting) },
  }));

const removal = { event: 'e1', at: at(20_000), client: 'faststream', fields: ['num_replicas', 'max_age'] };
const reduced = (client: string | null) => {
  const stream = streamKey(domainName(''), accountId('APP'), streamName('S'));
  return work({ sources: { replicaRemovals: () => new Map([[stream, { ...removal, client }]]) } });
};

const cases: readonly RuleCase[] = [
  {
    code: 'replicasRemoved',
    severity: 'P2',
    says: /^APP \/ S was reduced to one replica \| The client faststream updated S at .* Changed: num_replicas, max_age\.$/,
    good,
    bad: reduced('faststream'),
    unknown,
  },
  {
    code: 'replicasRemoved',
    severity: 'P3',
    when: 'the client is unknown',
    says: /S lost its other replicas at .* does not know who did\.$/,
    good,
    bad: reduced(null),
    unknown,
  },
  {
    code: 'streamFull',
    severity: 'P2',
    says: 'APP / S is full and rejecting messages | S has reached its max_msgs: 100 of 100. Its discard policy is New.',
    good,
    bad: stream({ config: rejecting }),
    unknown,
    harmless: {
      'a stream that discards old messages': stream({ config: { maxMessages: 100 } }),
      'a sealed stream': stream({ config: { ...rejecting, sealed: true } }),
      'a stream that is not monitored': stream({ config: { ...rejecting, other: monitored({ enabled: 'false' }) } }),
    },
  },
  {
    code: 'streamFull',
    severity: 'P2',
    when: 'no further message fits',
    says: /S has reached its max_bytes: 1(\.0+)?\sKiB of 1\.0\d?\sKiB/,
    good,
    bad: stream({ config: { discard: 'new', maxBytes: 1030 } }),
    unknown,
  },
  {
    code: 'streamNearlyFull',
    severity: 'P3',
    says: /^APP \/ S is nearly full \| S is at 92\s?% of its max_msgs: 92 of 100\.$/,
    good: stream({ config: rejecting, state: { messages: 70 } }),
    bad: stream({ config: rejecting, state: { messages: 92 } }),
    unknown,
  },
  {
    code: 'streamFullSoon',
    severity: 'P3',
    says: /will soon be full and reject messages \| At its recent rate, S reaches its max_msgs in about 38\smin/,
    good,
    bad: growing({ discard: 'new', maxMessages: 3000 }),
    unknown,
    harmless: {
      'one jump': growing({ discard: 'new', maxMessages: 3000 }, (elapsed) => (elapsed < 60_000 ? 100 : 2000)),
      'messages that expire first': growing({ discard: 'new', maxMessages: 3000, maxAge: 1_200_000 }),
      'a limit that is far off': growing({ discard: 'new', maxMessages: 30_000 }),
    },
  },
  {
    code: 'streamDropsSoon',
    severity: 'advice',
    says: /^APP \/ S will soon drop its oldest messages \| .* in about 38\smin/,
    good,
    bad: growing({ maxMessages: 3000 }),
    unknown,
  },
  {
    code: 'workQueueNoConsumer',
    severity: 'P2',
    says: /^APP \/ S is a work queue without a consumer \| .* Messages in it: 100\.$/,
    good: stream({ config: { retention: 'workqueue' }, consumers: [worker()] }),
    bad: stream({ config: { retention: 'workqueue' } }),
    unknown,
    harmless: {
      'an empty queue': stream({ config: { retention: 'workqueue' }, state: { messages: 0 } }),
      'a queue that is a source': work({
        S: { config: { retention: 'workqueue' } },
        UP: { config: { sourcesOf: ['S'] }, sources: [link({ name: 'S' })] },
      }),
    },
  },
  {
    code: 'interestNoConsumer',
    severity: 'P2',
    says: /^APP \/ S has no consumer and is discarding messages \| .*: 3\d\d\.$/,
    good,
    bad: work((ms) => ({ S: { config: { retention: 'interest' }, state: { messages: 0, lastSeq: 100 + ms / 1000 } } })),
    unknown,
    harmless: { 'a stream without publishers': stream({ config: { retention: 'interest' } }) },
  },
  {
    code: 'streamConsumerLimit',
    severity: 'P3',
    says: /\| S has 9 consumers, and its max_consumers is 10\.$/,
    good,
    bad: stream({ config: { maxConsumers: 10 }, consumers: ephemerals(9) }),
    unknown,
    harmless: { 'a stream for one consumer': stream({ config: { maxConsumers: 1 }, consumers: [worker()] }) },
  },
  {
    code: 'ephemeralLeak',
    severity: 'P3',
    says: /\| Of the 8 consumers of S, 8 are ephemeral and have no client\.$/,
    good,
    bad: leaking(0),
    unknown,
    harmless: { 'consumers that are in use': leaking(1) },
  },
  {
    code: 'streamStalled',
    severity: 'P2',
    when: 'each retry clears the error',
    says: /^APP \/ S is not receiving from an upstream \| S has had no working link to UP .* error: stream not found$/,
    good: stream(mirror()),
    bad: work((_, elapsed) => ({ S: mirror(elapsed % 20_000 < 10_000 ? { error: 'stream not found' } : {}) })),
    clearsWithin: 90_000,
    unknown,
    harmless: {
      'an upstream whose server is down': work({ S: mirror({ active: 600_000 }) }, twoStreams.kill('n2')),
      'the wait for a retry after a restart': work(
        (_, elapsed) => ({ S: mirror(elapsed < 100_000 ? { active: 600_000 + elapsed } : {}) }),
        twoStreams.restart('n2', 20_000),
      ),
    },
  },
  {
    code: 'streamStalled',
    severity: 'P2',
    when: 'one source was never reached',
    says: /no working link to FAR \(\$JS\.edge\.API\) .* error: —$/,
    good: stream(source),
    bad: stream({ ...source, sources: [link(), link({ name: 'FAR', external: '$JS.edge.API', active: null })] }),
    clearsWithin: 90_000,
    unknown,
  },
  {
    code: 'streamStalled',
    severity: 'P2',
    when: 'only the requests for a new consumer arrive',
    says: /has had no working link to UP .* error: —$/,
    good: stream(mirror()),
    bad: work((_, elapsed) => ({ S: mirror({ active: elapsed % 10_000 }) })),
    clearsWithin: 90_000,
    unknown,
    harmless: {
      'late heartbeats once a minute': work((_, elapsed) => ({
        S: mirror(elapsed % 60_000 < 8000 ? { active: elapsed % 60_000 } : {}),
      })),
    },
  },
  {
    code: 'upstreamMissing',
    severity: 'P2',
    says: /does not exist \| S has the upstream GONE, and its account has no stream of that name\.$/,
    good: stream(mirror()),
    bad: stream(mirror({ name: 'GONE', active: null })),
    clearsWithin: 90_000,
    unknown,
  },
  {
    code: 'streamLagging',
    severity: 'P3',
    says: 'APP / S is lagging behind an upstream | S is not catching up with UP. Its lag in messages is 20,000.',
    good: stream(mirror()),
    bad: stream(mirror({ lag: 20_000 })),
    unknown,
    harmless: { 'a mirror that is catching up': work((ms) => ({ S: mirror({ lag: 1e6 - ms }) })) },
  },
  {
    code: 'streamLagging',
    severity: 'P3',
    when: 'the mirror reports no lag',
    says: /Its lag in messages is 49,900\.$/,
    good: stream(mirror()),
    bad: behindUpstream({}),
    unknown,
    harmless: { 'a mirror with a filter': behindUpstream({ filter_subject: 'UP.rare' }) },
  },
  {
    code: 'upstreamRecreated',
    severity: 'P1',
    says: /no longer matches an upstream \| UP was .* up to sequence 100\. Its last sequence is now 3\.$/,
    good: stream(mirror()),
    bad: work({ S: mirror(), UP: recreated }),
    repaired: work({ S: mirror({}, { ...recreated, created: serverTime(30_000) }), UP: recreated }),
    unknown: work({ S: mirror() }, twoStreams.kill('n2')),
    harmless: {
      'a busy mirror whose server responds last': work((ms) => ({
        S: mirror({}, { state: { lastSeq: ms + 50 } }),
        UP: { state: { lastSeq: ms } },
      })),
      'a busy mirror whose upstream’s report is old': (ms, elapsed) => {
        const state = { lastSeq: 100 + ms };
        const { observations } = work({ S: mirror({}, { state }), UP: { state } })(ms, elapsed);
        const isMissed = (one: Observation) =>
          one.kind === 'placement' && one.reply.accounts.some(({ streams }) => streams[0]?.name === 'UP');
        return { observations: observations.filter((one) => elapsed === 0 || !isMissed(one)) };
      },
      'an upstream that was restored': work({ S: mirror(), UP: { created: serverTime(20_000) } }),
    },
  },
  {
    code: 'upstreamRecreated',
    severity: 'P1',
    when: 'it is a source',
    says: /up to sequence 100\. Its last sequence is now 3\.$/,
    good: work({ S: source }, older),
    bad: work({ S: source, UP: recreated }, older),
    repaired: work({ UP: recreated }, older),
    unknown,
    harmless: { 'a server that starts the source again': work({ S: source, UP: recreated }) },
  },
  {
    code: 'streamThreshold',
    severity: 'P2',
    says: 'APP / S has crossed a monitoring threshold | S is at 100, and msgs-critical is set to 100.',
    good: stream({ config: { other: monitored({ 'msgs-critical': '99' }) } }),
    bad: stream({ config: { other: monitored({ 'msgs-critical': '100' }) } }),
    unknown,
  },
];
ruleTable(cases, workRules);

describe('the thresholds of nats server check stream', () => {
  it.each([
    [{ 'msgs-warn': '100', 'msgs-critical': '10' }, 'P3 msgs-warn'],
    [{ 'subjects-warn': '5', 'subjects-critical': '10' }, 'P2 subjects-critical'],
    [{ 'subjects-warn': '10', 'subjects-critical': '20' }, 'P3 subjects-warn'],
    [{ 'subjects-warn': '20', 'subjects-critical': '30' }, null],
    [{ 'subjects-warn': '30', 'subjects-critical': '20' }, 'P2 subjects-critical'],
    [{ 'subjects-warn': '9', 'subjects-critical': '5' }, null],
    [{ 'min-sources': '3' }, 'P2 min-sources'],
    [{ 'max-sources': '1' }, 'P2 max-sources'],
    [{ 'min-sources': '2', 'max-sources': '2' }, null],
  ])('%o, with 100 messages, 10 subjects and 2 sources: %s', (settings, expected) => {
    const state = stream({ config: { sourcesOf: ['A', 'B'], other: monitored(settings) }, state: { subjects: 10 } });
    const finding = new Watch(workRules).keep(state, 30_000).find('streamThreshold');
    expect(finding ? `${finding.severity} ${finding.values['setting'] as string}` : null).toBe(expected);
  });
});

it('a full stream is not green', () => {
  const { replay } = new Watch(workRules).keep(stream({ config: rejecting }), 2000);
  expect(replay.stream('S')).toMatchObject({ health: 'healthy', intake: 'full', mark: 'warn' });
});

it('a stream keeps its finding from nearly full to full', () => {
  const watch = new Watch(workRules).keep(stream({ config: rejecting, state: { messages: 95 } }), 150_000);
  const { id, firstSeen } = watch.find('streamNearlyFull')!;
  expect(watch.keep(stream({ config: rejecting }), 12_000).find('streamFull')).toMatchObject({ id, firstSeen });
  watch.keep(stream({ config: rejecting, state: { messages: 99 } }), 30_000);
  expect(watch.find('streamFull')).toMatchObject({ phase: 'open' });
});

it('a mirror’s skipped messages stay a problem when the new upstream passes its position', () => {
  const watch = new Watch(workRules).keep(work({ S: mirror(), UP: recreated }), 40_000);
  const passed = { state: { lastSeq: 500 } };
  watch.keep(work({ S: mirror({}, passed), UP: { ...recreated, ...passed } }), 60_000);
  expect(watch.find('upstreamRecreated')).toMatchObject({ phase: 'open', values: { position: 100 } });
});

it.each([
  [10, { limit: 'default_max_consumers', max: 10 }],
  [11, undefined],
])('the server’s default of 10 consumers, with %i of them: %o', (count, values) => {
  const limits = { duplicateWindow: 0, maxAckPending: 0, maxRequestBatch: 0, maxConsumers: 10 };
  const withLimits = (one: Observation) =>
    ('reply' in one && 'totals' in one.reply
      ? { ...one, reply: { ...one.reply, totals: { ...one.reply.totals, limits } } }
      : one) as Observation;
  const state = (ms: number) => ({
    observations: stream({ consumers: ephemerals(count, 1) })(ms, ms).observations.map(withLimits),
  });
  const finding = new Watch(workRules).keep(state, 30_000).find('streamConsumerLimit');
  expect(finding?.values).toEqual(values && expect.objectContaining(values));
});
