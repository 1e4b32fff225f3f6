import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import {
  file_google_protobuf_source_context as sourceContext,
  FileDescriptorProtoSchema,
} from '@bufbuild/protobuf/wkt';
import { clone } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { addSchemaFiles } from './change-files.ts';
import { storedText } from './descriptor-set.ts';
import { ProtobufTypes } from './protobuf-types.ts';

async function typesOf(source: string, stored = '') {
  const added = await addSchemaFiles(stored, [new File([source], 'a.proto')]);
  if (!added.ok) throw new Error(JSON.stringify(added.error));
  return new ProtobufTypes(added.value);
}

const types = await typesOf(`syntax = "proto2";
  message Line { optional string sku = 1; optional google.protobuf.Timestamp at = 2; }
  message Strict { optional string id = 1; required int32 count = 2; }
  message Order {
    optional string id = 1; optional google.protobuf.Any any = 2; optional google.protobuf.Timestamp at = 3;
    optional google.protobuf.FieldMask mask = 4; optional google.protobuf.Value value = 5; optional string note = 6;
    repeated Line lines = 7; map<string, google.protobuf.Timestamp> times = 8; optional Strict strict = 9;
    oneof payer { string card = 10; string iban = 11; }
  }`);

function message(fields: readonly (readonly [number, string | number | Uint8Array])[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const [number, value] of fields) {
    if (typeof value === 'number') writer.tag(number, WireType.Varint).int64(value);
    else
      writer
        .tag(number, WireType.LengthDelimited)
        .bytes(typeof value === 'string' ? new TextEncoder().encode(value) : value);
  }
  return writer.finish();
}

const one = (value: string | number) => message([[1, value]]);
const inMilliseconds = one(1_800_000_000_000);
const rawTime = { $raw: { 1: 1_800_000_000_000 } };
const pair = (first: string, second: Uint8Array) =>
  message([
    [1, first],
    [2, second],
  ]);

it.each<[string, number, readonly (string | number | Uint8Array)[], object]>([
  ['an Any of an unknown type', 2, [pair('x/Gone', one(7))], { any: { $raw: { 1: 'x/Gone', 2: { 1: 7 } } } }],
  ['a Timestamp in milliseconds', 3, [inMilliseconds], { at: rawTime }],
  ['a FieldMask in camel case', 4, [one('orderId')], { mask: { $raw: { 1: 'orderId' } } }],
  ['an empty Value', 5, [new Uint8Array()], { value: { $raw: {} } }],
  ['a string that is not UTF-8', 6, [Uint8Array.of(0xff, 0xfe)], { note: { $raw: '0xfffe' } }],
  ['a number in place of a string', 6, [5], { note: { $raw: 5 } }],
  ['a missing required field', 9, [one('s')], { strict: { id: 's' } }],
  ['one odd item', 7, [one('x'), pair('y', inMilliseconds)], { lines: [{ sku: 'x' }, { sku: 'y', at: rawTime }] }],
  [
    'one odd entry',
    8,
    [pair('good', one(0)), pair('bad', inMilliseconds)],
    { times: { good: '1970-01-01T00:00:00Z', $raw: { 1: 'bad', 2: rawTime.$raw } } },
  ],
])('names the other fields beside %s, and offers no editing', (_, number, values, odd) => {
  const body = message([[1, 'o1'], ...values.map((value) => [number, value] as const), [11, 'DE02'], [99, 3]]);
  expect(types.decode('Order', body)).toEqual({
    ok: true,
    value: { id: 'o1', ...odd, iban: 'DE02', $unknown: { 99: 3 } },
  });
  expect(types.editable('Order', body)).toBeNull();
});

it('takes two fields that are encoded differently for another type', () => {
  expect(
    types.decode(
      'Order',
      message([
        [1, 1],
        [6, 2],
        [10, 'x'],
      ]),
    ),
  ).toMatchObject({ error: { kind: 'mismatch' } });
});

it('has all well-known types built in, also for an account that has stored one of their files', async () => {
  const source = `syntax = "proto3";
    message A { google.protobuf.Type type = 1; google.protobuf.Api api = 2; google.protobuf.SourceContext file = 3; }`;
  const built = await typesOf(source, storedText([clone(FileDescriptorProtoSchema, sourceContext.proto)]));
  expect(built.decode('A', message([[2, one('shop')]]))).toEqual({ ok: true, value: { api: { name: 'shop' } } });
});
