import { expect, test } from 'vitest';
import type { Column } from './column';
import { arrange } from './layout';

const blank = { header: '', cell: () => null, value: null };
const columns: readonly Column<null>[] = [
  { ...blank, id: 'name', width: 'minmax(50rem, 2fr)' },
  { ...blank, id: 'tags', width: '12.5rem', priority: 3, isOptional: true },
  { ...blank, id: 'id', width: '20rem', priority: 2, isHidden: true },
];
const layoutAt = (width: number, choice: Record<string, boolean> = {}) =>
  arrange(columns, width, new Map(Object.entries(choice)));
const shownAt = (width: number, choice?: Record<string, boolean>) => layoutAt(width, choice).line1.map(({ id }) => id);

test('an optional column is shown only while all columns fit', () => {
  expect(shownAt(1000)).toEqual(['name', 'tags']);
  expect(shownAt(999)).toEqual(['name']);
});

test('only as many optional columns give way as must, the least important first', () => {
  const optional = { ...blank, width: '30rem', isOptional: true };
  const three: readonly Column<null>[] = [
    { ...optional, id: 'a', priority: 3 },
    { ...optional, id: 'b', priority: 4 },
    { ...optional, id: 'c', priority: 3 },
  ];
  expect(arrange(three, 1400, new Map()).line1.map(({ id }) => id)).toEqual(['a', 'c']);
});

test('a chosen column is shown even if the table then scrolls, and displaces no other', () => {
  expect(shownAt(1000, { id: true })).toEqual(['name', 'tags', 'id']);
  expect(layoutAt(1000, { id: true }).minWidth).toBe(1320);
});

test('on a phone, a chosen column takes the line that its priority gives it', () => {
  expect(layoutAt(390, { tags: true, id: true })).toMatchObject({
    line1: [{ id: 'name' }, { id: 'tags' }],
    line2: [{ id: 'id' }],
  });
});

test('a choice cannot hide the first column, and may name columns that do not exist', () => {
  expect(shownAt(1000, { name: false, tags: false, gone: true })).toEqual(['name']);
});
