import type { JsonObject, JsonValue } from '@bufbuild/protobuf';
import type { ReflectMessage } from '@bufbuild/protobuf/reflect';
import { BinaryReader, BinaryWriter, base64Decode, base64Encode } from '@bufbuild/protobuf/wire';
import { isRounded } from '#domain/config/schema/json-text.ts';
import { numberedFields } from '#domain/messages/bodies/protobuf-fields.ts';
import { eachMessage } from './each-message.ts';

/**
 * JSON has no place for the fields that a schema lacks. Each object therefore carries them under this name, which no
 * field can have, so that they stay with their object however a person edits the rest.
 */
export const unknownKey = '$unknown';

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
  const json = JSON.parse(text, function (this: JsonObject, key, value: unknown, { source }) {
    // The standard allows a string for a 64-bit integer. A longer number is a double, and in a Struct must stay a number.
    if (isRounded(source) && Math.abs(Number(source)) <= 2 ** 64) return source;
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
