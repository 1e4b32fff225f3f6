import { expect, it } from 'vitest';
import { fc, test } from '../testing/property';
import { filterRows } from '../ui/data-table/column';
import { literal } from './literal';
import { isTypedName } from './typed-name';

it.each([
  ['OR\u200bDERS', String.raw`OR\u200bDERS`],
  ['OR\u200bDERS', 'OR\u200bDERS'],
  ['订单\u3000', String.raw`订单\u3000`],
  ['cafe\u0301', 'caf\u00e9'],
  ['node  1', 'node \u00a01'],
  ['a\u{e0001}', String.raw`a\u{e0001}`],
  [String.raw`a\u0041`, String.raw`a\\u0041`],
])('%j is confirmed and found by typing %j', (name, typed) => {
  expect(isTypedName(` ${typed} `, name)).toBe(true);
  expect(filterRows([name, 'other'], String, typed)).toEqual([name]);
});

it.each([
  ['OR\u200bDERS', 'ORDERS'],
  ['ORDERS', 'orders'],
  ['\u3000', ''],
])('%j is not confirmed by %j', (name, typed) => {
  expect(isTypedName(typed, name)).toBe(false);
});

test.prop([fc.string({ unit: 'binary', minLength: 1 })])('any name can be confirmed as it is shown', (name) => {
  expect(isTypedName(literal(name), name)).toBe(true);
});
