import * as v from 'valibot';
import { expect, it } from 'vitest';
import { encodePart, mebibyte } from './history-format.ts';

const part = { name: 'texts', maxBytes: 8 * mebibyte, head: v.null(), item: v.string() };
const long = 'x'.repeat(mebibyte);
const shortItems = Array.from({ length: 20_000 }, (_, index) => `line ${index} 流`);

it.for([
  { what: 'no items', items: [] },
  { what: 'one short item', items: ['a'] },
  { what: 'only long items', items: [long, long] },
  { what: 'short items around a long one', items: [...shortItems, long, ...shortItems] },
])('writes $what in a few pieces, none longer than the longest line', ({ items }) => {
  const pieces = encodePart(part, null, items);
  const lines = items.map((item) => JSON.stringify(item)).join(',\n');
  expect(pieces.join('')).toBe(`{"version":1,"head":null,"items":[\n${lines}\n]}\n`);
  expect(pieces.length).toBeLessThan(30);
  expect(Math.max(...pieces.map(({ length }) => length))).toBeLessThanOrEqual(JSON.stringify(long).length);
});
