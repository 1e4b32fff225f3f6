import { describe, expect, it } from 'vitest';
import { anyConfig, anyText } from '#testing/asset-config/any-config.ts';
import { source } from '#testing/asset-config/sources.ts';
import { fc, test } from '#testing/property.ts';
import { deepEqual } from '#domain/base/equality.ts';
import { streamConfig, streamFields, type StreamConfig } from '#domain/config/stream/fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import {
  blockingProblems,
  configChanges,
  differingFields,
  mergeUnknownFields,
  misreadProblems,
  readRequestedConfig,
} from './compare-config.ts';
import type { ChangeMark } from './diff.ts';
import { jsonText } from './json-text.ts';
import { serverError, warningOnly } from './problem.ts';
import type { ParsedConfig, UnknownField } from './read.ts';
import { writeConfig, type Json } from './write.ts';

const free: ChangeMark = { kind: 'free' };
const reading = (config: Partial<StreamConfig>, unknown: readonly UnknownField[] = []): ParsedConfig<StreamConfig> => ({
  config: streamConfig(config),
  unknown,
  misread: [],
});
const changes = (before: ParsedConfig<StreamConfig>, after: ParsedConfig<StreamConfig>, mark: ChangeMark = free) =>
  configChanges(streamFields, before, after, () => mark);
const differing = (
  expected: ParsedConfig<StreamConfig>,
  reported: ParsedConfig<StreamConfig>,
  lenient: readonly 'maxAge'[] = [],
) => differingFields(streamFields, expected, reported, lenient);
const at = (path: string, value: unknown): UnknownField => ({ path: path.split('.'), value });

describe('comparing configurations', () => {
  test.prop([anyConfig(streamFields)])('finds no differences when they are equal', (config) => {
    expect(changes(reading(config), reading(config))).toEqual([]);
    expect(differing(reading(config), reading(config))).toEqual([]);
  });

  test.prop([anyConfig(streamFields), anyConfig(streamFields)])(
    'reports each field that differs in the request, with both values',
    (before, after) => {
      const [was, is] = [writeConfig(streamFields, before), writeConfig(streamFields, after)];
      const wires = Object.values(streamFields).map(({ wire }) => wire);
      const expected = wires.filter((wire) => !deepEqual(was[wire], is[wire]));
      const found = changes(reading(before), reading(after));
      expect(found.map(({ field }) => field)).toEqual(expected);
      expect(differing(reading(after), reading(before))).toEqual(expected);
      const text = (value: Json | undefined) => (value === undefined ? null : jsonText(value).replace(/\n */g, ''));
      for (const one of found) {
        expect(one.before).toBe(text(was[one.field]));
        expect(one.after).toBe(text(is[one.field]));
      }
    },
  );

  test.prop([anyText, anyText])('prints a value on one line, preserving whitespace', (one, other) => {
    const [change] = changes(reading({ description: `${one}\n  ${other}` }), reading({}));
    expect(change?.before).not.toContain('\n');
    expect(JSON.parse(change?.before ?? '')).toBe(`${one}\n  ${other}`);
  });

  it('flags irreversible changes', () => {
    const final: ChangeMark = { kind: 'cannotUndo', why: 'staysOn' };
    expect(changes(reading({}), reading({ sealed: true }), final)).toEqual([
      { field: 'sealed', before: null, after: 'true', isFinal: true },
    ]);
    const refusedMark: ChangeMark = { kind: 'cannotChange', why: 'stored' };
    expect(changes(reading({}), reading({ storage: 'memory' }), refusedMark)[0]?.isFinal).toBe(false);
  });

  it('can skip a field that depends on data that was not read', () => {
    expect(differing(reading({ maxAge: 5, replicas: 3 }), reading({}))).toEqual(['num_replicas', 'max_age']);
    expect(differing(reading({ maxAge: 5, replicas: 3 }), reading({}), ['maxAge'])).toEqual(['num_replicas']);
  });
});

describe('timestamps', () => {
  const from = (optStartTime: string) =>
    reading({ sources: [source({ name: 'A' }), source({ name: 'B', optStartTime })] });
  it.each([
    ['2026-01-02T03:04:05Z', '2026-01-02T03:04:05.000Z', true],
    ['2026-01-02T03:04:05.120Z', '2026-01-02T03:04:05.12Z', true],
    ['2026-01-02T03:04:05.5+01:00', '2026-01-02T02:04:05.5Z', true],
    ['2026-01-01T00:00:00+23:59', '2025-12-31T00:01:00Z', true],
    ['2026-01-02T03:04:05.123456789Z', '2026-01-02T03:04:05.123456788Z', false],
    ['2026-01-02T03:04:05.1Z', '2026-01-02T03:04:05.01Z', false],
    ['2026-01-02T03:04:05Z', '2026-01-02T03:04:06Z', false],
    ['2026-01-02T03:04:05+01:00', '2026-01-02T03:04:05Z', false],
  ])('%s and %s are equal: %s', (one, other, same) => {
    expect(differing(from(one), from(other))).toEqual(same ? [] : ['sources']);
    expect(changes(from(one), from(other)).map(({ field }) => field)).toEqual(same ? [] : ['sources']);
  });

  it('differ when one of them is omitted', () => {
    const without = reading({ sources: [source({ name: 'A' }), source({ name: 'B' })] });
    expect(differing(from('2026-01-02T03:04:05Z'), without)).toEqual(['sources']);
  });
});

describe('an unknown field', () => {
  it('is reported by path when the server dropped it or has a different value', () => {
    const expected = reading({}, [at('later', 1), at('mirror.newer', { a: [1] }), at('same', [2n ** 60n])]);
    const reported = reading({}, [at('later', 2), at('same', [2n ** 60n]), at('filled.in', true)]);
    expect(differing(expected, reported)).toEqual(['later', 'mirror.newer']);
  });

  it('counts as a change when added or modified', () => {
    const before = reading({}, [at('same', 1), at('later', { a: 'x' })]);
    const after = reading({}, [at('same', 1), at('later', { a: 'y' }), at('mirror.newer', null)]);
    expect(changes(before, after)).toEqual([
      { field: 'later', before: '{"a": "x"}', after: '{"a": "y"}', isFinal: false },
      { field: 'mirror.newer', before: null, after: 'null', isFinal: false },
    ]);
  });

  it('takes the requested value if there is one, and otherwise keeps the existing value', () => {
    const asked = [at('a', 1), at('b.c', 2)];
    expect(mergeUnknownFields(asked, [at('b.c', 3), at('d', 4)])).toEqual([...asked, at('d', 4)]);
    expect(mergeUnknownFields([], [at('d', 4)])).toEqual([at('d', 4)]);
    expect(mergeUnknownFields(asked, [])).toEqual(asked);
  });

  it('is not carried over to whichever source now has the same index', () => {
    const ofSource: UnknownField = { path: ['sources', 0, 'later'], value: 1 };
    expect(mergeUnknownFields([], [ofSource])).toEqual([]);
    expect(mergeUnknownFields([ofSource], [ofSource])).toEqual([ofSource]);
  });
});

describe('a requested configuration text', () => {
  it.each([
    ['', 'notJson', ''],
    ['{"name":', 'notJson', ''],
    ['[]', 'notObject', ''],
    ['null', 'notObject', ''],
    ['{"name": 1}', 'notText', 'name'],
    ['{"config": {"sources": [{"name": "A"}, {"opt_start_seq": "x"}]}}', 'notInteger', 'sources.1.opt_start_seq'],
    ['{"compression": "zstd"}', 'unknownWord', 'compression'],
  ])('%s is invalid: %s at %j', (text, rule, field) => {
    expect(readRequestedConfig(text, readStreamConfig).problems).toEqual([{ rule, field }]);
  });

  it('is rejected above the size limit', () => {
    const long = `{"name": "${'x'.repeat(1024 * 1024)}"}`;
    expect(readRequestedConfig(long, readStreamConfig)).toEqual({
      reading: null,
      problems: [{ rule: 'tooLong', field: '' }],
    });
  });

  it('is parsed as far as it is valid', () => {
    const { reading: read, problems } = readRequestedConfig('{"name": "S", "max_age": "1h"}', readStreamConfig);
    expect(read?.config).toEqual(streamConfig({ name: 'S' }));
    expect(problems).toEqual(misreadProblems(read?.misread ?? []));
  });
});

describe('a validation problem', () => {
  const problem = (field: string, severity: 'error' | 'warning' = 'error') => ({
    ...(severity === 'error' ? serverError(10052) : warningOnly),
    rule: 'aRule',
    fields: [field, 'name'] as const,
    parameters: {},
  });
  it.each([
    ['maxMsgsPerSubject', 'max_msgs_per_subject'],
    ['subjects.3', 'subjects.3'],
    ['placement.cluster', 'placement.cluster'],
    ['mirror.subjectTransforms.2.destination', 'mirror.subject_transforms.2.dest'],
    ['sources.0', 'sources.0'],
    ['sources.10.external.deliver', 'sources.10.external.deliver'],
    ['sources.1.optStartTime', 'sources.1.opt_start_time'],
    ['sources.1.consumer.deliverSubject', 'sources.1.consumer.deliver_subject'],
    ['republish.headersOnly', 'republish.headers_only'],
    ['metadata.a.b', 'metadata.a.b'],
    ['unheardOf.x', 'unheardOf.x'],
  ])('at %s is reported at %s, the path used in requests', (field, wire) => {
    expect(blockingProblems(streamFields, [problem(field)])).toEqual([{ rule: 'aRule', field: wire }]);
  });

  it('is not a rejection if it is only a warning', () => {
    expect(blockingProblems(streamFields, [problem('name', 'warning')])).toEqual([]);
  });
});

test.prop([fc.array(fc.tuple(anyText, fc.integer())), fc.array(fc.tuple(anyText, fc.integer()))])(
  'merges unknown fields without duplicating or losing any',
  (asked, present) => {
    const unknown = (all: readonly (readonly [string, number])[]) =>
      [...new Map(all)].map(([key, value]): UnknownField => ({ path: [key], value }));
    const kept = mergeUnknownFields(unknown(asked), unknown(present));
    expect(new Map(kept.map(({ path: [key], value }) => [key, value]))).toEqual(new Map([...present, ...asked]));
    expect(new Set(kept.map(({ path: [key] }) => key)).size).toBe(kept.length);
  },
);
