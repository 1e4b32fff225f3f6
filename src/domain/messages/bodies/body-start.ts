import { isPlainText, textStart } from './utf8.ts';

export type HeaderFields = readonly (readonly [name: string, value: string])[];

/** Enough of a message that is not plain text for a page to preview it as Protobuf. Only pages know the schemas' types. */
export interface BodyStart {
  readonly bytes: Uint8Array;
  readonly headers: HeaderFields;
}

export const maxStartBytes = 2048;
/** A header that names a type is short. */
const maxHeaders = { count: 32, length: 300 } as const;

/** To be spread into a list's item. */
export function startOf(body: Uint8Array, headers: HeaderFields): { readonly start?: BodyStart } {
  const text = textStart(body, 160);
  if (text !== null && isPlainText(text)) return {};
  const short = headers.filter(([name, value]) => name.length + value.length <= maxHeaders.length);
  // The bytes are copied, because a view would keep the whole batch in memory.
  return {
    start: { bytes: new Uint8Array(body.subarray(0, maxStartBytes)), headers: short.slice(0, maxHeaders.count) },
  };
}
