import { expect, it } from 'vitest';
import { jsonFieldFinder } from './find-json-field.ts';

const has = (path: string, value: string, body: string) =>
  jsonFieldFinder({ kind: 'json', path, value })(new TextEncoder().encode(body));

const order = String.raw`{"id": 9007199254740993, "total": 1.50, "paid": true, "note": null, "name": "", "a.b": {"c": 1},
  "customer": {"name": "Zo\u00eb", "zip": "0123"}, "lines": [{"sku": "x", "tags": ["red"]}, {"sku": "y"}]}`;

it.each([
  ['id', '9007199254740993', '9007199254740992'],
  ['total', '1.5', '1'],
  ['total', '1.50', '01.5'],
  ['paid', 'true', '1'],
  ['note', 'null', ''],
  ['name', '', '0'],
  ['a.b.c', '1', ''],
  ['customer.name', 'Zoë', 'zoë'],
  ['customer.zip', '0123', '123'],
  ['lines.sku', 'y', 'red'],
  ['lines.0.sku', 'x', 'y'],
  ['lines.tags', 'red', 're'],
])('finds %s with the value %j, and not with %j', (path, value, other) => {
  expect([has(path, value, order), has(path, other, order)]).toEqual([true, false]);
});

it.each(['sku', 'lines', 'lines.sk', 'lines.sku.0', 'lines.sku.', 'constructor.name'])(
  'finds nothing at %s',
  (path) => {
    expect(has(path, 'x', order)).toBe(false);
  },
);

it('tells a body that is not JSON from one without a match', () => {
  expect(['', 'a', '{"a":', '1', ' [{"a":1}]'].map((body) => has('a', '1', body))).toEqual([
    null,
    null,
    null,
    null,
    true,
  ]);
});
