import { expect, it } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { lineDifference } from './line-difference.ts';

it('puts a changed line beside its earlier form, and an added one beside nothing', () => {
  const rows = lineDifference(['a', 'b', 'c', 'd'], ['a', 'B', 'c', 'new', 'd']);
  expect(rows.map(({ before, after, isSame }) => (isSame ? after : [before, after]))).toEqual([
    'a',
    ['b', 'B'],
    'c',
    [null, 'new'],
    'd',
  ]);
});

const lines = fc.array(fc.constantFrom('a', 'b', 'c', ''));

test.prop([lines, lines], tries(200))('shows every line of both sides, in order', (before, after) => {
  const rows = lineDifference(before, after);
  expect([rows.flatMap((row) => row.before ?? []), rows.flatMap((row) => row.after ?? [])]).toEqual([before, after]);
  expect(rows.every((row) => row.isSame === (row.before === row.after))).toBe(true);
});

it('finds the few changes of a long text, and still shows every line of two unrelated ones', () => {
  const long = Array.from({ length: 5000 }, (_, at) => String(at));
  const changed = (after: readonly string[]) => lineDifference(long, after).filter(({ isSame }) => !isSame).length;
  expect([changed(['first', ...long, 'last']), changed(long.toReversed())]).toEqual([2, 5000]);
});
