import { describe, expect, it } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { protoNames, sampleFile, sampleMessages } from '#testing/protobuf/samples.ts';
import { addSchemaFiles, removeSchemaFile } from './change-files.ts';
import { ProtobufTypes } from './protobuf-types.ts';
import { isLikelyProtobuf, readAsProtobuf } from './read-protobuf.ts';
import { typeByRules } from './type-rules.ts';

const proto = (name: string, ...lines: string[]) => new File([['syntax = "proto3";', ...lines].join('\n')], name);
const bytesOf = (text: string) => new TextEncoder().encode(text);
const order = sampleMessages[0]!;

function valueOf<Value>(result: { ok: true; value: Value } | { ok: false; error: unknown }): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const compiled = async (...files: File[]) => valueOf(await addSchemaFiles('', files));
const shop = new ProtobufTypes(await compiled(...protoNames.map(sampleFile)));
const fromSet = new ProtobufTypes(await compiled(sampleFile('shop.binpb')));

describe.each([
  ['.proto files', shop],
  ['a descriptor set', fromSet],
])('with %s', (_, types) => {
  it.each(sampleMessages)(
    'a $type of another implementation has the same JSON and the same bytes',
    ({ type, bytes, json }) => {
      expect(types.decode(type, bytes)).toEqual({ ok: true, value: json });
      expect(types.encode(type, JSON.stringify(json))).toEqual({ ok: true, value: bytes });
      expect(JSON.parse(types.editable(type, bytes) ?? '')).toEqual(json);
    },
  );
});

describe('editing as JSON', () => {
  it('keeps a 64-bit number that is typed without quotes', () => {
    const bytes = valueOf(shop.encode('shop.v1.Order', '{"order_id": 9007199254740993, "remark": "9007199254740993"}'));
    expect(valueOf(shop.decode('shop.v1.Order', bytes))).toEqual({
      orderId: '9007199254740993',
      remark: '9007199254740993',
    });
  });

  it('keeps a number beyond 64 bits a number in a Struct', async () => {
    const source = 'import "google/protobuf/struct.proto"; message A { google.protobuf.Struct s = 1; }';
    const types = new ProtobufTypes(await compiled(proto('a.proto', source)));
    const bytes = valueOf(types.encode('A', '{"s": {"x": 100000000000000000000}}'));
    expect(valueOf(types.decode('A', bytes))).toEqual({ s: { x: 1e20 } });
  });

  it('keeps the fields that an older schema lacks, each with its own object', async () => {
    const older = new ProtobufTypes(
      await compiled(
        proto(
          'o.proto',
          'message Order { uint64 id = 1; repeated Line lines = 3; }',
          'message Line { string id = 1; }',
        ),
      ),
    );
    const json = JSON.parse(older.editable('Order', order.bytes)!) as { id: string; lines: object[] };
    const edited = valueOf(older.encode('Order', JSON.stringify({ ...json, id: '1', lines: json.lines.toReversed() })));
    const whole = order.json as { lines: object[] };
    expect(valueOf(shop.decode(order.type, edited))).toEqual({
      ...whole,
      orderId: '1',
      lines: whole.lines.toReversed(),
    });
    expect(valueOf(older.decode('Order', order.bytes))).toMatchObject({
      $unknown: { 2: 2 },
      lines: [{ $unknown: { 2: 2 } }, {}],
    });
  });

  it('is not offered if a field inside an Any would be lost', async () => {
    const lines = [
      'package shop.common;',
      'message Money { string currency = 1; }',
      'message Box { google.protobuf.Any any = 1; }',
    ];
    const older = new ProtobufTypes(await compiled(proto('money.proto', ...lines)));
    expect(
      older.editable('shop.common.Box', sampleMessages.find(({ type }) => type.endsWith('WellKnown'))!.bytes),
    ).toBeNull();
  });

  it.each(['{"orderId": "x"}', '{"ordreId": 1}', '{', '{"fees": {"$unknown": "CAE="}}'])('refuses %s', (text) => {
    expect(shop.encode('shop.v1.Order', text).ok).toBe(false);
  });
});

describe('schema files', () => {
  const money = sampleFile('shop/common/money.proto');

  it.each([
    [{ kind: 'syntax', file: 'a.proto', line: 4 }, [proto('a.proto', 'message A {', 'int32 a = 1', '}')]],
    [
      { kind: 'syntax', line: 4, detail: 'duplicate id 1 in Type A' },
      [proto('a.proto', 'message A {', 'int32 a = 1;', 'int32 b = 1;', '}')],
    ],
    [
      {
        kind: 'unknownType',
        file: 'shop/v1/order.proto',
        line: 24,
        name: 'common.Money',
        imports: ['shop/common/money.proto'],
      },
      [sampleFile('shop/order.proto')],
    ],
    [
      { kind: 'duplicate', file: 'b.proto', line: 3, other: 'a.proto' },
      [proto('a.proto', 'message A {}'), proto('b.proto', '// A', 'message A {}')],
    ],
    [{ kind: 'circle' }, [proto('a.proto', 'message A { B b = 1; }'), proto('b.proto', 'message B { A a = 1; }')]],
    [{ kind: 'notSchema', file: 'notes.txt' }, [new File(['hello'], 'notes.txt')]],
    [{ kind: 'fileTooLarge', file: 'big.proto' }, [proto('big.proto', ' '.repeat(1024 * 1024))]],
    [{ kind: 'syntax' }, [proto('deep.proto', 'message A {'.repeat(20_000))]],
  ])('are refused with %o', async (error, files) => {
    expect(await addSchemaFiles('', files)).toMatchObject({ ok: false, error });
  });

  it('can be added one after another, replaced, and removed unless they are used', async () => {
    const both = valueOf(await addSchemaFiles(await compiled(money), [sampleFile('shop/order.proto')]));
    const again = valueOf(await addSchemaFiles(both, [sampleFile('shop.binpb')]));
    expect(new ProtobufTypes(again).names).toEqual(shop.names);
    expect(removeSchemaFile(both, 'shop/common/money.proto')).toMatchObject({ error: { kind: 'unknownType' } });
    expect(new ProtobufTypes(valueOf(removeSchemaFile(both, 'shop/v1/order.proto'))).names).toEqual([
      'shop.common.Money',
    ]);
  });

  it('of one name and package are all kept, and each is replaced only by its own new version', async () => {
    const events = (...names: string[]) => proto('events.proto', ...names.map((name) => `message ${name} {}`));
    const namesIn = (descriptors: string) => new ProtobufTypes(descriptors).names.toSorted();
    const both = await compiled(events('Order'), events('User', 'Old'), events('Order'));
    expect(namesIn(both)).toEqual(['Old', 'Order', 'User']);
    const three = valueOf(await addSchemaFiles(both, [events('Stock')]));
    const renewed = valueOf(await addSchemaFiles(three, [events('User', 'New')]));
    expect(namesIn(renewed)).toEqual(['New', 'Order', 'Stock', 'User']);
    expect(await addSchemaFiles('', [events('Order', 'A'), events('Order', 'B')])).toMatchObject({
      error: { kind: 'duplicate', name: 'Order' },
    });
  });

  it('need no import that only defines options, and may be saved as Windows does', async () => {
    const text = [
      'syntax = "proto3";',
      'import "validate/validate.proto";',
      'message A { string id = 1 [(validate.rules).string.min_len = 1]; }',
    ];
    for (const encoding of ['utf8', 'utf16le'] as const) {
      const file = new File([Buffer.from(`\ufeff${text.join('\r\n')}`, encoding)], 'A.PROTO');
      expect(new ProtobufTypes(await compiled(file)).names).toEqual(['A']);
    }
  });

  it('are refused in UTF-16 without a byte order mark', async () => {
    const file = new File([Buffer.from('message A {}', 'utf16le')], 'a.proto');
    expect(await addSchemaFiles('', [file])).toMatchObject({ error: { kind: 'notUnicode', file: 'a.proto' } });
  });
});

describe('the type of a message', () => {
  const origin = { subject: 'orders.paid', headers: [] };
  const read = (body: Uint8Array, type?: string) =>
    readAsProtobuf({ types: shop, rules: type ? [{ by: 'subject', match: 'orders.*', type }] : [] }, origin, body);

  it('is marked as a guess unless a rule names it', () => {
    expect(read(order.bytes)).toMatchObject({ type: order.type, isGuess: true, json: order.json });
    expect(read(order.bytes, order.type)).toMatchObject({ type: order.type, isGuess: false });
  });

  it('is not forced on bytes of another type', () => {
    expect(read(order.bytes, 'shop.v1.Scalars')).toMatchObject({
      type: null,
      misfit: { kind: 'mismatch' },
      json: { 2: 2 },
    });
    expect(read(order.bytes, 'Gone')).toMatchObject({ misfit: { kind: 'unknownType', type: 'Gone' } });
  });

  it.each(['{"a":1}', 'hi', 'P1', `\n ${'x'.repeat(32)}`, ''])('is not sought for the text %j', (text) => {
    const reading = readAsProtobuf({ types: null, rules: [] }, origin, bytesOf(text));
    expect(isLikelyProtobuf(reading, bytesOf(text))).toBe(false);
  });

  it.each([
    ['Proto-Type', 'shop.v1.Order', 'shop.v1.Order'],
    ['proto-type', 'type.googleapis.com/shop.v1.Order', 'shop.v1.Order'],
    ['Content-Type', 'application/protobuf; proto=shop.v1.Order', 'shop.v1.Order'],
    ['Content-Type', 'application/json', null],
    ['Event', 'placed', 'Placed'],
    ['Event', 'paid', null],
  ])('follows from the header %s: %s', (name, value, type) => {
    const rules = [
      ['Proto-Type', ''],
      ['Content-Type', ''],
      ['Event: placed', 'Placed'],
    ].map(([match = '', named = '']) => ({ by: 'header', match, type: named }) as const);
    expect(typeByRules(rules, { subject: 'a', headers: [[name, value]] })).toBe(type);
  });

  test.prop([fc.nat(order.bytes.length - 1), fc.nat(255), fc.constantFrom(...shop.names)], tries(400))(
    'never makes reading a damaged message throw',
    (at, byte, type) => {
      const damaged = order.bytes.with(at, byte);
      expect(() => [read(damaged), read(damaged, type)]).not.toThrow();
    },
  );
});

describe('what protoc accepts', () => {
  it('reads a group in a oneof', async () => {
    const source =
      'syntax = "proto2"; message A { oneof kind { string text = 1; group Pair = 2 { optional int32 x = 3; } } }';
    const types = new ProtobufTypes(await compiled(new File([source], 'a.proto')));
    const bytes = Uint8Array.of(0x13, 0x18, 7, 0x14);
    expect(valueOf(types.decode('A', bytes))).toEqual({ pair: { x: 7 } });
    expect(valueOf(types.encode('A', '{"pair": {"x": 7}}'))).toEqual(bytes);
    expect(types.encode('A', '{"text": "a", "pair": {}}').ok).toBe(false);
  });

  it('reads options in angle brackets, beside maps and texts that have some', async () => {
    const file = proto(
      'a.proto',
      'option (doc) = { info: < title: "a > b" tags: [< name: "x" >] > /* < */ };',
      'message A { map<string, int32> counts = 1 [(rules) = { map < min: 1 > }, json_name = "<n>"]; }',
    );
    const types = new ProtobufTypes(await compiled(file));
    expect(valueOf(types.decode('A', Uint8Array.of(10, 5, 10, 1, 97, 16, 2)))).toEqual({ '<n>': { a: 2 } });
  });
});
