import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { expect, it } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { sampleMessages } from '#testing/protobuf/samples.ts';
import { maxBinaryDecodeBytes } from './body-format.ts';
import { maxProtobufDepth, numberedFields, wholeFieldsOf, wireFields } from './protobuf-fields.ts';

const wrapped = (inner: Uint8Array) => new BinaryWriter().tag(1, WireType.LengthDelimited).bytes(inner).finish();

function depthOf(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  return (
    Object.values(value).reduce<number>((deepest, one) => Math.max(deepest, depthOf(one)), 0) +
    Number(!Array.isArray(value))
  );
}

it('shows the numbers and values of fields without a schema', () => {
  expect(numberedFields(sampleMessages[0]!.bytes)).toMatchObject({
    2: 2,
    3: [{ 1: 'lamp', 2: 2, 3: { 1: 'CHF', 2: 4990 } }, { 1: '灯泡' }],
    6: { 1: 'CHF', 2: -500 },
  });
  expect(numberedFields(sampleMessages[3]!.bytes)).toMatchObject({
    2: '1056964608 | 0.5',
    6: '9007199254740993',
    15: '0x00fffe',
  });
});

it('takes the whole fields from the start of a message', () => {
  const { bytes } = sampleMessages[0]!;
  expect(wireFields(bytes.subarray(0, 20))).toBeNull();
  expect(Object.keys(numberedFields(wholeFieldsOf(bytes.subarray(0, 20)))!)).toEqual(['1', '2']);
});

/** Random bytes seldom get past the first field, so they are also mixed with small ones, and nested. */
const anyBytes = fc
  .tuple(
    fc.oneof(fc.uint8Array({ maxLength: 300, size: 'max' }), fc.uint8Array({ max: 20, maxLength: 40 })),
    fc.nat(60),
  )
  .map(([bytes, levels]) => Array.from({ length: levels }).reduce<Uint8Array>(wrapped, bytes));

test.prop([anyBytes], tries(4000))('reads any bytes, to a bounded depth and into a bounded text', (bytes) => {
  const read = numberedFields(bytes);
  expect(depthOf(read)).toBeLessThanOrEqual(maxProtobufDepth);
  expect(JSON.stringify(read).length).toBeLessThanOrEqual(20 * bytes.length + 4);
});

it.each([
  ['groups that never end', new Uint8Array(maxBinaryDecodeBytes).fill(0x0b)],
  ['a number that never ends', new Uint8Array(maxBinaryDecodeBytes).fill(0x88).with(0, 0x08).with(-1, 1)],
  [
    'messages within messages',
    Array.from({ length: 200 }).reduce<Uint8Array>(wrapped, new Uint8Array(maxBinaryDecodeBytes / 2).fill(1)),
  ],
])('takes about as long over %s as over small fields', (_, bytes) => {
  const timeOf = (body: Uint8Array) => {
    const before = process.cpuUsage();
    expect(depthOf(numberedFields(body))).toBeLessThanOrEqual(maxProtobufDepth);
    return process.cpuUsage(before).user;
  };
  expect(timeOf(bytes)).toBeLessThan(5 * timeOf(new Uint8Array(maxBinaryDecodeBytes / 2).fill(0x08)));
});
