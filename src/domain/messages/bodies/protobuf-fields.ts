import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import { isPlainText, isReadable, textOf } from './utf8.ts';

/** One field of a Protobuf message as it is encoded, which takes no schema to read. */
export interface WireField {
  readonly number: number;
  readonly wireType: WireType;
  /** Without the tag, and without the length or the end of a group. */
  readonly data: Uint8Array;
  /** The position after it. */
  readonly end: number;
}

/** Messages that are nested more deeply are not read. */
export const maxProtobufDepth = 32;

const maxVarintBytes = 10;

/** The fields up to the first that is damaged or cut off. */
function leadingFields(bytes: Uint8Array): readonly WireField[] {
  const reader = new BinaryReader(bytes);
  const fields: WireField[] = [];
  try {
    while (reader.pos < reader.len) {
      const start = reader.pos;
      const [number, wireType] = reader.tag();
      const tagLength = reader.pos - start;
      if (wireType === WireType.EndGroup) break;
      const data =
        wireType === WireType.LengthDelimited ? reader.bytes() : reader.skip(wireType, number, maxProtobufDepth);
      if (wireType === WireType.Varint && data.length > maxVarintBytes) break;
      fields.push({
        number,
        wireType,
        data: wireType === WireType.StartGroup ? data.subarray(0, -tagLength) : data,
        end: reader.pos,
      });
    }
  } catch {
    // The caller sees from the last field's end that the rest is not Protobuf.
  }
  return fields;
}

/** `null`: the bytes are not a Protobuf message. */
export function wireFields(bytes: Uint8Array): readonly WireField[] | null {
  const fields = leadingFields(bytes);
  return (fields.at(-1)?.end ?? 0) === bytes.length ? fields : null;
}

/** The start of a message without its last field, if that is cut off. It is a message too. */
export function wholeFieldsOf(start: Uint8Array): Uint8Array {
  return start.subarray(0, leadingFields(start).at(-1)?.end ?? 0);
}

export type NumberedValue = string | number | NumberedFields | NumberedValue[];

/** By field number. A field that occurs several times has a list. */
export interface NumberedFields {
  [number: string]: NumberedValue;
}

/**
 * Reads a message without its schema. The encoding does not say what a value means, so each gets its likeliest
 * reading, and a value of fixed size both of its own. `null`: the bytes are not a Protobuf message.
 */
export function numberedFields(bytes: Uint8Array, depth = 0): NumberedFields | null {
  const fields = depth < maxProtobufDepth ? wireFields(bytes) : null;
  if (fields === null) return null;
  const read: NumberedFields = {};
  for (const field of fields) {
    const [value, before] = [valueOf(field, depth), read[field.number]];
    if (Array.isArray(before)) before.push(value);
    else read[field.number] = before === undefined ? value : [before, value];
  }
  return read;
}

function valueOf({ wireType, data }: WireField, depth: number): NumberedValue {
  const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
  if (wireType === WireType.Bit32)
    return `${String(view.getUint32(0, true))} | ${String(shortestFloat(view.getFloat32(0, true)))}`;
  if (wireType === WireType.Bit64) return `${String(view.getBigUint64(0, true))} | ${String(view.getFloat64(0, true))}`;
  if (wireType === WireType.Varint) {
    const digits = data.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 0x7f), 0n);
    const value = BigInt.asIntN(64, digits);
    return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  }
  const text = textOf(data);
  if (text !== null && isPlainText(text)) return text;
  return numberedFields(data, depth + 1) ?? (text !== null && isReadable(text) ? text : hexOf(data));
}

/** The number with the fewest digits that is stored as the same 32 bits. Nine digits always suffice. */
export function shortestFloat(value: number): number {
  const rounded = [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return rounded.find((one) => Object.is(Math.fround(one), value)) ?? value;
}

const maxShownBytes = 64;

function hexOf(bytes: Uint8Array): string {
  return `0x${bytes.subarray(0, maxShownBytes).toHex()}${bytes.length > maxShownBytes ? '…' : ''}`;
}
