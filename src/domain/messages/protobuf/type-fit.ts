import { ScalarType, type DescField, type DescMessage } from '@bufbuild/protobuf';
import { WireType } from '@bufbuild/protobuf/wire';
import { oncePer } from '#lib/once-per.ts';
import { type WireField, maxProtobufDepth, wireFields } from '#domain/messages/bodies/protobuf-fields.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';

/** How well a type explains a message, at all its levels. */
export interface TypeFit {
  /** The fields that the type has. */
  known: number;
  unknown: number;
  /** The fields of the type that the message does not have. */
  unused: number;
}

/**
 * `null`: a field is not encoded as the type says. The decoder does not check that, and would make up values from the
 * bytes of another type.
 */
export function fitOf(type: DescMessage, fields: readonly WireField[]): TypeFit | null {
  const fit = { known: 0, unknown: 0, unused: 0 };
  return addFit(fit, (number) => numbered(type).get(number), type.fields.length, fields, 0) ? fit : null;
}

const numbered = oncePer((type: DescMessage) => new Map(type.fields.map((field) => [field.number, shapeOf(field)])));

/** What a field's value may look like. */
interface FieldShape {
  readonly wireTypes: readonly WireType[];
  readonly isText: boolean;
  /** Of a message, or of an entry of a map. */
  readonly inner: { readonly shapeAt: (number: number) => FieldShape | undefined; readonly size: number } | null;
}

function addFit(
  fit: TypeFit,
  shapeAt: (number: number) => FieldShape | undefined,
  size: number,
  fields: readonly WireField[],
  depth: number,
): boolean {
  const used = new Set<number>();
  for (const { number, wireType, data } of fields) {
    const shape = shapeAt(number);
    fit[shape ? 'known' : 'unknown'] += 1;
    if (shape === undefined) continue;
    used.add(number);
    if (!shape.wireTypes.includes(wireType) || (shape.isText && textOf(data) === null)) return false;
    if (shape.inner === null) continue;
    const inner = depth < maxProtobufDepth ? wireFields(data) : null;
    if (inner === null || !addFit(fit, shape.inner.shapeAt, shape.inner.size, inner, depth + 1)) return false;
  }
  fit.unused += size - used.size;
  return true;
}

function shapeOf(field: DescField): FieldShape {
  const value = field.message ? messageShape(field.message) : scalarShape(field.scalar ?? ScalarType.INT32);
  if (field.fieldKind === 'map') {
    const entry = [undefined, scalarShape(field.mapKey), value];
    return {
      wireTypes: [WireType.LengthDelimited],
      isText: false,
      inner: { shapeAt: (number) => entry[number], size: 2 },
    };
  }
  if ('delimitedEncoding' in field && field.delimitedEncoding) return { ...value, wireTypes: [WireType.StartGroup] };
  // The numbers of a list may be packed into one field.
  return field.fieldKind === 'list' ? { ...value, wireTypes: [...value.wireTypes, WireType.LengthDelimited] } : value;
}

function messageShape(type: DescMessage): FieldShape {
  const inner = { shapeAt: (number: number) => numbered(type).get(number), size: type.fields.length };
  return { wireTypes: [WireType.LengthDelimited], isText: false, inner };
}

const wireTypesOfScalars: Readonly<Partial<Record<ScalarType, WireType>>> = {
  [ScalarType.STRING]: WireType.LengthDelimited,
  [ScalarType.BYTES]: WireType.LengthDelimited,
  [ScalarType.FLOAT]: WireType.Bit32,
  [ScalarType.FIXED32]: WireType.Bit32,
  [ScalarType.SFIXED32]: WireType.Bit32,
  [ScalarType.DOUBLE]: WireType.Bit64,
  [ScalarType.FIXED64]: WireType.Bit64,
  [ScalarType.SFIXED64]: WireType.Bit64,
};

function scalarShape(scalar: ScalarType): FieldShape {
  return {
    wireTypes: [wireTypesOfScalars[scalar] ?? WireType.Varint],
    isText: scalar === ScalarType.STRING,
    inner: null,
  };
}

/** Of one value of a field that is not a map. */
export function wireTypeOf({ message, scalar = ScalarType.INT32 }: DescField): WireType {
  return message ? WireType.LengthDelimited : (wireTypesOfScalars[scalar] ?? WireType.Varint);
}
