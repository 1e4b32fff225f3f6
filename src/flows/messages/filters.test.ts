import { expect, it } from 'vitest';
import { fieldFinder } from '#domain/messages/bodies/find-field.ts';
import { addSchemaFiles } from '#domain/messages/protobuf/change-files.ts';
import { ProtobufTypes } from '#domain/messages/protobuf/protobuf-types.ts';
import { filtersFor, type FilterContext } from './filters.ts';

const context: FilterContext = {
  ...{ subjects: ['orders.>'], subject: '', held: { firstSeq: 10, lastSeq: 500 }, start: 'last', now: 0 },
  schemas: { rules: [], types: null },
};

it.each([
  ['orders.paid.de', 'subject'],
  ['*.paid.>', 'subject'],
  ['ada@example.org', 'text'],
  ['no address', 'text'],
  ['country=de', 'field'],
  ['aGVsbG8=', 'text'],
  ['https://example.org/?a=1', 'text'],
  ['15m', 'first'],
  ['400', 'last'],
  ['4711', 'text'],
  ['2026-11-21 01:03', 'last'],
])('takes %s for a %s filter', (typed, kind) => {
  expect(filtersFor(typed, context)[0]?.kind).toBe(kind);
});

it('offers no sequence for several streams', () => {
  const kinds = (typed: string) => filtersFor(typed, { ...context, held: 'several' }).map(({ kind }) => kind);
  expect([kinds('400'), kinds('15m')[0]]).toEqual([['text', 'text', 'subject'], 'first']);
});

it('takes a word for a text, although a stream listens on every word', () => {
  expect(filtersFor('needle', { ...context, subjects: ['*'] }).map(({ kind }) => kind)).toEqual([
    'text',
    'text',
    'subject',
  ]);
});

it('gives each end of a date its own millisecond, in UTC', () => {
  expect(filtersFor('2026-11-21 01:03+01:00', context).slice(0, 2)).toEqual([
    { kind: 'last', text: '2026-11-21T00:03:59.999Z' },
    { kind: 'first', text: '2026-11-21T00:03:00.000Z' },
  ]);
});

function search(typed: string) {
  const order = '{"country": "de", "note": "a \\"b\\"", "none": "", "items": [{"sku": "x"}, {"sku": "y"}]}';
  const [filter] = filtersFor(typed, context);
  if (filter?.kind !== 'field') throw new Error('not a field');
  let hasField = false;
  const isMatch = fieldFinder(filter.sought, () => (hasField = true))(new TextEncoder().encode(order));
  return { isMatch, hasField };
}

it.each([
  'country="de"',
  "country = 'de'",
  'country == de',
  'note="a \\"b\\""',
  'none=""',
  'items[0].sku=x',
  '$.items[*].sku=y',
  '.items[]["sku"]=y',
])('finds %s', (typed) => {
  expect(search(typed).isMatch).toBe(true);
});

it('tells a field with other values from one that does not exist', () => {
  expect(['items[0].sku=y', 'sku=x', 'items=x'].map(search)).toEqual([
    { isMatch: false, hasField: true },
    { isMatch: false, hasField: false },
    { isMatch: false, hasField: false },
  ]);
});

it('begins with the Protobuf type of a rule, and refuses a field that it lacks', async () => {
  const source = 'syntax = "proto3"; message Cart { string id = 1; } message Order { string id = 1; }';
  const added = await addSchemaFiles('', [new File([source], 'a.proto')]);
  const types = new ProtobufTypes(added.ok ? added.value : '');
  const ruled = {
    ...context,
    schemas: { types, rules: [{ by: 'subject', match: 'orders.*', type: 'Order' } as const] },
  };
  expect(filtersFor('id=1', ruled).slice(0, 3)).toMatchObject([{ type: 'Order' }, { type: null }, { type: 'Cart' }]);
  expect(filtersFor('1=1', ruled)[0]).toMatchObject({ kind: 'field', type: '' });
  expect(filtersFor('di=1', ruled)[0]).toMatchObject({
    kind: 'refused',
    fault: { kind: 'unknownField', known: ['id'] },
  });
});
