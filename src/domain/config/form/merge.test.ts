import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { fc, test, tries } from '#testing/property.ts';
import { defaults } from '#domain/config/schema/config.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { isConflict, mergeValue, type MergeResult, type MergeSides } from './merge.ts';

const both = (value: unknown): MergeResult => ({ typed: value, present: value });
const subjects = (sides: MergeSides) => mergeValue(streamFields.subjects, sides);

describe('a list of subjects', () => {
  it('keeps additions and applies removals from both sides', () => {
    const sides = { before: ['a', 'b', 'c'], typed: ['a', 'c', 'mine'], present: ['b', 'c', 'theirs'] };
    expect(subjects(sides)).toEqual(both(['c', 'theirs', 'mine']));
  });

  it('keeps the order chosen by either side', () => {
    const before = ['a', 'b', 'c'];
    expect(subjects({ before, typed: ['c', 'b', 'a'], present: ['a', 'b', 'c', 'd'] })).toEqual(
      both(['c', 'b', 'a', 'd']),
    );
    expect(subjects({ before, typed: ['a', 'b', 'c', 'd'], present: ['c', 'b', 'a'] })).toEqual(
      both(['c', 'b', 'a', 'd']),
    );
  });

  it('is merged as a single value when a duplicate makes it ambiguous', () => {
    const sides = { before: ['a'], typed: ['a', 'b', 'b'], present: ['a', 'c'] };
    expect(subjects(sides)).toEqual({ typed: sides.typed, present: sides.present });
  });
});

describe('metadata', () => {
  const merge = (sides: MergeSides) => mergeValue(streamFields.metadata, sides);

  it('is merged key by key', () => {
    const sides = { before: { a: '1', b: '1' }, typed: { a: '2', b: '1' }, present: { a: '1', c: '3' } };
    expect(merge(sides)).toEqual(both({ a: '2', c: '3' }));
  });

  it('with a conflict on one key keeps the other changes of both sides in each choice', () => {
    const sides = { before: { a: '1' }, typed: { a: '2', mine: 'x' }, present: { a: '3', theirs: 'y' } };
    expect(merge(sides)).toEqual({
      typed: { a: '2', mine: 'x', theirs: 'y' },
      present: { a: '3', mine: 'x', theirs: 'y' },
    });
    const gone = { before: { a: '1' }, typed: {}, present: { a: '3' } };
    expect(merge(gone)).toEqual({ typed: {}, present: { a: '3' } });
  });
});

describe('sources', () => {
  const source = (name: string, change: object = {}) => ({ ...defaults(streamFields.sources.fields), name, ...change });
  const merge = (sides: MergeSides) => mergeValue(streamFields.sources, sides);

  it('are merged individually by stream name', () => {
    const before = [source('A'), source('B')];
    const typed = [source('A', { optStartSeq: 7 }), source('B')];
    const present = [source('A'), source('C')];
    expect(merge({ before, typed, present })).toEqual(both([source('A', { optStartSeq: 7 }), source('C')]));
  });

  it('conflict only on the source that both sides changed', () => {
    const before = [source('A')];
    const typed = [source('A', { filterSubject: 'mine' }), source('B')];
    const present = [source('A', { filterSubject: 'theirs' })];
    expect(merge({ before, typed, present })).toEqual({
      typed: [source('A', { filterSubject: 'mine' }), source('B')],
      present: [source('A', { filterSubject: 'theirs' }), source('B')],
    });
  });

  it('of the same stream are distinguished by filter', () => {
    const [a, b, c] = ['a', 'b', 'c'].map((filterSubject) => source('A', { filterSubject }));
    expect(merge({ before: [a, b], typed: [b], present: [a, b, c] })).toEqual(both([b, c]));
  });
});

describe('interdependent fields', () => {
  it.each([
    ['a placement', streamFields.placement, { cluster: 'A' }, { cluster: 'B' }, { cluster: 'A', tags: ['ssd'] }],
    ['a republish', streamFields.republish, { source: 'a' }, { source: 'b' }, { source: 'a', destination: 'c' }],
  ])('are merged as one value: %s', (_, shape, before, typed, present) => {
    expect(mergeValue(shape, { before, typed, present })).toEqual({ typed, present });
  });

  it('do not include limits, which are merged individually', () => {
    const before = { inactiveThreshold: 0, maxAckPending: 0 };
    const typed = { ...before, maxAckPending: 5 };
    const present = { ...before, inactiveThreshold: 9 };
    expect(mergeValue(streamFields.consumerLimits, { before, typed, present })).toEqual(
      both({ inactiveThreshold: 9, maxAckPending: 5 }),
    );
    expect(mergeValue(streamFields.consumerLimits, { before: null, typed, present })).toEqual({ typed, present });
  });
});

const someConfig = anyConfig(streamFields);

test.prop([someConfig, someConfig], tries(30))("a one-sided change takes that side's value", (before, after) => {
  for (const [field, shape] of Object.entries(streamFields)) {
    const values = (config: typeof before) => new Map<string, unknown>(Object.entries(config)).get(field);
    const [old, fresh] = [values(before), values(after)];
    expect(mergeValue(shape, { before: old, typed: fresh, present: old })).toEqual(both(fresh));
    expect(mergeValue(shape, { before: old, typed: old, present: fresh })).toEqual(both(fresh));
    expect(mergeValue(shape, { before: old, typed: fresh, present: fresh })).toEqual(both(fresh));
  }
});

const letters: readonly string[] = ['a', 'b', 'c', 'd', 'e'];
const someSubjects = fc.uniqueArray(fc.constantFrom(...letters));

test.prop([someSubjects, someSubjects, someSubjects])(
  'no added subject is lost and no removed subject returns',
  (before, typed, present) => {
    const merged = subjects({ before, typed, present });
    expect(isConflict(merged)).toBe(false);
    const isThere = (subject: string) =>
      before.includes(subject)
        ? typed.includes(subject) && present.includes(subject)
        : typed.includes(subject) || present.includes(subject);
    expect(merged.typed).toHaveLength(letters.filter(isThere).length);
    expect(merged.typed).toEqual(expect.arrayContaining(letters.filter(isThere)));
  },
);

const someEntries = fc.dictionary(fc.constantFrom<string>('a', 'b', 'c'), fc.constantFrom('1', '2', '3'));

test.prop([someEntries, someEntries, someEntries])(
  'each choice has all changes from its own side and the non-conflicting ones from the other',
  (before, typed, present) => {
    const merged = mergeValue(streamFields.metadata, { before, typed, present });
    for (const [own, other, result] of [
      [typed, present, merged.typed],
      [present, typed, merged.present],
    ] as const) {
      const expected = ['a', 'b', 'c'].flatMap((key) => {
        const value = own[key] === before[key] ? other[key] : own[key];
        return value === undefined ? [] : [[key, value]];
      });
      expect(result).toEqual(Object.fromEntries(expected));
    }
  },
);
