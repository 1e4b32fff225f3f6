import { ScalarType, type DescField, type JsonValue } from '@bufbuild/protobuf';
import type { ReflectMessage } from '@bufbuild/protobuf/reflect';
import { shortestFloat } from '#domain/messages/bodies/protobuf-fields.ts';
import { eachMessage, isObject } from './each-message.ts';

const holdsFloats = ({ scalar, message }: DescField) =>
  scalar === ScalarType.FLOAT || message?.typeName === 'google.protobuf.FloatValue';

/** The library writes the `float` 0.1 as 0.10000000149011612. This gives each the digits that other implementations write. */
export function shortenFloats(message: ReflectMessage, json: JsonValue): void {
  eachMessage(message, json, ({ fields }, object) => {
    for (const { jsonName } of fields.filter(holdsFloats)) {
      const value = object[jsonName];
      if (value !== undefined) object[jsonName] = shortened(value);
    }
  });
}

function shortened(value: JsonValue): JsonValue {
  if (Array.isArray(value)) return value.map(shortened);
  if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, shortened(one)]));
  return typeof value === 'number' ? shortestFloat(value) : value;
}
