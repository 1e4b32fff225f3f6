import { describe, expect, it } from 'vitest';
import type { Result } from '#lib/result.ts';
import { protobufFieldFinder } from '#domain/messages/bodies/find-protobuf-field.ts';
import { addSchemaFiles } from './change-files.ts';
import { soughtByNumbers } from './numbered-search.ts';
import { ProtobufTypes } from './protobuf-types.ts';

function valueOf<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

const schema = `syntax = "proto3";
import "google/protobuf/timestamp.proto";
enum State { NEW = 0; PAID = 1; }
message Line { string sku = 1; sint32 change = 2; }
message Order {
  uint64 order_id = 1; Line first = 2; repeated Line lines = 3; State state = 4; repeated int32 sizes = 5;
  map<string, string> labels = 6; map<int32, Line> places = 7; bool gift = 8; optional int32 rating = 9;
  google.protobuf.Timestamp at = 10; float weight = 11; repeated fixed32 codes = 12; int32 unset = 13; bytes raw = 14;
  map<string, int32> counts = 15; optional int32 absent = 16; repeated string tags = 17;
}`;
const types = new ProtobufTypes(valueOf(await addSchemaFiles('', [new File([schema], 'order.proto')])));
const order = valueOf(
  types.encode(
    'Order',
    `{"orderId": "9007199254740993", "first": {"sku": "a", "change": -2}, "lines": [{"sku": "x"}, {"sku": "y"}],
      "state": "PAID", "sizes": [300, 0, -1], "labels": {"a.b": "1", "c": "2"}, "places": {"0": {"sku": "p"}, "7": {"sku": "q"}},
      "gift": true, "rating": 0, "at": "2026-11-21T01:03:04Z", "weight": 0.1, "codes": [256, 0], "raw": "AQI=",
      "counts": {"none": 0, "one": 1}, "tags": ["red", ""]}`,
  ),
);

describe('by names', () => {
  const has = (path: string, value: string) => protobufFieldFinder(valueOf(types.sought('Order', path, value)))(order);

  it.each([
    ['orderId', '9007199254740993', '9007199254740992'],
    ['order_id', '9007199254740993', '0'],
    ['first.change', '-2', '3'],
    ['lines.sku', 'y', 'a'],
    ['state', 'PAID', 'NEW'],
    ['state', '1', '2'],
    // 2 is the second byte of 300.
    ['sizes', '300', '2'],
    ['sizes', '-1', '1'],
    ['sizes', '0', '44'],
    // 1 is the four bytes from the second on.
    ['codes', '256', '1'],
    ['labels.a.b', '1', '2'],
    ['places.0.sku', 'p', 'q'],
    ['places.7.sku', 'q', 'p'],
    ['counts.none', '0', '1'],
    ['counts.one', '1', '0'],
    ['gift', 'true', 'false'],
    ['rating', '0', '1'],
    ['unset', '0', '1'],
    ['at', '2026-11-21T02:03:04+01:00', '2026-11-21T01:03:05Z'],
    ['weight', '0.1', '0.2'],
    ['raw', 'AQI=', 'AQ=='],
    ['tags', '', 're'],
  ])('finds %s with the value %j, and not with %j', (path, value, other) => {
    expect([has(path, value), has(path, other)]).toEqual([true, false]);
  });

  it('does not take an optional field or a key that is absent for its default', () => {
    expect([has('absent', '0'), has('counts.other', '0')]).toEqual([false, false]);
  });

  it.each([
    ['first.name', 'a', { kind: 'unknownField', name: 'name', known: ['sku', 'change'] }],
    ['first', 'a', { kind: 'needsField', known: ['sku', 'change'] }],
    ['labels', 'a', { kind: 'needsKey' }],
    ['gift.a', 'a', { kind: 'unsearchable', name: 'gift' }],
    ['unset', '1.5', { kind: 'value' }],
    ['state', 'LOST', { kind: 'enumValue', known: ['NEW', 'PAID'] }],
  ])('says why %s cannot be %j', (path, value, error) => {
    expect(types.sought('Order', path, value)).toMatchObject({ ok: false, error });
  });
});

describe('by numbers', () => {
  const has = (path: string, value: string, body = order) =>
    protobufFieldFinder(valueOf(soughtByNumbers(path, value)))(body);

  it.each([
    ['1', '9007199254740993', '9007199254740992'],
    ['3.1', 'y', 'a'],
    ['11', '0.1', '1e99'],
  ])('finds %s with the value %j, and not with %j', (path, value, other) => {
    expect([has(path, value), has(path, other)]).toEqual([true, false]);
  });

  it('refuses a path that is not field numbers', () => {
    expect(['a', '0', '1.', '536870912'].map((path) => soughtByNumbers(path, '1').ok)).not.toContain(true);
  });

  it('tells a body that is not Protobuf from one without a match', () => {
    const endless = new Uint8Array(400).fill(0xff);
    const bodies = [order.subarray(0, -1), new TextEncoder().encode('{"a":1}'), endless, new Uint8Array(2)];
    expect([...bodies, new Uint8Array()].map((body) => has('1', '1', body))).toEqual([null, null, null, null, false]);
  });
});
