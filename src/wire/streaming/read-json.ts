import * as v from 'valibot';

const utf8 = new TextDecoder();

export const shortText = v.pipe(v.string(), v.maxLength(4096));
export const amount = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Go leaves out an empty list, or writes `null`. */
export const listOf = <Item>(item: v.GenericSchema<unknown, Item>) => v.nullish(v.array(item), []);

/** The reader returns `null` for anything else. */
export function jsonReader<Value>(schema: v.GenericSchema<unknown, Value>): (payload: Uint8Array) => Value | null {
  return (payload) => {
    try {
      return v.parse(schema, JSON.parse(utf8.decode(payload)), { abortEarly: true });
    } catch {
      return null;
    }
  };
}
