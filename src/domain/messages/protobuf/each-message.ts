import type { JsonObject, JsonValue } from '@bufbuild/protobuf';
import { isReflectMessage, type ReflectMessage } from '@bufbuild/protobuf/reflect';
import { isRecord } from '#lib/is-record.ts';

export const isObject = (json: JsonValue | undefined): json is JsonObject => isRecord(json);

/** Calls `visit` for a message and each one within it, together with the object that is its JSON. */
export function eachMessage(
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
