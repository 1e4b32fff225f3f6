import { numberedFields } from '../bodies/protobuf-fields';
import { isRecord } from '../../../lib/is-record';
import type { JsonObject, JsonValue } from '@bufbuild/protobuf';
import { isReflectMessage, type ReflectMessage } from '@bufbuild/protobuf/reflect';
import { BinaryReader, BinaryWriter, base64Decode, base64Encode } from '@bufbuild/protobuf/wire';

/**
 * JSON has no place for the fields that a schema lacks. Each object therefore carries them under this name, which no
 * field can have, so that they stay with their object however a person edits the rest.
 */
const unknownKey = '$unknown';

const isObject = (json: JsonValue | undefined): json is JsonObject => isRecord(json) && !Array.isArray(json);

/** Calls `visit` for a message and each one within it, together with the object that is its JSON. */
function eachMessage(
  message: ReflectMessage,
  json: JsonValue | undefined,
  visit: (message: ReflectMessage, json: JsonObject) => void,
): void {
  // The JSON of well-known types does not follow their fields.
  if (!isObject(json) || message.desc.typeName.startsWith('google.protobuf.')) return;
  visit(message, json);
  for (const field of message.fields.filter((one) => one.message !== undefined && message.isSet(one))) {
    const within = json[field.jsonName] ?? json[field.name];
    const descend = (value: unknown, part: JsonValue | undefined) => {
      if (isReflectMessage(value)) eachMessage(value, part, visit);
    };
    if (field.fieldKind === 'list')
      [...message.get(field)].forEach((item, at) => descend(item, Array.isArray(within) ? within[at] : undefined));
    else if (field.fieldKind === 'map')
      for (const [key, value] of message.get(field)) descend(value, isObject(within) ? within[String(key)] : undefined);
    else descend(message.get(field), within);
  }
}

/** Adds a message's unknown fields to its JSON: by their numbers to be read, or in Base64 to be encoded again. */
export function showUnknownFields(message: ReflectMessage, json: JsonValue, form: 'readable' | 'exact'): void {
  eachMessage(message, json, (one, object) => {
    const writer = new BinaryWriter();
    for (const { no, wireType, data } of one.getUnknown() ?? []) writer.tag(no, wireType).raw(data);
    const bytes = writer.finish();
    if (bytes.length > 0)
      object[unknownKey] = (form === 'readable' ? numberedFields(bytes) : null) ?? base64Encode(bytes);
  });
}

/** Parses JSON without the unknown fields, which `restore` then puts into the message that was made from it. */
export function parseApartFromUnknown(text: string) {
  const unknown = new Map<JsonObject, string>();
  // oxlint-disable-next-line typescript/consistent-type-assertions -- whatever `JSON.parse` returns is JSON
  const json = JSON.parse(text, function (this: JsonObject, key, value: unknown) {
    if (key !== unknownKey || typeof value !== 'string') return value;
    unknown.set(this, value);
    return undefined;
  }) as JsonValue;
  const restore = (message: ReflectMessage) => {
    eachMessage(message, json, (one, object) => {
      const reader = new BinaryReader(base64Decode(unknown.get(object) ?? ''));
      unknown.delete(object);
      const fields = [];
      while (reader.pos < reader.len) {
        const [no, wireType] = reader.tag();
        fields.push({ no, wireType, data: reader.skip(wireType, no) });
      }
      if (fields.length > 0) one.setUnknown(fields);
    });
    if (unknown.size > 0) throw new Error(`"${unknownKey}" can stand only among the fields of a message`);
  };
  return { json, restore };
}
