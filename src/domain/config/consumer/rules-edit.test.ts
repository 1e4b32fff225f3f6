import { describe, expect, it } from 'vitest';
import { consumerName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import { hour, second } from '#domain/config/schema/duration.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import type { ConsumerContext } from './context.ts';
import { consumerChanges } from './diff.ts';
import { effectiveConsumer } from './effective.ts';
import { consumerConfig, consumerFields, type ConsumerConfig, type ConsumerField } from './fields.ts';
import { validateConsumer } from './validate.ts';

type Given = Partial<ConsumerConfig>;

const stream = streamConfig({ name: 'S', subjects: ['s.>'], replicas: 3 });
const of = (given: Given) => consumerConfig({ durableName: 'C', ackPolicy: 'explicit', ...given });
const effective = (given: Given) =>
  effectiveConsumer(of(given), { version: null, stream, limits: null, serverLimits: null });

/** The problems with changing one consumer configuration into another, as rule and field. */
function report(before: Given, after: Given, more: Partial<ConsumerContext> = {}): readonly string[] {
  const consumers = [{ name: consumerName('C'), config: effective(before) }];
  const context = {
    version: parseVersion('2.15.1'),
    versions: [parseVersion('2.15.1')],
    stream,
    consumers,
    limits: null,
    serverLimits: null,
    edited: of(before),
    ...more,
  };
  return validateConsumer(of(after), context).map(({ rule, fields }) => `${rule} ${fields[0]}`);
}

const push = { deliverSubject: 'to.me' } as const;
const beating = { ...push, heartbeat: second } as const;
const grouped = { priorityPolicy: 'pinned_client', priorityGroups: ['g'] } as const;
const at = (optStartTime: string) => ({ deliverPolicy: 'by_start_time', optStartTime }) as const;
const from = (optStartSeq: number | bigint) => ({ deliverPolicy: 'by_start_sequence', optStartSeq }) as const;
const ephemeral = { ...push, durableName: '', name: 'C' } as const;

/** For each field: its value before and after, all else equal, and the expected problem. */
const changes: Readonly<Record<ConsumerField, readonly [before: Given, after: Given, said: string | null]>> = {
  durableName: [{}, { durableName: 'D' }, 'nameChanged name'],
  name: [{ durableName: '', name: 'C' }, { durableName: '', name: 'D' }, 'nameChanged name'],
  deliverPolicy: [{}, { deliverPolicy: 'new' }, 'fieldChanged deliverPolicy'],
  optStartSeq: [from(2n ** 53n), from(2n ** 53n + 1n), 'fieldChanged optStartSeq'],
  optStartTime: [at('2026-01-02T03:04:05Z'), at('2026-01-02T03:04:05.001Z'), 'fieldChanged optStartTime'],
  replayPolicy: [{}, { replayPolicy: 'original' }, 'fieldChanged replayPolicy'],
  ackPolicy: [{}, { ackPolicy: 'all' }, 'fieldChanged ackPolicy'],
  maxWaiting: [{ maxWaiting: 511 }, {}, 'fieldChanged maxWaiting'],
  flowControl: [beating, { ...beating, flowControl: true }, 'fieldChanged flowControl'],
  heartbeat: [beating, { ...beating, heartbeat: second + 1 }, 'fieldChanged heartbeat'],
  memoryStorage: [{}, { memoryStorage: true }, 'fieldChanged memoryStorage'],
  direct: [ephemeral, { ...ephemeral, direct: true }, 'fieldChanged direct'],
  sourcing: [{}, { sourcing: true }, 'fieldChanged sourcing'],

  deliverSubject: [push, { deliverSubject: 'to.you' }, 'deliverSubjectMoves deliverSubject'],
  pauseUntil: [{}, { pauseUntil: '2040-01-02T03:04:05Z' }, 'pauseNotByEdit pauseUntil'],

  description: [{ description: 'a' }, { description: 'b' }, null],
  filterSubject: [{ filterSubject: 's.a' }, {}, null],
  filterSubjects: [{}, { filterSubjects: ['s.a', 's.b'] }, null],
  headersOnly: [{}, { headersOnly: true }, null],
  ackWait: [{}, { ackWait: hour }, null],
  maxDeliver: [{ maxDeliver: 3 }, {}, null],
  backoff: [{}, { backoff: [second, hour] }, null],
  maxAckPending: [{}, { maxAckPending: 'unlimited' }, null],
  sampleFrequency: [{}, { sampleFrequency: '50%' }, null],
  maxRequestBatch: [{}, { maxRequestBatch: 9 }, null],
  maxRequestExpires: [{}, { maxRequestExpires: second }, null],
  maxRequestMaxBytes: [{}, { maxRequestMaxBytes: 9 }, null],
  deliverGroup: [push, { ...push, deliverGroup: 'g' }, null],
  rateLimit: [push, { ...push, rateLimit: 2n ** 64n - 1n }, null],
  replicas: [{}, { replicas: 1 }, null],
  priorityPolicy: [grouped, { ...grouped, priorityPolicy: 'overflow' }, null],
  priorityGroups: [grouped, { ...grouped, priorityGroups: ['h'] }, null],
  priorityTimeout: [grouped, { ...grouped, priorityTimeout: hour }, null],
  inactiveThreshold: [{}, { inactiveThreshold: hour }, null],
  metadata: [{ metadata: { a: 'b' } }, {}, null],
};
const fields = Object.keys(changes).filter((key): key is ConsumerField => key in consumerFields);

describe('editing one field', () => {
  it.each(fields)('%s', (field) => {
    const [before, after, reported] = changes[field];
    const expected = reported === null ? [] : [reported];
    expect(report(before, after)).toEqual(expected);
    // And the reverse edit.
    expect(report(after, before)).toEqual(expected);
    expect(report(after, after)).toEqual([]);
  });

  it.each(fields)('is marked consistently with validation: %s', (field) => {
    const [before, after] = changes[field];
    const mark = consumerChanges(of(before), of(after)).find((change) => change.field === field)?.mark;
    const { edit } = consumerFields[field];
    const expected = edit.kind === 'free' || field === 'deliverSubject' ? 'free' : 'cannotChange';
    expect(mark?.kind).toBe(expected);
  });
});

describe('a difference is not an edit', () => {
  it.each<[string, Given, Given]>([
    ['of server defaults', {}, { maxWaiting: 512, ackWait: 30 * second, maxAckPending: 1_000 }],
    ['of values that the server treats as equal', { maxWaiting: -1, heartbeat: -1 }, { maxWaiting: 0, heartbeat: 0 }],
    ['of values that the server overrides', { ...push, ackPolicy: 'flow_control' }, { ...push, ackPolicy: 'flow_control', flowControl: true, heartbeat: second }], // oxfmt-ignore
    ['of a timestamp in another time zone', at('2026-01-02T03:04:05Z'), at('2026-01-02T00:34:05-02:30')],
    ['of a timestamp with trailing zeros', at('2026-01-02T03:04:05.12Z'), at('2026-01-02T03:04:05.120000000Z')],
    ['of the same timestamp to the nanosecond', at('2026-01-02T03:04:05.123456789Z'), at('2026-01-02T04:04:05.123456789+01:00')], // oxfmt-ignore
  ])('%s', (_, before, after) => {
    expect(report(before, after)).toEqual([]);
    expect(report(after, before)).toEqual([]);
  });
});

it('timestamps one nanosecond apart are different, as on the server', () => {
  expect(report(at('2026-01-02T03:04:05.123456789Z'), at('2026-01-02T03:04:05.123456788Z'))).toEqual([
    'fieldChanged optStartTime',
  ]);
});

it('switching between push and pull is rejected once, not for each related field', () => {
  expect(report(push, {})).toEqual(['pushAndPullExchanged deliverSubject']);
  expect(report({}, push)).toEqual(['pushAndPullExchanged deliverSubject']);
  expect(report(beating, {})).toEqual(['fieldChanged heartbeat', 'pushAndPullExchanged deliverSubject']);
});

it('name and consumer limit checks apply only to new consumers', () => {
  const full = { ...stream, maxConsumers: 1 };
  expect(report({ filterSubject: 's.a' }, { filterSubject: 's.b' }, { stream: full })).toEqual([]);
});

describe('changing a filter on a work queue', () => {
  const queue = { ...stream, retention: 'workqueue' } as const;
  const other = { name: consumerName('D'), config: of({ durableName: 'D', filterSubject: 's.d' }) };
  const move = (before: Given, after: Given) => report(before, after, { stream: queue, consumers: [other] });

  it("is reported if it overlaps another consumer's, which a cluster does not reject", () => {
    const shared = ['workQueueFilterShared filterSubject'];
    expect(move({ filterSubject: 's.a' }, { filterSubject: 's.*' })).toEqual(shared);
    expect(move({ filterSubject: 's.a' }, { filterSubjects: ['s.a', 's.d'] })).toEqual(shared);
    expect(move({ filterSubject: 's.a' }, {})).toEqual(shared);
    const all = { name: consumerName('ALL'), config: of({ durableName: 'ALL' }) };
    const beside = { stream: queue, consumers: [all] };
    expect(report({ filterSubject: 's.a' }, { filterSubject: 's.b' }, beside)).toEqual(shared);
  });

  it.each(['2.14.11', '2.15.4'])('is an error on %s if it overlaps', (version) => {
    const context = { stream: queue, consumers: [other], version: parseVersion(version) };
    expect(report({ filterSubject: 's.a' }, { filterSubject: 's.*' }, context)).toEqual([
      'workQueueFilterTaken filterSubject',
    ]);
    expect(report({ filterSubject: 's.a' }, {}, context)).toEqual(['workQueueSecondUnfiltered filterSubject']);
  });

  it('is not reported if it overlaps no other consumer or stays the same', () => {
    expect(move({ filterSubject: 's.a' }, { filterSubject: 's.b' })).toEqual([]);
    expect(move({ filterSubject: 's.*' }, { filterSubject: 's.*', description: 'x' })).toEqual([]);
    expect(move({}, { description: 'x' })).toEqual([]);
  });
});

describe('a new filter on a stream with Interest retention', () => {
  const rulesOn = (version: string, replicas: number, after: Given = { filterSubjects: ['s.a', 's.b'] }) =>
    report({ filterSubject: 's.a' }, after, {
      versions: [parseVersion(version)],
      stream: { ...stream, retention: 'interest', replicas },
    });

  it.each(['2.10.15', '2.10.27', '2.11.11', '2.12.3'])('is refused on %s, where followers forget it', (version) => {
    expect(rulesOn(version, 2)).toEqual(['filterChangeLosesMessages filterSubjects']);
    expect(rulesOn(version, 3, {})).toEqual(['filterChangeLosesMessages filterSubject']);
    expect(rulesOn(version, 1)).toEqual([]);
    expect(rulesOn(version, 3, { filterSubjects: ['s.a'], description: 'x' })).toEqual([]);
  });

  it.each(['2.10.14', '2.11.12', '2.12.4', '2.14.0'])('is accepted on %s', (version) => {
    expect(rulesOn(version, 3)).toEqual([]);
  });
});
