import { fromJson, ScalarType, toBinary, type DescField, type DescMessage, type JsonValue } from '@bufbuild/protobuf';
import { WireType } from '@bufbuild/protobuf/wire';
import { hasCustomJsonRepresentation } from '@bufbuild/protobuf/wkt';
import { err, ok, type Result } from '#lib/result.ts';
import type { SoughtProtobufField, WireParent, WireValue } from '#domain/messages/bodies/find-protobuf-field.ts';
import { maxProtobufDepth, wireFields, type WireField } from '#domain/messages/bodies/protobuf-fields.ts';
import type { FieldFault } from './numbered-search.ts';
import { wireTypeOf } from './type-fit.ts';

type Resolved = Result<SoughtProtobufField, FieldFault>;

/** The numbers of the two fields in each entry of a map. */
const entry = { key: 1, value: 2 } as const;

/**
 * Turns a path of names, such as `customer.id` or `labels.region`, and a value as the type's JSON shows it, into numbers
 * and bytes. The library encodes the value, in a message that has only this field.
 */
export function soughtByNames(type: DescMessage, path: string, text: string): Resolved {
  return resolve(type, path.split('.'), text, []);
}

function resolve(type: DescMessage, names: readonly string[], text: string, parents: readonly WireParent[]): Resolved {
  const [name = '', ...below] = names;
  const fault = (kind: FieldFault['kind'], known: readonly string[] = []) => err({ kind, name, known });
  const field = type.fields.find((one) => one.name === name || one.jsonName === name);
  if (field === undefined) return fault('unknownField', namesIn(type));
  const isGroup = 'delimitedEncoding' in field && field.delimitedEncoding;
  if (isGroup || parents.length + 2 > maxProtobufDepth) return fault('unsearchable');
  const isMap = field.fieldKind === 'map';
  if (isMap && below.length === 0) return fault('needsKey');
  const inner = field.message !== undefined && !hasCustomJsonRepresentation(field.message) ? field.message : null;
  // A key may contain dots, unless fields follow it.
  const key = isMap ? below.splice(0, inner === null ? below.length : 1).join('.') : '';
  if (inner === null && below.length > 0) return fault('unsearchable');
  if (inner !== null && below.length === 0) return fault('needsField', namesIn(inner));

  const encoded = encode(field, key, inner === null ? jsonOf(field, text) : {});
  if (encoded === null && field.enum)
    return fault(
      'enumValue',
      field.enum.values.map((value) => value.name),
    );
  if (encoded === null) return fault('value');
  const inEntry = isMap ? (wireFields(encoded[0]?.data ?? new Uint8Array()) ?? []) : [];
  const own = { number: field.number, key: isMap ? valueIn(inEntry, entry.key, true) : null };
  if (inner !== null)
    return resolve(inner, below, text, [...parents, own, ...(isMap ? [{ number: entry.value, key: null }] : [])]);
  if (isMap) return ok({ kind: 'protobuf', parents: [...parents, own], value: valueIn(inEntry, entry.value, true) });
  const value = valueIn(encoded, field.number, false);
  const wireType = wireTypeOf(field);
  if (field.fieldKind !== 'list' || wireType === WireType.LengthDelimited)
    return ok({ kind: 'protobuf', parents, value });
  // A packed list of one item has the bytes of that item.
  const encodings: WireValue['encodings'] = value.encodings.map(({ bytes }) => ({ wireType, bytes }));
  return ok({ kind: 'protobuf', parents, value: { ...value, encodings, mayBePacked: true } });
}

const namesIn = (type: DescMessage) => type.fields.map(({ jsonName }) => jsonName);

/** Standard JSON takes a string for every value but these. */
function jsonOf(field: DescField, text: string): JsonValue {
  const isBool = field.scalar === ScalarType.BOOL || field.message?.typeName === 'google.protobuf.BoolValue';
  if (isBool && (text === 'true' || text === 'false')) return text === 'true';
  return field.enum !== undefined && /^-?\d+$/.test(text) ? Number(text) : text;
}

/** `null`: the field cannot have this value. Empty: it is the default, which is left out. */
function encode(field: DescField, key: string, value: JsonValue): readonly WireField[] | null {
  const json = field.fieldKind === 'map' ? { [key]: value } : field.fieldKind === 'list' ? [value] : value;
  // Other fields may be required.
  const alone = { ...field.parent, fields: [field] };
  try {
    return wireFields(toBinary(alone, fromJson(field.parent, { [field.jsonName]: json })));
  } catch {
    return null;
  }
}

/** In an entry of a map, some encoders write a default and others leave it out. */
function valueIn(fields: readonly WireField[], number: number, isEntry: boolean): WireValue {
  const found = fields.filter((field) => field.number === number);
  const isDefault = isEntry ? found.every(({ data }) => data.every((byte) => byte === 0)) : found.length === 0;
  const encodings = found.map(({ wireType, data }) => ({ wireType, bytes: data }));
  return { number, encodings, isDefault, mayBePacked: false };
}
