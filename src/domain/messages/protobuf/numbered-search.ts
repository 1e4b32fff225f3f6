import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { err, ok, type Result } from '#lib/result.ts';
import type { SoughtProtobufField } from '#domain/messages/bodies/find-protobuf-field.ts';
import { maxProtobufDepth, wireFields } from '#domain/messages/bodies/protobuf-fields.ts';

/** Why a field and a value cannot be searched for. */
export interface FieldFault {
  readonly kind: 'notNumbers' | 'unknownField' | 'needsField' | 'needsKey' | 'unsearchable' | 'value' | 'enumValue';
  /** The part of the path that it is about. */
  readonly name: string;
  /** What would be valid in its place, where that is a list. */
  readonly known: readonly string[];
}

const maxFieldNumber = 2 ** 29 - 1;

/** A path such as `2.1`. Without a schema the field's type is unknown, so the value is sought as each that it may be. */
export function soughtByNumbers(path: string, text: string): Result<SoughtProtobufField, FieldFault> {
  const numbers = path.split('.').map((part) => (/^\d+$/.test(part) ? Number(part) : 0));
  const number = numbers.at(-1) ?? 0;
  if (numbers.length > maxProtobufDepth || numbers.some((one) => one < 1 || one > maxFieldNumber))
    return err({ kind: 'notNumbers', name: path, known: [] });
  const encodings = (wireFields(readingsOf(text)) ?? []).map(({ wireType, data }) => ({ wireType, bytes: data }));
  return ok({
    kind: 'protobuf',
    parents: numbers.slice(0, -1).map((parent) => ({ number: parent, key: null })),
    value: { number, encodings, isDefault: false, mayBePacked: false },
  });
}

/** A message with one field for each way in which `numberedFields` may have come to show this text. */
function readingsOf(text: string): Uint8Array {
  const writer = new BinaryWriter();
  const field = (wireType: WireType) => writer.tag(1, wireType);
  field(WireType.LengthDelimited).string(text);
  const whole = /^-?\d{1,20}$/.test(text) ? BigInt(text) : null;
  if (whole !== null && whole >= -(2n ** 63n) && whole < 2n ** 64n) {
    field(WireType.Varint).uint64(BigInt.asUintN(64, whole));
    field(WireType.Bit64).fixed64(BigInt.asUintN(64, whole));
    if (whole >= 0n && whole < 2n ** 32n) field(WireType.Bit32).fixed32(Number(whole));
  }
  if (/^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text)) {
    field(WireType.Bit64).double(Number(text));
    field(WireType.Bit32).float(Math.fround(Number(text)));
  }
  return writer.finish();
}
