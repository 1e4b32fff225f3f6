import { describe, expect, test } from 'vitest';
import type { Column } from './column.ts';
import { arrange, templateOf } from './layout.ts';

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

describe('widths', () => {
  const named: readonly Column<null>[] = [
    { ...blank, id: 'name', width: 'minmax(10rem, 1fr)' },
    { ...blank, id: 'state', width: 'minmax(10rem, 9fr)' },
    { ...blank, id: 'trend', width: '35rem', priority: 3, isOptional: true },
  ];
  const templateAt = (width: number, wanted: number, resized: Record<string, number> = {}) => {
    const sizing = { wanted: new Map([['name', wanted]]), resized: new Map(Object.entries(resized)) };
    return templateOf(arrange(named, width, new Map(), sizing), width, new Map());
  };

  test('names get their width first, and optional columns make room for them', () => {
    expect(templateAt(960, 100)).toBe('minmax(10rem, 1fr) minmax(10rem, 9fr) 35rem');
    expect(templateAt(960, 240)).toBe('minmax(15rem, 1fr) minmax(10rem, 9fr) 35rem');
    expect(templateAt(960, 400)).toBe('minmax(25rem, 1fr) minmax(10rem, 9fr)');
  });

  test('one very long name neither takes the whole table nor makes it scroll', () => {
    expect(templateAt(960, 2000)).toBe('minmax(28rem, 1fr) minmax(10rem, 9fr)');
    expect(templateAt(352, 2000)).toBe('minmax(12rem, 1fr) minmax(10rem, 9fr)');
  });

  test('a resized column moves no other in or out, and has its default width on a phone', () => {
    expect(templateAt(960, 100, { name: 800 })).toBe('50rem minmax(10rem, 9fr) 35rem');
    expect(templateAt(390, 100, { name: 800 })).toBe('minmax(10rem, 1fr) minmax(10rem, 9fr)');
  });
});

describe('contents', () => {
  const text = { ...blank, value: () => '' };
  const mixed: readonly Column<null>[] = [
    { ...text, id: 'reason', width: 'minmax(10rem, 1fr)' },
    { ...text, id: 'body', width: 'minmax(10rem, 1fr)' },
    { ...text, id: 'error', width: 'minmax(10rem, 9fr)' },
    { ...text, id: 'time', width: '10rem' },
    { ...blank, id: 'trend', width: '10rem' },
  ];
  /** In rem. */
  const widthsFor = (contents: Record<string, number>, resized: Record<string, number> = {}) => {
    const inPx = (widths: Record<string, number>) => new Map(Object.entries(widths).map(([id, rem]) => [id, 16 * rem]));
    const layout = arrange(mixed, 880, new Map(), { resized: inPx(resized) });
    return [...templateOf(layout, 880, inPx(contents)).matchAll(/([\d.]+)rem/gu)].map(([, rem]) => Number(rem));
  };

  test('that fit move nothing', () => {
    expect(widthsFor({ reason: 9, body: 2, error: 4, time: 5, trend: 3 })).toEqual([10, 10, 10, 10, 10]);
  });

  test('that are cut get the room of an empty column, also in a fixed one, but not that of a drawing', () => {
    expect(widthsFor({ reason: 18, body: 10, error: 4, time: 13, trend: 3 })).toEqual([18, 10, 4, 13, 10]);
  });

  test('that never end get only what the others leave', () => {
    expect(widthsFor({ reason: 14, body: 500, error: 4, time: 6 })).toEqual([14, 21, 4, 6, 10]);
  });

  test('do not change a width that the user has set', () => {
    expect(widthsFor({ reason: 30, body: 500, error: 4, time: 6 }, { reason: 5, time: 15 })).toEqual([
      5, 21, 4, 15, 10,
    ]);
  });
});
