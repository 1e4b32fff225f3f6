import {
  fromBinary,
  toJson,
  type DescField,
  type DescMessage,
  type FileRegistry,
  type JsonObject,
  type JsonValue,
} from '@bufbuild/protobuf';
import { reflect } from '@bufbuild/protobuf/reflect';
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { hasCustomJsonRepresentation } from '@bufbuild/protobuf/wkt';
import { numberedFields, wireFields, type WireField } from '#domain/messages/bodies/protobuf-fields.ts';
import { isObject } from './each-message.ts';
import { shortenFloats } from './floats.ts';
import { fitOf } from './type-fit.ts';
import { showUnknownFields, unknownKey } from './unknown-fields.ts';

/*
 * The JSON mapping is stricter than the wire format: a Timestamp must be before the year 10000, an Any must be of a
 * known type, and so on. A field that has no JSON is shown as it is without a schema, under this name.
 */
const rawKey = '$raw';

/** The standard JSON of a message. `null`: it has none. */
export function standardJson(
  type: DescMessage,
  body: Uint8Array,
  registry: FileRegistry,
  unknown: 'readable' | 'exact',
): JsonValue | null {
  const fields = wireFields(body);
  if (fields === null || fitOf(type, fields) === null) return null;
  try {
    const message = fromBinary(type, body);
    const json = toJson(type, message, { registry });
    shortenFloats(reflect(type, message), json);
    showUnknownFields(reflect(type, message), json, unknown);
    return json;
  } catch {
    return null;
  }
}

/** Names each field that the type explains. `null`: the bytes are of another type. */
export function readableJson(type: DescMessage, body: Uint8Array, registry: FileRegistry): JsonValue | null {
  const whole = standardJson(type, body, registry, 'readable');
  const fields = wireFields(body);
  if (whole !== null || fields === null) return whole;
  if (hasCustomJsonRepresentation(type)) return { [rawKey]: numberedFields(body) };
  const byField = Map.groupBy(fields, ({ number }) => type.fields.find((field) => field.number === number));
  const known = [...byField].filter(([field]) => field !== undefined);
  const misfits = known.filter(([, values]) => fitOf(type, values) === null).length;
  // Two types often agree in a field or two, but seldom in all but one.
  if (misfits > 1 || (misfits === 1 && known.length === 1)) return null;
  const json: JsonObject = {};
  for (const [field, values] of byField) {
    if (field === undefined) json[unknownKey] = numberedFields(encoded(values));
    else Object.assign(json, fieldJson(field, values, registry));
  }
  return json;
}

function fieldJson(field: DescField, values: readonly WireField[], registry: FileRegistry): JsonObject {
  // In a type with only this field, no other can be required.
  const alone = { ...field.parent, fields: [field], members: [field.oneof ?? field] };
  const own = (some: readonly WireField[]) => standardJson(alone, encoded(some), registry, 'readable');
  const raw = (some: readonly WireField[]) => ({ [rawKey]: numberedFields(encoded(some))?.[field.number] ?? null });
  const whole = own(values);
  if (isObject(whole)) return whole;
  const { jsonName, message } = field;
  if (field.fieldKind === 'map') {
    const entries = values.map((value) => [value, own([value])] as const);
    const read = entries.flatMap(([, json]) =>
      isObject(json) && isObject(json[jsonName]) ? Object.entries(json[jsonName]) : [],
    );
    const odd = entries.flatMap(([value, json]) => (json === null ? [value] : []));
    return { [jsonName]: { ...Object.fromEntries(read), ...raw(odd) } };
  }
  const item = (value: WireField) => {
    const isMessage = message !== undefined && value.wireType === WireType.LengthDelimited;
    return (isMessage ? readableJson(message, value.data, registry) : null) ?? raw([value]);
  };
  const [first] = values;
  if (field.fieldKind === 'list') return { [jsonName]: values.map(item) };
  return { [jsonName]: first !== undefined && values.length === 1 ? item(first) : raw(values) };
}

function encoded(fields: readonly WireField[]): Uint8Array {
  const writer = new BinaryWriter();
  for (const { number, wireType, data } of fields) {
    writer.tag(number, wireType);
    if (wireType === WireType.LengthDelimited) writer.bytes(data);
    else writer.raw(data);
    if (wireType === WireType.StartGroup) writer.tag(number, WireType.EndGroup);
  }
  return writer.finish();
}
