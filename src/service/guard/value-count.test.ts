import { expect, test } from 'vitest';
import { Codec } from '#engine/codec.ts';
import { hasAtMostValues } from './value-count.ts';

const codec = new Codec();
const nulls = (length: number) => Array.from({ length }, () => null);
const fields = (length: number) => Object.fromEntries(nulls(length).map((_, index) => [`key${String(index)}`, true]));

test.each<[string, unknown, number]>([
  ['numbers', [0, -1, 200, -100, 60_000, -30_000, 2 ** 31, -(2 ** 30), 2 ** 50, -(2 ** 50), 0.5], 12],
  ['texts', ['', 'a'.repeat(40), 'a'.repeat(300), 'a'.repeat(70_000), '\uFEFFa'], 6],
  ['bytes', [new Uint8Array(3).fill(0x9f), new Uint8Array(300), new Uint8Array(70_000), new Float64Array(2)], 5],
  ['long lists', [nulls(20), nulls(70_000)], 70_023],
  ['objects', [fields(2), fields(20), fields(70_000)], 140_048],
  ['what extensions contain', [2n ** 64n, new Set(nulls(300).keys()), new Map([[1, 2]])], 310],
])('%s are counted exactly', (_what, value, count) => {
  const bytes = codec.encode(value);
  expect([hasAtMostValues(bytes, count), hasAtMostValues(bytes, count - 1)]).toEqual([true, false]);
});

test('a list counts as soon as it is announced', () => {
  expect(hasAtMostValues(codec.encode(nulls(200)).slice(0, 3), 100)).toBe(false);
});

test('a number with more digits than any counter is refused', () => {
  expect(hasAtMostValues(codec.encode(10n ** 40n), 100)).toBe(false);
});
