import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

/** By field number. NATS Streaming uses only whole numbers and byte strings. */
export type ProtobufFields = Readonly<Record<number, number | bigint | string | Uint8Array>>;

/** A missing field has the empty value of its type. */
export interface ProtobufMessage {
  readonly number: (field: number) => bigint;
  readonly bytes: (field: number) => Uint8Array;
  readonly text: (field: number) => string;
}

const noBytes = new Uint8Array();
const utf8 = new TextDecoder();

export function writeProtobuf(fields: ProtobufFields): Uint8Array {
  const writer = new BinaryWriter();
  for (const [key, value] of Object.entries(fields)) {
    if (typeof value === 'number' || typeof value === 'bigint') writer.tag(Number(key), WireType.Varint).uint64(value);
    else if (typeof value === 'string') writer.tag(Number(key), WireType.LengthDelimited).string(value);
    else writer.tag(Number(key), WireType.LengthDelimited).bytes(value);
  }
  return writer.finish();
}

/** `null`: the bytes are not protobuf. */
export function readProtobuf(payload: Uint8Array): ProtobufMessage | null {
  const numbers = new Map<number, bigint>();
  const strings = new Map<number, Uint8Array>();
  try {
    const reader = new BinaryReader(payload);
    while (reader.pos < reader.len) {
      const [field, type] = reader.tag();
      if (type === WireType.Varint) numbers.set(field, BigInt(reader.uint64()));
      else if (type === WireType.LengthDelimited) strings.set(field, reader.bytes());
      else reader.skip(type, field);
    }
  } catch {
    return null;
  }
  const bytes = (field: number) => strings.get(field) ?? noBytes;
  return { number: (field) => numbers.get(field) ?? 0n, bytes, text: (field) => utf8.decode(bytes(field)) };
}
