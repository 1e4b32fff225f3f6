import { describe, expect, it } from 'vitest';
import { source } from '#testing/asset-config/sources.ts';
import { parseVersion } from '#domain/base/version.ts';
import { consumerChanges } from '#domain/config/consumer/diff.ts';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import { hour, minute } from '#domain/config/schema/duration.ts';
import { streamChanges } from './diff.ts';
import { streamConfig, type StreamConfig } from './fields.ts';

const marks = (before: Partial<StreamConfig>, after: Partial<StreamConfig>, version = '2.15.1') =>
  streamChanges(streamConfig(before), streamConfig(after), parseVersion(version)).map(({ field, mark }) => {
    return `${field} ${mark.kind}${'why' in mark ? ` ${mark.why}` : ''}`;
  });

describe('a stream diff', () => {
  it('is empty when nothing differs', () => {
    expect(marks({ name: 'S', metadata: { a: 'b' } }, { metadata: { a: 'b' }, name: 'S' })).toEqual([]);
  });

  it('lists each field with both values', () => {
    const [change] = streamChanges(streamConfig({ maxAge: hour }), streamConfig({ maxAge: minute }), null);
    expect(change).toMatchObject({ field: 'maxAge', before: hour, after: minute });
  });

  it.each<[string, Partial<StreamConfig>, Partial<StreamConfig>]>([
    ['name cannotChange identity', { name: 'A' }, { name: 'B' }],
    ['storage cannotChange stored', { storage: 'file' }, { storage: 'memory' }],
    ['denyDelete cannotUndo staysOn', {}, { denyDelete: true }],
    ['denyDelete cannotChange onlyOn', { denyDelete: true }, {}],
    ['sealed cannotUndo staysOn', {}, { sealed: true }],
    ['retention cannotChange notWorkQueue', {}, { retention: 'workqueue' }],
    ['retention free', { retention: 'interest' }, {}],
    ['mirror cannotUndo endsMirror', { mirror: source({ name: 'M' }) }, {}],
    ['mirror cannotChange onlyRemoved', { mirror: source({ name: 'M' }) }, { mirror: source({ name: 'N' }) }],
    ['firstSeq cannotChange noEffect', {}, { firstSeq: 5 }],
    ['maxMsgs free', { maxMsgs: 10 }, { maxMsgs: 'unlimited' }],
    ['maxAge free', { maxAge: hour }, { maxAge: 0 }],
    ['description free', {}, { description: 'new' }],
  ])('%s', (expected, before, after) => {
    expect(marks(before, after)).toEqual([expected]);
  });

  it('marks the fields that remove messages', () => {
    const changes = streamChanges(streamConfig({}), streamConfig({ maxAge: hour, maxMsgs: 5 }), null, ['maxMsgs']);
    expect(changes.map(({ mark }) => mark)).toEqual([{ kind: 'free' }, { kind: 'cannotUndo', why: 'deletesMessages' }]);
  });

  it('depends on the version', () => {
    expect(marks({}, { maxConsumers: 5 }, '2.12.4')).toEqual(['maxConsumers cannotChange sinceRelease']);
    expect(marks({}, { maxConsumers: 5 }, '2.12.5')).toEqual(['maxConsumers free']);
    expect(marks({ mirror: source({ name: 'M' }) }, {}, '2.10.0')).toEqual(['mirror cannotChange onlyRemoved']);
  });
});

describe('a consumer diff', () => {
  const marked = (before: Parameters<typeof consumerConfig>[0], after: Parameters<typeof consumerConfig>[0]) =>
    consumerChanges(consumerConfig(before), consumerConfig(after)).map(({ field, mark }) => `${field} ${mark.kind}`);

  it('rejects changes to the deliver policy, ack policy and push or pull mode', () => {
    expect(marked({}, { deliverPolicy: 'new', ackPolicy: 'all' })).toEqual([
      'deliverPolicy cannotChange',
      'ackPolicy cannotChange',
    ]);
    expect(marked({}, { deliverSubject: 'to.me' })).toEqual(['deliverSubject cannotChange']);
  });

  it("allows changes to a push consumer's subject, limits and filters", () => {
    expect(marked({ deliverSubject: 'to.me' }, { deliverSubject: 'to.you' })).toEqual(['deliverSubject free']);
    expect(marked({}, { filterSubject: 'a', maxDeliver: 5 })).toEqual(['filterSubject free', 'maxDeliver free']);
  });
});
