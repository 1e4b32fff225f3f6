import { describe, expect, it } from 'vitest';
import { source } from '#testing/asset-config/sources.ts';
import { errorsOf } from '#testing/asset-config/stream-errors.ts';
import { streamSamples } from '#testing/asset-config/stream-samples.ts';
import { consumerName } from '#domain/base/ids.ts';
import { parseVersion } from '#domain/base/version.ts';
import { hour, minute, second } from '#domain/config/schema/duration.ts';
import type { EditedStream } from './context.ts';
import { streamConfig, streamFields, type StreamConfig, type StreamField } from './fields.ts';

type Given = Partial<StreamConfig>;
const edited = (before: Given, consumers: EditedStream['consumers'] = []): EditedStream => ({
  config: streamConfig({ name: 'S', subjects: ['s.>'], duplicateWindow: 2 * minute, ...before }),
  members: [],
  consumers,
});
const change = (before: Given, after: Given, version = '2.15.1', consumers: EditedStream['consumers'] = []) =>
  errorsOf(
    { duplicateWindow: 2 * minute, ...after },
    { version: parseVersion(version), edited: edited(before, consumers) },
  );

const mirror = (name: string) => ({ subjects: [], duplicateWindow: 0, mirror: source({ name }) });

describe('a change that servers reject', () => {
  it.each<[string, Given, Given]>([
    ['nameChanged name', {}, { name: 'T' }],
    ['storageChanged storage', {}, { storage: 'memory' }],
    ['storageChanged storage', { storage: 'memory' }, {}],
    ['workQueueChanged retention', {}, { retention: 'workqueue' }],
    ['workQueueChanged retention', { retention: 'workqueue' }, {}],
    ['workQueueChanged retention', { retention: 'interest' }, { retention: 'workqueue' }],
    ['denyDeleteLifted denyDelete', { denyDelete: true }, {}],
    ['denyPurgeRemoved denyPurge', { denyPurge: true }, {}],
    ['ttlTurnedOff allowMsgTtl', { allowMsgTtl: true }, {}],
    ['schedulesTurnedOff allowMsgSchedules', { allowMsgSchedules: true, allowRollup: true }, {}],
    ['counterChanged allowMsgCounter', {}, { allowMsgCounter: true }],
    ['counterChanged allowMsgCounter', { allowMsgCounter: true }, {}],
    ['persistModeChanged persistMode', {}, { persistMode: 'async' }],
    ['persistModeChanged persistMode', { persistMode: 'async' }, {}],
    ['mirrorChanged mirror', mirror('A'), mirror('B')],
    ['mirrorChanged mirror', {}, mirror('A')],
    ['mirrorChanged mirror', mirror('A'), { ...mirror('A'), mirror: source({ name: 'A', filterSubject: 'x' }) }],
    ['movedAndScaled placement replicas', {}, { replicas: 3, placement: { cluster: 'C1', tags: [], preferred: '' } }],
  ])('is the only problem reported, with its field: %s', (expected, before, after) => {
    expect(change(before, after)).toEqual([expected]);
  });

  it('includes unsealing, along with any other sealed settings that are lifted', () => {
    const sealed = { sealed: true, denyDelete: true, denyPurge: true, discard: 'new' } as const;
    expect(change(sealed, { ...sealed, sealed: false })).toEqual(['unsealed sealed']);
    expect(change(sealed, {})).toEqual([
      'unsealed sealed',
      'denyDeleteLifted denyDelete',
      'denyPurgeRemoved denyPurge',
    ]);
  });

  it('includes enabling delete markers, which would allow a denied purge again', () => {
    expect(change({ denyPurge: true }, { denyPurge: true, subjectDeleteMarkerTtl: minute })).toEqual([
      'denyPurgeRemoved denyPurge',
    ]);
  });
});

describe('a change that servers accept', () => {
  it.each<[string, Given, Given]>([
    ['nothing', {}, {}],
    ['limits to interest', {}, { retention: 'interest' }],
    ['interest to limits', { retention: 'interest' }, {}],
    ['protection', {}, { denyDelete: true, denyPurge: true }],
    ['message TTLs', {}, { allowMsgTtl: true }],
    ['schedules', {}, { allowMsgSchedules: true }],
    ['removing a mirror', mirror('A'), {}],
    ['an unchanged mirror', mirror('A'), mirror('A')],
    ['sealing', {}, { sealed: true }],
    ['a lower first sequence, to no effect', { firstSeq: 20 }, { firstSeq: 9 }],
    ['only replicas', {}, { replicas: 3 }],
    ['only placement', {}, { placement: { cluster: 'C1', tags: [], preferred: '' } }],
    [
      'replicas, with the placement removed',
      { placement: { cluster: 'C1', tags: [], preferred: '' } },
      { replicas: 3 },
    ],
    ['consumers', { maxConsumers: 5 }, {}],
    ['message TTLs that markers keep enabled', { allowMsgTtl: true }, { subjectDeleteMarkerTtl: minute }],
  ])('has no problems: %s', (_, before, after) => {
    expect(change(before, after)).toEqual([]);
  });

  const fields = Object.keys(streamFields).filter((field): field is StreamField => field in streamSamples);
  it.each(fields.filter((field) => streamSamples[field].edit !== null))('includes editing %s', (field) => {
    const { set, edit } = streamSamples[field];
    const before = { subjects: ['RT.>'], ...set };
    const refusals = change(before, { ...before, ...edit, ...(set.mirror ? { duplicateWindow: 0 } : {}) });
    // Mirror-only settings end with the mirror.
    expect(refusals.filter((one) => !one.startsWith('placementPreferred'))).toEqual([]);
  });
});

describe('release-dependent rules', () => {
  const republish = { source: 's.>', destination: 'r.>', headersOnly: false };
  it.each<[string, string, string, Given, Given]>([
    ['retentionChanged retention', '2.9.25', '2.10.0', {}, { retention: 'interest' }],
    ['republishChanged republish', '2.9.25', '2.10.0', {}, { republish }],
    ['republishChanged republish', '2.9.25', '2.10.0', { republish }, {}],
    ['mirrorChanged mirror', '2.11.9', '2.12.0', mirror('A'), {}],
    ['maxConsumersChanged maxConsumers', '2.12.4', '2.12.5', {}, { maxConsumers: 5 }],
    ['maxConsumersChanged maxConsumers', '2.12.4', '2.12.5', { maxConsumers: 5 }, {}],
  ])('%s is reported on %s but not on %s', (expected, older, newer, before, after) => {
    expect(change(before, after, older)).toEqual([expected]);
    expect(change(before, after, newer)).toEqual([]);
  });
});

describe('consumer limits', () => {
  const beyond = 'consumersBeyondLimit consumerLimits';
  const limits = (inactiveThreshold: number, maxAckPending: number) => ({
    consumerLimits: { inactiveThreshold, maxAckPending },
  });
  const one = (inactiveThreshold: number, maxAckPending: number | 'unlimited') => [
    { name: consumerName('C'), inactiveThreshold, maxAckPending },
  ];

  it.each([
    [limits(0, 100), one(0, 100), []],
    [limits(0, 99), one(0, 100), [beyond]],
    [limits(hour, 0), one(hour, 5), []],
    [limits(hour, 0), one(hour + 1, 5), [beyond]],
    [limits(second, 1), one(0, 0), []],
    [limits(0, 1), one(0, 'unlimited'), []],
    [limits(0, 1), [], []],
    [limits(0, 0), one(hour, 100), []],
  ])('%j are checked against existing consumers: %j', (after, consumers, expected) => {
    expect(change({}, after, '2.15.1', consumers)).toEqual(expected);
  });

  it('are both checked, but only when one of them changes', () => {
    expect(change(limits(0, 50), limits(0, 50), '2.15.1', one(0, 100))).toEqual([]);
    expect(change(limits(0, 50), limits(hour, 50), '2.15.1', one(0, 100))).toEqual([beyond]);
    expect(change(limits(0, 50), {}, '2.15.1', one(0, 100))).toEqual([]);
  });
});
